import type { Manifest } from '../../../contract/backup.js';
import { backupsIn, dumpOf, manifestOf } from '../manifest.js';
import { type Store, textOf } from '../store.js';
import { dayOf, PARTS_PATTERN, type Part, partNamed } from './parts.js';

/** A dump, and where it is. */
export interface StoredBackup extends Manifest {
  readonly name: string;
  readonly store: Store;
}

/** What is carried off continuously has a folder of its own beside the backups, and a folder for each day in it. */
export const archiveIn = (store: Store): Store => store.within('archive');

const DAY = /^\d{4}-\d\d-\d\d$/;

async function daysIn(archive: Store): Promise<string[]> {
  return (await archive.folders()).filter((name) => DAY.test(name)).sort();
}

/** @param since the first day that matters. @default - all */
export async function partsIn(archive: Store, since = ''): Promise<Part[]> {
  const parts: Part[] = [];
  for (const day of await daysIn(archive)) {
    if (day < since) continue;
    for (const { name } of await archive.within(day).list()) {
      const part = partNamed(name);
      if (part && dayOf(part) === day) parts.push(part);
    }
  }
  return parts;
}

/** Those that are complete, the newest first. */
export async function backupsOf(store: Store): Promise<StoredBackup[]> {
  const found: StoredBackup[] = [];
  for (const { name, isComplete } of backupsIn(await store.list())) {
    if (!isComplete) continue;
    found.push({ ...(JSON.parse(await textOf(await store.read(manifestOf(name)))) as Manifest), name, store });
  }
  return found;
}

/** All dumps from which parts can be played on, the newest first. */
export async function basesIn(store: Store): Promise<StoredBackup[]> {
  const all = [...(await backupsOf(store)), ...(await backupsOf(archiveIn(store)))];
  return all.sort((one, other) => other.name.localeCompare(one.name));
}

/** Removes the days before that of the oldest backup that is kept: nothing could be played from there on. @returns them */
export async function pruneArchive(store: Store): Promise<string[]> {
  const oldest = backupsIn(await store.list())
    .findLast(({ isComplete }) => isComplete)
    ?.name.slice(0, 10);
  if (oldest === undefined) return [];
  const archive = archiveIn(store);
  const days = (await daysIn(archive)).filter((day) => day < oldest);
  for (const day of days) await archive.within(day).clear(PARTS_PATTERN);
  const old = backupsIn(await archive.list()).filter(({ name }) => name.slice(0, 10) < oldest);
  for (const { name, isComplete } of old) {
    if (isComplete) await archive.remove(manifestOf(name));
    await archive.remove(dumpOf(name));
  }
  return days;
}
