import type { Socket } from 'node:net';
import { createServer, type Server } from 'node:tls';
import type { CertificateFiles, TlsListenerOptions } from './certificate.js';

/** Performs TLS handshakes with the same certificate and the same client verification as the pod's server and Sentinel. */
export class TlsTerminator {
  private current?: { readonly certificate: CertificateFiles; readonly server: Server };

  /** @param onSecure Receives each verified connection. */
  constructor(
    private readonly options: TlsListenerOptions,
    private readonly handshakeTimeoutMs: number,
    private readonly onSecure: (client: Socket) => void,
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
    const options = { ...files, requestCert, rejectUnauthorized: true, handshakeTimeout: this.handshakeTimeoutMs };
    const server = createServer(options, this.onSecure);
    return server.on('tlsClientError', (_, client) => client.destroy());
  }
}
