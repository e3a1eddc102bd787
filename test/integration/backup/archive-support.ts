import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import type { BackupEvent } from '../../../src/contract/backup.js';
import { Archiver, type ArchiverOptions } from '../../../src/programs/backup/archive/archive.js';
import type { Store } from '../../../src/programs/backup/store.js';
import type { BackupSource } from '../../../src/programs/backup/take.js';
import type { PlainServer } from '../mover/support/plain-server.js';
import { server } from './servers.js';
import { INCARNATION, OWNER, sourceOf } from './source.js';

export async function until(isSo: () => Promise<boolean> | boolean): Promise<void> {
  const end = performance.now() + 45_000;
  while (!(await isSo())) {
    if (performance.now() > end) throw new Error(`timed out waiting for ${isSo}`);
    await sleep(50);
  }
}

/** Starts a master and its replicas, and waits until they are in sync. */
export async function servers(replicas: number): Promise<PlainServer[]> {
  const all = await Promise.all(Array.from({ length: replicas + 1 }, () => server()));
  const [master, ...others] = all as [PlainServer, ...PlainServer[]];
  for (const one of others) await one.ask('REPLICAOF', '127.0.0.1', `${master.port}`);
  await until(async () => String(await master.ask('INFO', 'replication')).split('state=online').length > replicas);
  return all;
}

/** Waits until the archiver, which follows `replica`, has acknowledged the master's writes so far. */
export async function untilRecorded(master: PlainServer, replica: PlainServer): Promise<void> {
  const offsetIn = async (one: PlainServer, field: RegExp) =>
    Number(field.exec(String(await one.ask('INFO', 'replication')))?.[1]);
  const written = await offsetIn(master, /master_repl_offset:(\d+)/);
  await until(async () => (await offsetIn(replica, /slave0:.*offset=(\d+)/)) >= written);
}

/** A topology whose master can change, and whose archive is recorded from one replica. */
export function replicated(master: () => PlainServer, replica: PlainServer): BackupSource {
  return { ...sourceOf(replica), master: async () => master().endpoint };
}

/** Starts an archiver, and waits until it has a recovery window. */
export async function startArchive(source: BackupSource, root: Store, options: Partial<ArchiverOptions> = {}) {
  const events: BackupEvent[] = [];
  const log = (event: BackupEvent) => void events.push(event);
  const archive = new Archiver({ ...OWNER, incarnation: INCARNATION, source, root, log, ...options });
  onTestFinished(() => void archive.stop());
  const ended = archive.run();
  await until(() => archive.status.problem === undefined);
  return { archive, events, ended };
}

/**
 * Stops an archiver whose recovery window must include all past seconds. A window ends before the second in which its
 * last segment was closed, and an empty segment is never uploaded, so this needs one more write.
 */
export async function stopAfterWrite(archive: Archiver, write: () => Promise<unknown>): Promise<void> {
  await write();
  await pastSecond();
  await archive.stop();
}

/** Waits for the current second to end, and returns it. */
export async function pastSecond(): Promise<string> {
  // The archiver must receive the last write within the returned second.
  await sleep(200);
  const now = Date.now();
  await sleep(1050 - (now % 1000));
  return new Date(now).toISOString().replace(/\.\d+Z$/, 'Z');
}
