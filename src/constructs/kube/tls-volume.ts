import type { PartProps } from './objects.js';
import type { Volume } from './pod.js';
import { secretMode } from './pod-template.js';

/** A Secret with a TLS certificate. */
export interface TlsSecret {
  /** The name of the Secret. */
  readonly name: string;
  /** The keys that hold the certificate, the private key and the CA certificates. */
  readonly keys: TlsSecretKeys;
}

/** The file names in a TLS Secret. The defaults match cert-manager. */
export interface TlsKeys {
  /** The key in the Secret that holds the certificate and any intermediate CAs. @default tls.crt */
  readonly certificate?: string;
  /** The key in the Secret that holds the private key, without a passphrase. @default tls.key */
  readonly key?: string;
  /** The key in the Secret that holds the trusted CA certificates. @default ca.crt */
  readonly ca?: string;
}

/** `TlsKeys` with all defaults filled in. */
export type TlsSecretKeys = Required<TlsKeys>;

/** The names of the mounted TLS files. They do not depend on the keys in the Secret. */
export const TLS_FILES = { certificate: 'tls.crt', key: 'tls.key', ca: 'ca.crt' } as const;

/**
 * Returns a volume with the TLS files that have a key. It is mounted as a whole directory, so that the kubelet updates
 * all files atomically after a renewal.
 */
export function tlsVolume(
  name: string,
  secret: { readonly name: string; readonly keys: TlsKeys } | undefined,
  { pod }: PartProps,
  optional?: boolean,
): Volume[] {
  if (secret === undefined) return [];
  const items = Object.entries(TLS_FILES).flatMap(([file, path]) => {
    const key = secret.keys[file as keyof TlsKeys];
    return key === undefined ? [] : [{ key, path }];
  });
  return [{ name, secret: { secretName: secret.name, optional, defaultMode: secretMode(pod), items } }];
}
