import type { Socket } from 'node:net';
import { type SecureContext, TLSSocket } from 'node:tls';

/** The first byte of a TLS handshake. No line of text begins with it. */
const TLS_HANDSHAKE = 0x16;
const FIRST_BYTE_TIMEOUT_MS = 4000;

/** Waits for a client's first byte, and passes the connection on: decrypted if it uses TLS, and otherwise as it is. */
export function acceptOptionalTls(
  socket: Socket,
  secureContext: SecureContext,
  onAccepted: (socket: Socket, isTls: boolean) => void,
): void {
  const timeout = setTimeout(() => socket.destroy(), FIRST_BYTE_TIMEOUT_MS).unref();
  socket.on('error', () => {});
  socket.once('data', (first: Buffer) => {
    clearTimeout(timeout);
    socket.pause().unshift(first);
    const isTls = first[0] === TLS_HANDSHAKE;
    const accepted = isTls ? new TLSSocket(socket, { isServer: true, secureContext }) : socket.resume();
    onAccepted(accepted, isTls);
  });
}
