import { createHash, randomBytes } from 'node:crypto';
import type { BackupEvent } from '../../contract/backup.js';
import { type BackupManifest, protectedCollapses } from '../../contract/backups/catalog.js';
import type { RetentionPolicy } from '../../contract/backups/retention-policy.js';
import type { Logger } from '../runtime/log.js';
import { readIncarnation } from './catalog.js';
import { dumpOf, MAX_SEQUENCE, manifestOf, nameAt } from './manifest.js';
import { prune } from './retention.js';
import { type Store, writeJson } from './store.js';

/** A dump that a replica has started to send. */
export interface Dump {
  readonly facts: Pick<
    BackupManifest,
    'engine' | 'keys' | 'exactKeys' | 'databases' | 'modules' | 'usedMemory' | 'replicationId' | 'offset'
  >;
  /** The bytes of the RDB file. Reading them throws if the transfer is incomplete. */
  readonly content: AsyncIterable<Buffer>;
  close(): void;
}

export interface DumpSource {
  /**
   * Returns the ID of the topology's data set, which changes when the topology is recreated.
   * @throws Error unless the topology is active or a standby
   */
  incarnation(): Promise<string>;
  dump(): Promise<Dump>;
}

export interface TakeBackupOptions {
  readonly topology: string;
  readonly namespace: string;
  /**
   * True if the archiver takes this backup as a base for point-in-time recovery. False if the backup Job takes it.
   * @default false
   */
  readonly forArchive?: boolean;
  /**
   * The time of the backup.
   * @default - the current time
   */
  readonly now?: Date;
  /**
   * Four hexadecimal digits at the end of the backup's name, so that two backups in the same second get different
   * names.
   * @default - random
   */
  readonly suffix?: string;
}

/**
 * Uploads a replica's dump to the topology's backup folder, and then writes the manifest. The dump is not parsed, so
 * any type of value works.
 * @param root the bucket folder for the topology's name, with one subfolder for each data set
 */
export async function takeBackup(source: DumpSource, root: Store, options: TakeBackupOptions): Promise<BackupManifest> {
  const {
    topology,
    namespace,
    forArchive = false,
    now = new Date(),
    suffix = randomBytes(2).toString('hex'),
  } = options;
  const name = `${nameAt(now)}-${suffix}`;
  const incarnation = await source.incarnation();
  // Reading the folder first also spares the replica a fork when the bucket is unavailable.
  const { folder, backups } = await readIncarnation(root, { namespace, id: incarnation });
  const sequence = Math.min((backups[0]?.sequence ?? 0) + 1, MAX_SEQUENCE);
  const store = root.within(folder);
  const dump = await source.dump();
  let content: Pick<BackupManifest, 'bytes' | 'sha256'>;
  try {
    if ((await source.incarnation()) !== incarnation) throw new Error('The topology was recreated during the backup.');
    content = await upload(store, dumpOf(name), dump.content);
  } finally {
    dump.close();
  }
  const identity = { name, topology, namespace, incarnation, sequence, time: now.toISOString(), forArchive };
  const manifest: BackupManifest = { version: 2, ...identity, ...dump.facts, ...content };
  await writeJson(store, manifestOf(name), manifest);
  return manifest;
}

async function upload(store: Store, file: string, content: AsyncIterable<Buffer>) {
  const hash = createHash('sha256');
  let bytes = 0;
  async function* measured() {
    for await (const chunk of content) {
      hash.update(chunk);
      bytes += chunk.length;
      yield chunk;
    }
  }
  await store.write(file, measured());
  const stored = (await store.list()).find(({ name }) => name === file)?.bytes;
  if (stored !== bytes && stored !== -1)
    throw new Error(`Uploaded ${bytes} bytes, but the stored file ${file} has ${stored ?? 0} bytes.`);
  return { bytes, sha256: hash.digest('hex') };
}

export interface BackupJobOptions extends TakeBackupOptions {
  /**
   * The rules that select the backups to keep.
   * @default - nothing is deleted
   */
  readonly retention?: RetentionPolicy;
  readonly log: Logger<BackupEvent>;
}

/**
 * Takes a backup, checks that it is listed in the bucket, and deletes old backups according to the retention policy.
 * @param root the bucket folder for the topology's name, with one subfolder for each data set
 * @returns the Job's final event
 */
export async function runBackup(source: DumpSource, root: Store, options: BackupJobOptions): Promise<BackupEvent> {
  const started = performance.now();
  const taken = await takeBackup(source, root, options);
  const { name, namespace, incarnation, keys, bytes } = taken;
  const { backups, invalid } = await readIncarnation(root, { namespace, id: incarnation });
  if (!backups.some((backup) => backup.name === name)) {
    const reason = invalid.find((line) => line.startsWith(name)) ?? 'it is not listed';
    throw new Error(`The backup ${name} was uploaded, but ${reason}.`);
  }
  const warnings = protectedCollapses(backups)
    .filter(({ after }) => after.name === name)
    .map(
      ({ before }) =>
        `The data collapsed from ${before.keys} keys (${before.bytes} bytes) to ${keys} keys (${bytes} bytes). ` +
        `Retention keeps the backup ${before.name}.`,
    );
  warnings.push(...(await applyRetention(root, taken, options)));
  const seconds = Math.round((performance.now() - started) / 100) / 10;
  const message = [`Took the backup ${name} with ${keys} keys in ${seconds} s.`, ...warnings].join(' ');
  return { event: 'taken', backup: name, incarnation, keys, bytes, seconds, warnings, message };
}

/**
 * Deletes old backups, and returns a warning if that fails. A failed deletion does not fail the backup, because an
 * object lock or the access key's permissions may block deletion on purpose.
 */
async function applyRetention(
  root: Store,
  taken: BackupManifest,
  { retention, log }: BackupJobOptions,
): Promise<string[]> {
  if (!retention) return [];
  try {
    const removed = await prune(root, taken, retention);
    if (removed.length > 0) log({ event: 'retention', message: `Deleted ${removed.join(', ')}.` });
    return [];
  } catch (error) {
    return [`Old backups were not deleted. Allow deletion, or set backup.prune to false. ${(error as Error).message}`];
  }
}
