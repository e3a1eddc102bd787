import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Connection } from '../../src/redis/connection.js';
import { encode } from '../../src/redis/encode.js';
import { authCommand, type Endpoint } from '../../src/redis/endpoint.js';

/** A run fails if a reply takes longer, so that the benchmark never hangs. */
const REPLY_TIMEOUT_MS = 10_000;
const KEYS = Array.from({ length: 10_000 }, (_, index) => `key:${index}`);
// Each reply is short, and arrives in one piece.
const SETS = KEYS.map((key) => Buffer.from(encode(['SET', key, 'x'.repeat(100)])));
const GETS = KEYS.map((key) => Buffer.from(encode(['GET', key])));
/** Gives a `SET` the guarantee of `durable`. `WAITAOF` by itself can take a second, because replicas report their fsync late. */
const WAITS = Buffer.from(encode(['WAIT', '1', '0']) + encode(['WAITAOF', '1', '1', '0']));
const CONFIRMED_SETS = SETS.map((set) => Buffer.concat([set, WAITS]));
/** The end of the reply to `WAITAOF`. */
const CONFIRMATION = /:1\r\n:[1-9]\r\n$/;

type Exchange = (request: Buffer, isConfirmed?: boolean) => Promise<void>;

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
  /** The number of keys, of which each command uses a random one. @default 10000 */
  readonly keys?: number;
}

/** Sends one command at a time on each connection. Returns the commands per second, and latencies in milliseconds, of the reads if there are any. */
export async function runLoad(endpoint: Destination, workload: Workload, seconds: number) {
  const { clients, writes, pauseMs, keys = KEYS.length } = workload;
  const { host, port } = endpoint;
  const sockets = Array.from({ length: clients }, () => connect({ host, port, noDelay: true }));
  const exchanges = sockets.map(exchanger);
  const login = Buffer.from(encode(authCommand(endpoint) ?? ['PING']));
  const sets = endpoint.confirmsWrites ? CONFIRMED_SETS : SETS;
  let commands = 0;
  const latencies: number[] = [];
  const repeat = async (exchange: Exchange, end: number) => {
    while (performance.now() < end) {
      if (pauseMs) await sleep(Math.random() * pauseMs);
      const sentAt = performance.now();
      const isWrite = Math.random() < writes;
      await exchange(
        (isWrite ? sets : GETS)[Math.floor(Math.random() * keys)] as Buffer,
        isWrite && endpoint.confirmsWrites,
      );
      commands++;
      if (!isWrite || writes === 1) latencies.push(performance.now() - sentAt);
    }
  };
  try {
    await Promise.all(exchanges.map((exchange) => exchange(login)));
    const start = performance.now();
    await Promise.all(exchanges.map((exchange) => repeat(exchange, start + seconds * 1000)));
    const perSecond = (1000 * commands) / (performance.now() - start);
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
  return (request, isConfirmed = false) =>
    new Promise((resolve, reject) => {
      pending = { resolve, reject };
      awaitsConfirmation = isConfirmed;
      socket.write(request);
    });
}

/** Runs `measure` beside a queue worker that runs scripts and blocks, as BullMQ does, and beside a subscriber. */
export async function besideWorkers<Result>(endpoint: Destination, measure: () => Promise<Result>): Promise<Result> {
  const [producer, worker, subscriber] = [1, 2, 3].map(() => Connection.open(endpoint)) as [
    Connection,
    Connection,
    Connection,
  ];
  const repeat = async (connection: Connection, command: readonly string[]) => {
    while ((await connection.send(command)).kind === 'reply');
  };
  const enqueue = "redis.call('ZADD', KEYS[1], 0, 'job') return redis.call('PUBLISH', 'events', 'added')";
  void subscriber.send(['SUBSCRIBE', 'events']);
  const timer = setInterval(() => void producer.send(['EVAL', enqueue, '1', 'queue']), 10);
  void repeat(worker, ['BZPOPMIN', 'queue', '1']);
  try {
    return await measure();
  } finally {
    clearInterval(timer);
    for (const connection of [producer, worker, subscriber]) connection.close();
  }
}
