import { createWriteStream, existsSync, writeFileSync } from 'node:fs';
import { finished } from 'node:stream/promises';
import { MasterWatch } from '../../../src/redis/master-watch.js';
import type { ReconnectingConnection } from '../../../src/redis/reconnecting-connection.js';
import type { Files } from './background.js';
import {
  type Access,
  type Address,
  discoveryOf,
  masterConnection,
  now,
  pinnedConnection,
  plainConnection,
  sleep,
} from './client.js';
import { formatEntry, type HistoryEntry } from './history.js';
import { readBack } from './read-back.js';
import { Reader } from './reader.js';
import { Writer } from './writer.js';

export interface RunOptions {
  readonly access: Access;
  readonly files: Files;
  /** The key prefix, which is unique to this load. */
  readonly run: string;
  readonly writers: number;
  /** Operations per second for each writer and reader. */
  readonly rate: number;
  /** If set, writers pause this many milliseconds between writes instead of using `rate`. */
  readonly pause?: number;
  /** The number of replicas to WAIT for after each write. 0 disables WAIT. */
  readonly wait: number;
  /** The number of readers. */
  readonly readers: number;
  /** The number of the first writer and reader, so that the histories of several loads can be merged. */
  readonly first: number;
  /** The number of writers whose registers are read. If it is 0, no registers are written. */
  readonly watched: number;
  /**
   * The server that all clients stay connected to, regardless of failovers.
   * @default - clients follow the master
   */
  readonly pinned?: Address;
  /** A fixed address, such as the master Service, to use instead of the Sentinels. */
  readonly plain?: Address;
  /** The maximum duration of the load, in seconds. */
  readonly seconds: number;
}

/**
 * Runs the writers and readers until they are stopped, then reads back every write. Everything is recorded in the
 * history file.
 */
export async function run(options: RunOptions): Promise<void> {
  const { access, files, run: name, writers: count, rate, pause, wait, readers, first, watched, seconds } = options;
  const file = createWriteStream(files.history);
  const served = new Set<number>();
  const log = (entry: HistoryEntry) => {
    file.write(formatEntry(entry));
    if (served.size < count && entry.kind === 'write' && entry.outcome === 'ok') {
      served.add(entry.writer);
      if (served.size === count) writeFileSync(files.flowing, '');
    }
  };
  const watch = new MasterWatch(discoveryOf(access));
  const clients: ReconnectingConnection[] = [];
  const connect = (writer: number): ReconnectingConnection => {
    const onEvent = (event: string, detail: string) => log({ kind: 'connection', writer, at: now(), event, detail });
    const { pinned, plain } = options;
    let client: ReconnectingConnection;
    if (pinned) client = pinnedConnection(pinned, access, onEvent);
    else if (plain) client = plainConnection(plain, access, onEvent);
    else client = masterConnection(access, watch, onEvent, writer);
    clients.push(client);
    return client;
  };
  const numbered = <T>(length: number, make: (number: number) => T) =>
    Array.from({ length }, (_, index) => make(first + index));
  const register = watched > 0;
  const writers = numbered(
    count,
    (number) => new Writer(number, connect(number), { run: name, rate, pause, wait, register }, log),
  );
  const watchers = numbered(readers, (number) => new Reader(number, connect(number), name, rate, watched, log));
  const running = Promise.all([...writers, ...watchers].map((client) => client.run()));

  await orderToStop(files.stop, seconds);
  for (const client of [...writers, ...watchers]) client.stop();
  await running;
  for (const client of clients) client.close();

  // If the clients used a fixed address, the read-back uses it too.
  const { plain } = options;
  const reading = plain ? plainConnection(plain, access) : masterConnection(access, watch);
  await readBack(reading, name, new Map(writers.map((writer, index) => [first + index, writer.operations])), log);
  reading.close();
  watch.close();
  file.end();
  await finished(file);
}

async function orderToStop(file: string, seconds: number): Promise<void> {
  let told = false;
  process.once('SIGTERM', () => {
    told = true;
  });
  const deadline = Date.now() + seconds * 1000;
  while (!told && !existsSync(file) && Date.now() < deadline) await sleep(50);
}
