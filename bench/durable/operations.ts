// The latency of what applications do, while ten other clients write unrelated keys 500 times a second in all.

import { setTimeout as sleep } from 'node:timers/promises';
import { Connection, type ConnectionOptions } from '../../src/redis/connection.js';
import { describe } from '../../src/redis/outcome.js';
import { median } from '../../test/e2e/cluster/support/figures.js';
import type { Destination } from './load.js';

const WRITERS = 10;
const MAX_WRITER_PAUSE_MS = 30;
const MAX_PAUSE_MS = 14;
/** The time for a worker to block, or for the writers to reach their rate. */
const SETTLE_MS = 20;
const CONFIRMATIONS = ['WAIT 1 0', 'WAITAOF 1 1 0'];
const DATA = [
  `SET page ${'x'.repeat(500)}`,
  'HSET profile a 1',
  'SADD red 1 2',
  'SADD round 2 3',
  'GEOADD shops 13 52 a',
  'PFADD visitors 1',
  'PFCOUNT visitors',
];

/** Sends a pipeline, and rejects if a command fails. */
type Client = ((...lines: string[]) => Promise<void>) & Pick<Connection, 'close'>;

interface Bench {
  open(options?: ConnectionOptions): Client;
  /** The commands that follow each write of a target whose clients confirm their writes. */
  readonly confirmations: readonly string[];
}

/** Runs an operation once, and returns its milliseconds. */
type Operation = () => Promise<number>;

async function timed(run: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await run();
  return performance.now() - start;
}

function pipeline(client: Client, ...lines: string[]): Operation {
  return () => timed(() => client(...lines));
}

const OPERATIONS: Readonly<Record<string, (bench: Bench) => Operation | Promise<Operation>>> = {
  GET: ({ open }) => pipeline(open(), 'GET page'),
  HSCAN: ({ open }) => pipeline(open(), 'HSCAN profile 0'),
  SINTER: ({ open }) => pipeline(open(), 'SINTER red round'),
  GEOSEARCH: ({ open }) => pipeline(open(), 'GEOSEARCH shops FROMLONLAT 13 52 BYRADIUS 100 km'),
  PFCOUNT: ({ open }) => pipeline(open(), 'PFCOUNT visitors'),
  'MULTI of reads': ({ open }) => pipeline(open(), 'MULTI', 'GET page', 'TTL page', 'EXEC'),
  'GET with tracking': ({ open }) => pipeline(open({ setup: [['CLIENT', 'TRACKING', 'ON']] }), 'GET page'),
  'connect, log in and GET':
    ({ open }) =>
    () =>
      timed(() => {
        const client = open();
        return client('GET page').finally(client.close);
      }),
  SET: ({ open, confirmations }) => pipeline(open(), 'SET own 1', ...confirmations),
  'LPUSH until BRPOP returns': ({ open }) => {
    const [producer, worker] = [open(), open()];
    return async () => {
      const popped = worker('BRPOP jobs 0');
      await sleep(SETTLE_MS);
      return (await Promise.all([timed(() => popped), producer('LPUSH jobs 1')]))[0];
    };
  },
  'PUBLISH until delivery': async ({ open }) => {
    let delivery = Promise.withResolvers<void>();
    const publisher = open();
    await open({ onPush: () => delivery.resolve() })('SUBSCRIBE room');
    return async () => {
      delivery = Promise.withResolvers();
      return (await Promise.all([timed(() => delivery.promise), publisher('PUBLISH room hello')]))[0];
    };
  },
};

/** Returns the median milliseconds of each operation, which is repeated for `seconds`. */
export async function measureOperations(endpoint: Destination, seconds: number): Promise<Record<string, number>> {
  const connections = new Set<Connection>();
  const open = (options?: ConnectionOptions): Client => {
    const connection = Connection.open(endpoint, options);
    connections.add(connection);
    const send = async (...lines: string[]) => {
      for (const outcome of await Promise.all(lines.map((line) => connection.send(line.split(' ')))))
        if (outcome.kind !== 'reply') throw new Error(`${lines.join(', ')}: ${describe(outcome)}`);
    };
    return Object.assign(send, { close: () => connection.close() });
  };
  const confirmations = endpoint.confirmsWrites ? CONFIRMATIONS : [];
  let isRunning = true;
  const write = async (client: Client, writer: number) => {
    for (; isRunning; await sleep(Math.random() * MAX_WRITER_PAUSE_MS))
      await client(`SET other:${writer}:${Math.floor(Math.random() * 1000)} ${'x'.repeat(100)}`, ...confirmations);
  };
  const measure = async () => {
    const figures: Record<string, number> = {};
    await open()(...DATA);
    for (const [name, prepare] of Object.entries(OPERATIONS)) {
      const operation = await prepare({ open, confirmations });
      const times = [];
      const end = performance.now() + seconds * 1000;
      for (; performance.now() < end; await sleep(Math.random() * MAX_PAUSE_MS)) times.push(await operation());
      figures[name] = median(times);
    }
    isRunning = false;
    return figures;
  };
  try {
    const writers = Array.from({ length: WRITERS }, (_, writer) => write(open(), writer));
    return (await Promise.all([measure(), ...writers]))[0];
  } finally {
    for (const connection of connections) connection.close();
  }
}
