// The relay's only uses of private parts of Node.js.

import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type OnReadOpts, Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

/** Returns the file descriptor of a connected socket, or -1 if the socket encrypts its data. */
export function descriptorOf(socket: Socket): number {
  return socket instanceof TLSSocket ? -1 : Reflect.get(socket, '_handle').fd;
}

/** Returns the TCP socket that carries an accepted connection. */
export function tcpSocketOf(socket: Socket): Socket {
  return socket instanceof TLSSocket ? Reflect.get(socket, '_parent') : socket;
}

/**
 * Moves an accepted connection to a socket with the option `onread`, which Node.js does not offer for servers. Without
 * the option, even a paused socket reads and keeps 64 KiB.
 */
export function withReadBuffer(accepted: Socket, onread: OnReadOpts): Socket {
  const options = { handle: Reflect.get(accepted, '_handle'), onread, allowHalfOpen: true };
  Reflect.set(accepted, '_handle', null);
  // The listener counts the connection until the original socket is destroyed.
  return new Socket(options).once('close', () => accepted.destroy());
}

/**
 * Tries `withReadBuffer` on a connection to this process, so that an unsuitable Node.js image stops a rolling update at
 * its first pod.
 * @param host a local address
 * @throws if the data does not arrive in the buffer
 */
export async function checkReadBuffer(host: string): Promise<void> {
  const listener = createServer({ pauseOnConnect: true }).listen(0, host);
  await once(listener, 'listening');
  const sender = connect((listener.address() as AddressInfo).port, host).end('?');
  const [[accepted]] = await Promise.all([once(listener, 'connection'), once(sender, 'finish')]);
  try {
    await readIntoBuffer(accepted);
  } catch (error) {
    throw new Error(
      `The relay cannot run on Node.js ${process.version}: ${(error as Error).message}. Use the default Node.js image.`,
    );
  } finally {
    sender.destroy();
    listener.close();
  }
}

async function readIntoBuffer(accepted: Socket): Promise<void> {
  const buffer = Buffer.alloc(1);
  const moved = withReadBuffer(accepted, { buffer, callback: () => true });
  if (moved.pending) throw new Error('a connection cannot be moved to another socket');
  if (!(descriptorOf(moved) >= 0)) throw new Error('a connection has no file descriptor');
  await once(moved.resume(), 'end');
  moved.destroy();
  if (buffer[0] === 0) throw new Error('a moved connection ignores its read buffer');
}
