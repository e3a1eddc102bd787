import { createHash } from 'node:crypto';
import { createWriteStream, existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { Readable, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Manifest, Tested } from '../../contract/backup.js';
import { ask } from '../../redis/connection.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { parseInfo } from '../../redis/info.js';
import { dumpOf, testOf } from './manifest.js';
import { findBackup } from './restore.js';
import { type Store, textOf } from './store.js';

/** An empty server that begins with what is put into its folder (scripts/serve-dump.sh). */
export interface EmptyServer {
  readonly endpoint: Endpoint;
  readonly folder: string;
}

/** What is wrong with a backup, and not with the way to it. */
class BadBackup extends Error {}

const EVERY_MS = 200;
const ANSWER_MS = 5000;

/**
 * Has a server begin with the newest backup, as one does whose `dump.rdb` was restored by hand, and compares it with its manifest.
 * The outcome is noted beside the backup.
 * @throws Error - where it could not be tested: nothing is said of the backup then
 */
export async function testNewest(store: Store, server: EmptyServer): Promise<Tested & { readonly name: string }> {
  const { name, manifest } = await findBackup(store, 'latest');
  if (!manifest) throw new Error(`${name} has no manifest`);
  const began = performance.now();
  const problem = await restored(store, name, manifest, server).then(
    () => undefined,
    (error: Error) => {
      if (error instanceof BadBackup) return error.message;
      throw error;
    },
  );
  const tested: Tested = {
    version: 1,
    time: new Date().toISOString(),
    engine: engineIn(logOf(server)),
    seconds: Math.round((performance.now() - began) / 100) / 10,
    problem,
  };
  await store.write(testOf(name), Readable.from([`${JSON.stringify(tested, null, 2)}\n`]));
  return { name, ...tested };
}

/** @returns undefined where it was never tested */
export async function testedOf(store: Store, name: string): Promise<Tested> {
  return JSON.parse(await textOf(await store.read(testOf(name)))) as Tested;
}

async function restored(store: Store, name: string, manifest: Manifest, server: EmptyServer): Promise<void> {
  await fetchDump(store, name, manifest, server.folder);
  const keys = await keysLoaded(server, manifest);
  if (keys !== manifest.keys) {
    throw new BadBackup(`a server that begins with it has ${keys} keys, its manifest says ${manifest.keys}`);
  }
}

/** The server sees it only once all of it is there. */
async function fetchDump(store: Store, name: string, { sha256, bytes }: Manifest, folder: string): Promise<void> {
  const sum = createHash('sha256');
  let read = 0;
  const counted = new Transform({
    transform(chunk: Buffer, _, done) {
      sum.update(chunk);
      read += chunk.length;
      done(null, chunk);
    },
  });
  const part = join(folder, 'part');
  await pipeline(await store.read(dumpOf(name)), counted, createWriteStream(part));
  if (read !== bytes) throw new BadBackup(`the store has ${read} bytes of it, its manifest says ${bytes}`);
  if (sum.digest('hex') !== sha256) throw new BadBackup('it is not the one that was written: its checksum is another');
  renameSync(part, join(folder, 'dump.rdb'));
}

/** Those that have expired since are counted too. */
async function keysLoaded(server: EmptyServer, manifest: Manifest): Promise<number> {
  for (;;) {
    const outcome = await ask(server.endpoint, ['INFO', 'persistence'], ANSWER_MS);
    const info = outcome.kind === 'reply' ? parseInfo(String(outcome.reply)) : undefined;
    if (info?.get('loading') === '0') {
      const count = (what: string) => Number(info.get(`rdb_last_load_keys_${what}`));
      // Its memory is wanted elsewhere.
      await ask(server.endpoint, ['SHUTDOWN', 'NOSAVE'], ANSWER_MS);
      return count('loaded') + count('expired');
    }
    if (existsSync(join(server.folder, 'ended'))) throw new BadBackup(whyEnded(logOf(server), manifest));
    await sleep(EVERY_MS);
  }
}

function logOf({ folder }: EmptyServer): string {
  const file = join(folder, 'log');
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

/** `Redis 7.2.4`, from the line with which a server begins. */
function engineIn(log: string): string | undefined {
  return /(Redis|Valkey) version=[\d.]+/.exec(log)?.[0].replace(' version=', ' ');
}

/** @param log of a server that has ended while it read the dump */
export function whyEnded(log: string, { engine }: Pick<Manifest, 'engine'>): string {
  const reader = engineIn(log) ?? 'the server';
  if (/Can't handle RDB format version|Wrong signature trying to load/.test(log)) {
    return `${reader} cannot read what ${engine} has written: give 'engine' that version or a newer one`;
  }
  const said = log
    .trim()
    .split('\n')
    .at(-1)
    ?.replace(/^\S+ .*?\d\d:\d\d:\d\d\.\d+ [*#.-] /, '');
  return `${reader} ended while it read the dump, of ${engine}: ${said ?? 'it has said nothing'}`;
}
