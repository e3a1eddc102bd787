import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CURRENT_CERTIFICATE_FILE } from '../../../contract/paths.js';
import { TLS_FILES } from '../../runtime/tls-files.js';
import type { GatewaySettings } from '../settings.js';

/** A certificate, its private key and the trusted CAs, in PEM format. */
export type CertificateFiles = Readonly<Record<keyof typeof TLS_FILES, string>>;

/**
 * Returns a function that reads the pod's current certificate, as validated by the agent. The function returns the same
 * object until the certificate is renewed. It throws if the agent has not provided a certificate yet.
 */
function certificateReader(runDir: string): () => CertificateFiles {
  let cached: { readonly folder: string; readonly files: CertificateFiles } | undefined;
  return () => {
    const folder = readFileSync(join(runDir, CURRENT_CERTIFICATE_FILE), 'utf8');
    if (cached?.folder === folder) return cached.files;
    const read = (file: string) => readFileSync(join(runDir, folder, file), 'utf8');
    cached = { folder, files: { cert: read(TLS_FILES.cert), key: read(TLS_FILES.key), ca: read(TLS_FILES.ca) } };
    return cached.files;
  };
}

/** The TLS settings of a port of the gateway. */
export interface TlsListenerOptions {
  /** Returns the pod's current certificate. Must return the same object until the certificate is renewed. */
  readonly certificate: () => CertificateFiles;
  readonly requiresClientCertificate: boolean;
  readonly acceptsPlainText: boolean;
}

export function terminatorOptions(tls: NonNullable<GatewaySettings['tls']>, runDir: string): TlsListenerOptions {
  return {
    certificate: certificateReader(runDir),
    requiresClientCertificate: tls.clients === 'required',
    acceptsPlainText: tls.transition !== undefined,
  };
}
