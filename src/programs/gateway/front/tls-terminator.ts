import type { Socket } from 'node:net';
import { createSecureContext, createServer, type Server } from 'node:tls';
import type { TlsConnectOptions } from '../../../redis/endpoint.js';
import type { CertificateFiles } from '../certificate.js';

export interface TlsTerminatorOptions {
  /** Returns the pod's current certificate. Must return the same object until the certificate is renewed. */
  readonly certificate: () => CertificateFiles;
  readonly requiresClientCertificate: boolean;
}

/** Performs TLS handshakes with the same certificate and the same client verification as the pod's Sentinel. */
export class TlsTerminator {
  private current?: { readonly certificate: CertificateFiles; readonly server: Server };

  /** @param onSecure Receives each verified connection, and the options for connecting to the pod's Sentinel. */
  constructor(
    private readonly options: TlsTerminatorOptions,
    private readonly handshakeTimeoutMs: number,
    private readonly onSecure: (client: Socket, sentinelTls: TlsConnectOptions) => void,
  ) {}

  /**
   * Starts the TLS handshake with a client.
   * @throws Error if the agent has not yet provided a certificate
   */
  accept(client: Socket): void {
    const certificate = this.options.certificate();
    // A new server has new session ticket keys, so a client of a removed CA cannot resume its session.
    if (this.current?.certificate !== certificate) this.current = { certificate, server: this.serverFor(certificate) };
    this.current.server.emit('connection', client);
  }

  private serverFor(certificate: CertificateFiles): Server {
    const { requiresClientCertificate: requestCert } = this.options;
    const files = { ...certificate, minVersion: 'TLSv1.2' } as const;
    // The connection to Sentinel stays inside the pod, and the certificate need not include the loopback address.
    const sentinelTls = { secureContext: createSecureContext(files), rejectUnauthorized: false };
    const options = { ...files, requestCert, rejectUnauthorized: true, handshakeTimeout: this.handshakeTimeoutMs };
    const server = createServer(options, (client) => this.onSecure(client, sentinelTls));
    return server.on('tlsClientError', (_, client) => client.destroy());
  }
}
