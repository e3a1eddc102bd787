// Compares data by its values. A count of keys shows neither updates nor deletions.

import { cpSync, existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { discoveryOf } from '../../../../src/cli/rehearse/view.js';
import { Connection } from '../../../../src/redis/connection.js';
import type { Endpoint } from '../../../../src/redis/endpoint.js';
import type { Reply } from '../../../../src/redis/outcome.js';
import { startServer, temporary } from '../../../support/agent/engine.js';

/** String values by key. As a set of writes, `null` deletes the key. */
export type Values = Record<string, string | null>;

const READ_ALL = `local all = {}
  for _, key in ipairs(redis.call('KEYS', '*')) do all[key] = redis.call('GET', key) end
  return cjson.encode(all)`;

/** Returns the keys `PREFIX:first` to `PREFIX:last`, each with a value of 100 bytes that contains `version`. */
export function valuesOf(prefix: string, first: number, last: number, version: string | null): Values {
  const numbers = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  return Object.fromEntries(numbers.map((number) => [`${prefix}:${number}`, version?.padEnd(100, '.') ?? null]));
}

/** Sends each write as its own command, and rejects unless all are acknowledged. */
export async function writeValues(server: Endpoint, values: Values): Promise<void> {
  const connection = Connection.open(server);
  const send = ([key, value]: [string, string | null]) =>
    connection.send(value === null ? ['DEL', key] : ['SET', key, value], 30_000);
  const outcomes = await Promise.all(Object.entries(values).map(send)).finally(() => connection.close());
  const failure = outcomes.find(({ kind }) => kind !== 'reply');
  if (failure) throw new Error(`a write has failed: ${JSON.stringify(failure)}`);
}

/** Writes to a pod's server, and waits until these replicas have the writes. */
export async function writeTo(rehearsal: Rehearsal, pod: string, values: Values, replicas: readonly string[] = []) {
  const { endpoints } = rehearsal;
  await writeValues(discoveryOf(endpoints, 5000).server(endpoints.addressOf(pod), endpoints.serverPort), values);
  for (const replica of replicas) await untilServed(rehearsal, replica, values);
}

export function untilServed(rehearsal: Rehearsal, pod: string, values: Values): Promise<void> {
  const isServed = async () => countLacking(await valuesOn(rehearsal, pod), values) === 0;
  return rehearsal.until(isServed, `${pod} lacks writes`, { everyMs: 200 });
}

/** Returns the number of keys whose last write is not reflected in `data`. */
export function countLacking(data: Values, writes: Values): number {
  return Object.entries(writes).filter(([key, value]) => (data[key] ?? null) !== value).length;
}

export function valuesOn({ view }: Rehearsal, pod: string): Promise<Values> {
  return readAll((...command) => view.redis(pod, ...command));
}

/** Loads a copy of a kept folder or dump into a new server, and returns its data. */
export async function valuesInKept(path: string): Promise<Values> {
  const dir = temporary();
  const dump = statSync(path).isDirectory() ? join(path, 'dump.rdb') : path;
  const isSnapshot = existsSync(dump);
  cpSync(isSnapshot ? dump : path, join(dir, isSnapshot ? 'dump.rdb' : 'appendonlydir'), { recursive: true });
  const server = await startServer({ dir }, '--appendonly', isSnapshot ? 'no' : 'yes');
  return readAll(server.redis).finally(server.kill);
}

async function readAll(send: (...command: string[]) => Promise<Reply>): Promise<Values> {
  return JSON.parse(String(await send('EVAL_RO', READ_ALL, '0')));
}
