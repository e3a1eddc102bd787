import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import type { TlsListenerOptions } from './certificate.js';
import { withReadBuffer } from './read-buffer.js';
import { TlsTerminator } from './tls-terminator.js';
import type { SocketOpener } from './wire.js';

/**
 * The TCP keepalive time for client connections. The relay must detect dead clients itself, because the server's
 * keepalive only reaches the relay.
 */
const KEEP_ALIVE_MS = 60_000;
const HANDSHAKE_TIMEOUT_MS = 10_000;
/** The connections above the limit that are accepted, so that they can get an error. */
const SURPLUS_CONNECTIONS = 500;
/** The first byte of a TLS handshake. No Redis command starts with it. */
const TLS_HANDSHAKE = 0x16;

export interface ListenerOptions {
  /** The address to listen on. @default - all addresses */
  readonly host?: string;
  readonly maxConnections: number;
  /** @default - plain text only */
  readonly tls?: TlsListenerOptions;
}

/** Listens on one of the relay's ports, and passes each client to `accept`, after its TLS handshake if it has one. */
export async function listen(
  port: number,
  { host, maxConnections, tls }: ListenerOptions,
  accept: (open: SocketOpener) => void,
): Promise<Server> {
  const terminator = tls && new TlsTerminator(tls, HANDSHAKE_TIMEOUT_MS, (client) => accept(() => client));
  const secure = (client: Socket) => {
    try {
      terminator?.accept(client);
    } catch {
      // The agent has not provided a certificate yet.
      client.destroy();
    }
  };
  const options = { pauseOnConnect: true, allowHalfOpen: true, noDelay: true };
  const server = createServer({ ...options, keepAlive: true, keepAliveInitialDelay: KEEP_ALIVE_MS }, (client) => {
    client.on('error', () => {});
    if (!tls) accept((onread) => withReadBuffer(client, onread));
    else if (!tls.acceptsPlainText) secure(client);
    else peek(client, (byte) => (byte === TLS_HANDSHAKE ? secure(client) : accept(() => client)));
  });
  server.maxConnections = maxConnections + SURPLUS_CONNECTIONS;
  // All clients reconnect at once after a failover, and Node.js accepts only one in each turn of its event loop.
  await once(server.listen({ host, port, backlog: server.maxConnections }), 'listening');
  // A failed accept(), for example with EMFILE, must not stop the program.
  return server.on('error', () => {});
}

function peek(client: Socket, done: (firstByte: number) => void): void {
  const timer = setTimeout(() => client.destroy(), HANDSHAKE_TIMEOUT_MS).unref();
  client.once('readable', () => {
    clearTimeout(timer);
    const greeting: Buffer | null = client.read();
    if (greeting === null) return void client.destroy();
    client.unshift(greeting);
    done(greeting[0] as number);
  });
}
