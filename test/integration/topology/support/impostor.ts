import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { expect, onTestFinished } from 'vitest';
import { CertificateAuthority, type IssuedCertificate } from '../../../../src/cli/rehearse/certificates.js';
import type { Counting } from '../../../e2e/clients/counting.js';
import { Application } from './application.js';

export const SENDS_NOTHING = 'sends nothing to a server whose certificate has the wrong hostname';

/**
 * Expects a client to reject a trusted certificate for another hostname before it sends any data, such as its password.
 */
export async function sendsNothing(counting: Counting): Promise<void> {
  const authority = new CertificateAuthority();
  const { port, heard, met } = await impostor(authority.issue({ names: ['DNS:another.example'] }));
  const received = { sentinels: [`127.0.0.1:${port}`], masterName: 'mymaster', password: 'a' };
  const application = Application.start({ ...received, authorities: authority.certificate }, counting);
  await expect
    .poll(() => application.failed.join(' '), { timeout: 90_000 })
    .toMatch(/certificate|no master|unreachable/i);
  expect(met()).toBeGreaterThan(0);
  expect(heard()).toBe(0);
}

/** Starts a TLS server that counts its connections and received bytes. */
async function impostor({ certificate: cert, key }: IssuedCertificate) {
  let bytes = 0;
  let connections = 0;
  const server = createServer({ cert, key }, (socket) => {
    socket.on('data', (data) => {
      bytes += data.length;
    });
    socket.on('error', () => {});
  });
  server.on('connection', () => {
    connections++;
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return { port: (server.address() as AddressInfo).port, heard: () => bytes, met: () => connections };
}
