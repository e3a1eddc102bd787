import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { encode } from '../../src/redis/encode.js';
import { authCommand, type Endpoint } from '../../src/redis/endpoint.js';

/** A run fails if a reply takes longer, so that the benchmark never hangs. */
const REPLY_TIMEOUT_MS = 10_000;
// Both replies are a single short line, which arrives in one piece.
const SET = Buffer.from(encode(['SET', 'key', 'x'.repeat(100)]));
const GET = Buffer.from(encode(['GET', 'missing']));
/** A `SET` with the guarantee of `durable`. `WAITAOF` by itself can take a second, because replicas report their fsync late. */
const CONFIRMED_SET = Buffer.concat([
  SET,
  Buffer.from(encode(['WAIT', '1', '0']) + encode(['WAITAOF', '1', '1', '0'])),
]);
/** The end of the reply to `WAITAOF`. */
const CONFIRMATION = /:1\r\n:[1-9]\r\n$/;

type Exchange = (request: Buffer) => Promise<void>;

/** A master, and the way in which its clients write. */
export interface Destination extends Endpoint {
  /** Whether each write is followed by `WAIT` and `WAITAOF`. @default false */
  readonly confirmsWrites?: boolean;
}

export interface Workload {
  readonly clients: number;
  /** The share of `SET` commands, from 0 to 1. The others are `GET`. */
  readonly writes: number;
  /** The longest random pause before each command, in milliseconds. @default 0 */
  readonly pauseMs?: number;
}

/** Sends one command at a time on each connection. Returns the commands per second, and latencies in milliseconds. */
export async function runLoad(endpoint: Destination, { clients, writes, pauseMs }: Workload, seconds: number) {
  const { host, port } = endpoint;
  const sockets = Array.from({ length: clients }, () => connect({ host, port, noDelay: true }));
  const exchanges = sockets.map(exchanger);
  const login = Buffer.from(encode(authCommand(endpoint) ?? ['PING']));
  const write = endpoint.confirmsWrites ? CONFIRMED_SET : SET;
  const latencies: number[] = [];
  const repeat = async (exchange: Exchange, end: number) => {
    while (performance.now() < end) {
      if (pauseMs) await sleep(Math.random() * pauseMs);
      const sentAt = performance.now();
      await exchange(Math.random() < writes ? write : GET);
      latencies.push(performance.now() - sentAt);
    }
  };
  try {
    await Promise.all(exchanges.map((exchange) => exchange(login)));
    const start = performance.now();
    await Promise.all(exchanges.map((exchange) => repeat(exchange, start + seconds * 1000)));
    const perSecond = (1000 * latencies.length) / (performance.now() - start);
    const sorted = Float64Array.from(latencies).sort();
    const quantile = (share: number) => sorted[Math.floor(share * sorted.length)] as number;
    return { perSecond, medianMs: quantile(0.5), p99Ms: quantile(0.99) };
  } finally {
    for (const socket of sockets) socket.destroy();
  }
}

/** Returns a function that sends a request and waits for its reply. An error reply rejects. */
function exchanger(socket: Socket): Exchange {
  let pending = { resolve: () => {}, reject: (_: Error) => {} };
  let awaitsConfirmation = false;
  socket.on('data', (chunk: Buffer) => {
    if (chunk.indexOf('-') === 0) pending.reject(new Error(`unexpected reply: ${chunk}`));
    else if (!awaitsConfirmation || CONFIRMATION.test(chunk.toString())) pending.resolve();
  });
  socket.setTimeout(REPLY_TIMEOUT_MS, () => pending.reject(new Error(`no reply within ${REPLY_TIMEOUT_MS} ms`)));
  socket.on('error', (error) => pending.reject(error));
  socket.on('close', () => pending.reject(new Error('the connection was closed')));
  return (request) =>
    new Promise((resolve, reject) => {
      pending = { resolve, reject };
      awaitsConfirmation = request === CONFIRMED_SET;
      socket.write(request);
    });
}
