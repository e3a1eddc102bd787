import type { Backup, Catalog, CatalogEntry } from '../../contract/backups/catalog.js';
import { runningFolderId } from '../../contract/backups/ownership.js';
import {
  checkIsLatest,
  chooseBackup,
  chooseIncarnation,
  type RestoreSelector,
} from '../../contract/backups/selection.js';
import type { DataSummary } from '../../contract/replacement.js';

/**
 * An exact restore point: a backup or a time, and the backup folder to read it from. Each data set has its own folder,
 * so naming the folder ensures that every Job and every rerun of the command restores the same data.
 */
export interface PinnedSelector {
  readonly selector: RestoreSelector;
  readonly description: string;
  /** The restored data. Its number of keys is known in advance only if no archived writes follow the dump. */
  readonly data: DataSummary;
}

type PinnedPoint = Omit<PinnedSelector, 'data'> & Omit<DataSummary, 'name'>;

/**
 * Checks the user's choice of a backup or time against the list of backups, and resolves it to an exact restore point.
 * @param dataSet the ID of the data set that is running, or that was running when the restore started
 * @throws Error if the choice is not available. The message lists the alternatives.
 */
export function pinSelector(catalog: Catalog, wanted: RestoreSelector, dataSet?: string): PinnedSelector {
  if (wanted.backup?.endsWith('.rdb')) {
    const name = `the dump ${wanted.backup}`;
    return { selector: { backup: wanted.backup }, description: name, data: { name } };
  }
  const running = runningFolderId(catalog, dataSet);
  const entry = chooseIncarnation(catalog.incarnations, wanted, { namespace: catalog.namespace, running });
  const { selector, description, ...data } = pinPoint(entry, wanted, entry.id === running);
  return {
    selector: { incarnation: entry.folder, ...selector },
    description: `data set ${entry.id} of the namespace ${entry.namespace}, ${description}`,
    data: { name: `the backup of data set ${entry.id}`, ...data },
  };
}

function pinPoint(
  entry: CatalogEntry,
  { backup, time, beforeFlush }: RestoreSelector,
  isRunning: boolean,
): PinnedPoint {
  const { windows, flushes } = entry;
  if (beforeFlush !== undefined) {
    const flush = flushes.find((one) => one.time === beforeFlush);
    const description = `just before the ${flush?.command} at ${beforeFlush}`;
    if (flush) return { selector: { beforeFlush }, description, lastWrite: beforeFlush };
    const times = flushes.slice(-10).map((one) => one.time);
    const hint = times.length > 0 ? `Its flushes: ${times.join(', ')}.` : 'Choose a backup with --backup.';
    throw new Error(`The archive of ${entry.folder} has no flush at ${beforeFlush}. ${hint}`);
  }
  if (time !== undefined) {
    if (windows.some(({ from, to }) => from <= time && time <= to)) {
      return { selector: { time }, description: `as it was at the end of ${time}`, lastWrite: time };
    }
    const known = windows.map(({ from, to }) => `${from} to ${to}`).join(', ') || "none, which needs 'continuous'";
    throw new Error(`${time} is not in a recovery window of ${entry.folder}. Its windows: ${known}.`);
  }
  if (backup === undefined) return pinLatest(entry, isRunning);
  const chosen = chooseBackup(entry, backup);
  return pinBackup(chosen);
}

function pinLatest(entry: CatalogEntry, isRunning: boolean): PinnedPoint {
  const chosen = chooseBackup(entry);
  const end = entry.windows.at(-1)?.to;
  if (end === undefined || Date.parse(end) < Date.parse(chosen.time)) {
    checkIsLatest(entry, chosen.time);
    // If the data set no longer runs, return an empty selector, which restores the last backup and any writes archived
    // after it. Such writes can exist even if they are too few to form a recovery window.
    return isRunning ? pinBackup(chosen) : { selector: {}, description: dumpText(chosen), lastWrite: chosen.time };
  }
  checkIsLatest(entry, end);
  // Pin a running data set to a fixed time. Its latest state keeps changing, so the test restore and the real restore
  // would otherwise load different data.
  const description = `${dumpText(chosen)} and the archive until ${end}`;
  return { selector: isRunning ? { time: end } : {}, description, lastWrite: end };
}

function pinBackup(backup: Backup): PinnedPoint {
  return {
    selector: { backup: backup.name },
    description: dumpText(backup),
    keys: backup.keys,
    lastWrite: backup.time,
  };
}

function dumpText({ name, keys }: Backup): string {
  return `the backup ${name} with ${keys} keys`;
}
