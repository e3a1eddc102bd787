import type { BackupEvent } from '../../contract/backup.js';
import type { RestoreTestResult } from '../../contract/backups/catalog.js';
import { findInIncarnation, type Restorable } from './find.js';
import { BadBackup } from './restore/bad-backup.js';
import { type FolderOwner, readIncarnation, type Store, testOf, writeJson } from './store.js';

/** Restores a backup into a disposable server. @throws BadBackup if the backup is at fault */
export type TestLoader = (backup: Restorable) => Promise<{ readonly keys: number }>;

/**
 * Tests a restore of a topology's newest backup and of all writes that were archived after it. Stores the result next
 * to the backup.
 * @param root the bucket folder for the topology's name, with one subfolder for each data set
 * @throws Error if the test failed. If the backup is not to blame, as in a bucket outage, no result is stored.
 */
export async function testLatest(root: Store, owner: FolderOwner, load: TestLoader): Promise<BackupEvent> {
  const backup = await findInIncarnation(root, await readIncarnation(root, owner), {});
  const started = performance.now();
  const record = (problem?: string) => {
    const result: RestoreTestResult = { time: new Date().toISOString(), seconds: secondsSince(started), problem };
    return writeJson(backup.store, testOf(backup.name), result);
  };
  const event = await testRestore(backup, load).catch(async (error: Error) => {
    if (error instanceof BadBackup) await record(error.message);
    throw error;
  });
  await record();
  return event;
}

/**
 * Tests a backup by restoring it into a disposable server. The result is not stored in the bucket, because the backup
 * may belong to another topology.
 */
export async function testRestore(backup: Restorable, load: TestLoader): Promise<BackupEvent> {
  const started = performance.now();
  const { keys } = await load(backup);
  const seconds = secondsSince(started);
  const message = `The test restored ${keys} keys in ${seconds} s, from ${backup.description}.`;
  return { event: 'tested', backup: backup.name, keys, seconds, message };
}

function secondsSince(started: number): number {
  return Math.round((performance.now() - started) / 100) / 10;
}
