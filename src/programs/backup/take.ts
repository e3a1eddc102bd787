import { createHash } from 'node:crypto';
import { PassThrough, Readable } from 'node:stream';
import type { Manifest } from '../../contract/backup.js';
import type { Side } from '../mover/side.js';
import { type Position, Replication } from '../replication/replication.js';
import { deferred } from '../runtime/deferred.js';
import { backupsIn, dumpOf, manifestOf, nameAt, testOf } from './manifest.js';
import type { Store } from './store.js';

/** Of a dump that no manifest came to: another run may still be writing it, ms. */
const UNFINISHED_MS = 24 * 60 * 60 * 1000;

/**
 * Takes a dump of a replica, as a new replica of it would get one, and hands it to the store while it comes. All of it is read on
 * the way, so that a dump that cannot be read is never kept.
 */
export async function takeBackup(topology: string, side: Side, store: Store, now = new Date()): Promise<Manifest> {
  const name = nameAt(now);
  // No replica forks for a store that is away, or lets nobody in.
  await store.list();
  const source = await side.source();
  const content = new PassThrough({ highWaterMark: 4 * 1024 * 1024 });
  const sum = createHash('sha256');
  const about = new Map<string, string>();
  let keys = 0;
  let bytes = 0;
  const { promise: copied, resolve, reject } = deferred<Position>();
  const replication = new Replication(source, undefined, {
    isReady: true,
    wantsCopyOnly: true,
    copying() {},
    entry() {
      keys++;
    },
    functions() {},
    about: (key, value) => about.set(key, value),
    raw(chunk) {
      bytes += chunk.length;
      sum.update(chunk);
      if (content.write(chunk)) return;
      replication.pause();
      content.once('drain', () => replication.resume());
    },
    copied: resolve,
    resumed() {},
    command() {},
    ended: reject,
  });
  copied.then(
    // A turn later: the last bytes are handed on behind the news that all is there. What follows is not wanted.
    () =>
      setImmediate(() => {
        replication.close();
        content.end();
      }),
    (error: Error) => content.destroy(error),
  );
  await store.write(dumpOf(name), content);
  const { history, offset } = await copied;
  const manifest: Manifest = {
    version: 1,
    topology,
    time: now.toISOString(),
    engine: about.has('valkey-ver') ? `Valkey ${about.get('valkey-ver')}` : `Redis ${about.get('redis-ver')}`,
    keys,
    bytes,
    sha256: sum.digest('hex'),
    history,
    offset,
  };
  const stored = (await store.list()).find((file) => file.name === dumpOf(name));
  if (stored?.bytes !== bytes && stored?.bytes !== -1) {
    throw new Error(`the store has ${stored?.bytes ?? 'no'} bytes of ${dumpOf(name)}, and was given ${bytes}`);
  }
  await store.write(manifestOf(name), Readable.from([`${JSON.stringify(manifest, null, 2)}\n`]));
  return manifest;
}

/** Removes those beyond the newest `keep`, and dumps that came to nothing. @returns their names */
export async function prune(store: Store, keep: number, now = new Date()): Promise<string[]> {
  const all = backupsIn(await store.list());
  const complete = all.filter(({ isComplete }) => isComplete);
  const old = new Set(complete.slice(keep).map(({ name }) => name));
  const unfinished = nameAt(new Date(now.getTime() - UNFINISHED_MS));
  const files = new Set((await store.list()).map(({ name }) => name));
  const removed = all.filter(({ name, isComplete }) => old.has(name) || (!isComplete && name < unfinished));
  for (const { name } of removed) {
    // The manifest first: what is left without one is none.
    for (const file of [manifestOf(name), dumpOf(name), testOf(name)]) if (files.has(file)) await store.remove(file);
  }
  return removed.map(({ name }) => name);
}
