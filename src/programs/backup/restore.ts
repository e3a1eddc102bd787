import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import type { Manifest } from '../../contract/backup.js';
import { writerOf } from '../mover/cutover.js';
import { Follower, type Source } from '../mover/follower.js';
import { MARKER } from '../mover/marker.js';
import { once, type Side } from '../mover/side.js';
import { readRdb } from '../replication/rdb/entries.js';
import { Reader } from '../replication/rdb/reader.js';
import type { Feed, ReplicationListener } from '../replication/replication.js';
import { deferred } from '../runtime/deferred.js';
import { findMoment, type Log, lastMoment, MOMENT } from './archive/moment.js';
import type { Written } from './archive/replay.js';
import { backupsIn, dumpOf, manifestOf } from './manifest.js';
import { type Store, textOf } from './store.js';

/** What is restored: a backup by its name, or any dump by that of its file. */
export interface Restorable {
  readonly name: string;
  /** Absent: it was written by somebody else, and is taken as it is. */
  readonly manifest?: Manifest;
  /** Where it is, if not beside the others. */
  readonly store?: Store;
  /** What was written after it, and is wanted too. */
  readonly log?: Log;
}

/** @param name of the backup, or `latest`, or that of a file that ends in `.rdb`, or a moment, or `last-second` */
export async function findBackup(store: Store, name: string): Promise<Restorable> {
  if (name === 'last-second') return findBackup(store, (await lastMoment(store)) ?? 'latest');
  if (MOMENT.test(name)) {
    const { base, log } = await findMoment(store, name);
    return { name: base.name, manifest: base, store: base.store, log };
  }
  if (name.endsWith('.rdb')) return { name };
  const complete = backupsIn(await store.list()).filter(({ isComplete }) => isComplete);
  const found = name === 'latest' ? complete[0] : complete.find((one) => one.name === name);
  if (!found) {
    const names = complete.slice(0, 10).map((one) => one.name);
    throw new Error(`there is no backup '${name}'; there are ${names.join(', ') || 'none'}`);
  }
  const text = await textOf(await store.read(manifestOf(found.name)));
  return { name: found.name, manifest: JSON.parse(text) as Manifest };
}

/**
 * Writes a backup into a topology that is empty.
 * @throws HasOwnData - where it is not, and nothing was changed
 */
export async function restoreBackup(side: Side, store: Store, backup: Restorable): Promise<number> {
  const { name, manifest } = backup;
  const target = await writerOf(side);
  const content = await (backup.store ?? store).read(manifest ? dumpOf(name) : name);
  const { promise: read, resolve } = deferred<number>();
  const follower = new Follower(fileAs(content, backup, resolve), target);
  // It may end before it has read anything.
  void follower.over.then(() => content.destroy());
  const end = await Promise.race([read, follower.over]);
  if (end instanceof Error || !(await follower.reached(end))) throw await follower.over;
  const { keys } = follower.progress;
  follower.stop();
  // From now on the data are the topology's own.
  await once(target, 'DEL', MARKER);
  return keys;
}

/** A dump as the source of a copy, which nothing follows. */
function fileAs(content: Readable, backup: Restorable, read: (offset: number) => void): Source {
  return {
    name: `the backup ${backup.name}`,
    open: (_, listener) => new FileFeed(content, backup, listener, read),
  };
}

class FileFeed implements Feed {
  private readonly reader = new Reader();
  private readonly sum = createHash('sha256');

  /** @param read told the offset at the end of all that there is */
  constructor(
    private content: Readable,
    { manifest, log }: Restorable,
    private readonly listener: ReplicationListener,
    private readonly read: (offset: number) => void,
  ) {
    let isRead = false;
    let database = 0;
    const reading = readRdb(this.reader, {
      entry: (entry) => listener.entry(entry),
      functions: (code) => listener.functions(code),
      about: (key, value) => {
        if (key === 'repl-stream-db') database = Math.max(0, Number(value));
      },
    });
    listener.copying();
    const take = (chunk: Buffer) => {
      this.sum.update(chunk);
      this.reader.feed(chunk);
      isRead ||= reading.next().done === true;
    };
    content.on('data', (chunk: Buffer) => {
      if (!listener.isReady) {
        // An older attempt is removed first.
        content.pause();
        content.unshift(chunk);
        return;
      }
      try {
        take(chunk);
      } catch (error) {
        this.fail(error as Error);
      }
    });
    content.on('error', (error) => this.fail(error));
    content.on('end', () => {
      const isSame = manifest === undefined || this.sum.digest('hex') === manifest.sha256;
      if (!isRead || !isSame) this.fail(new Error('the dump is not the one that was written: its checksum is another'));
      else {
        const offset = manifest?.offset ?? 0;
        listener.copied({ history: manifest?.history ?? 'none', offset, database });
        if (log) this.play(log, offset);
        else read(offset);
      }
    });
  }

  private play(log: Log, offset: number): void {
    this.content = Readable.from(log.read());
    this.content.on('data', (commands: readonly Written[]) => {
      for (const { command, offset: behind } of commands) {
        offset = behind;
        this.listener.command(command, behind);
      }
    });
    this.content.on('error', (error) => this.fail(error));
    this.content.on('end', () => this.read(offset));
  }

  confirm(): void {}

  pause(): void {
    this.content.pause();
  }

  resume(): void {
    this.content.resume();
  }

  close(): void {
    this.content.destroy();
  }

  private fail(why: Error): void {
    this.content.destroy();
    this.listener.ended(why);
  }
}
