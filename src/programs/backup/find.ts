import {
  type Backup,
  type BackupManifest,
  CATALOG_VERSION,
  type Catalog,
  type IncarnationBackups,
} from '../../contract/backups/catalog.js';
import {
  checkIsLatest,
  chooseBackup,
  chooseIncarnation,
  type RestoreSelector,
} from '../../contract/backups/selection.js';
import {
  archiveIn,
  flushesOf,
  listArchive,
  missingIn,
  nameOf,
  planBeforeFlush,
  planFor,
  planLatest,
  type Segment,
  segmentsIn,
  timeText,
  windowsOf,
} from './archive/segments.js';
import { dumpOf, readIncarnations, type Store } from './store.js';

/** The part of the archive to replay after a dump. */
export interface ArchiveRange {
  readonly archive: Store;
  readonly parts: readonly Segment[];
  /** The dump's replication offset. Commands up to this offset are skipped. */
  readonly after: number;
  /**
   * The time up to which writes are replayed, inclusive, in seconds since 1970. Infinity replays the segments to their
   * end.
   */
  readonly until: number;
}

/** The files to restore: a dump, and optionally the archived writes that follow it. */
export interface Restorable {
  /** The name of the backup, or the file name of an RDB file that this program did not create. */
  readonly name: string;
  readonly store: Store;
  readonly file: string;
  /** The backup's manifest. Undefined for an RDB file that this program did not create. */
  readonly manifest?: BackupManifest;
  readonly log?: ArchiveRange;
  /** A description of the backup and of the point in time that is restored, for logs. */
  readonly description: string;
}

export interface FindOptions {
  /** The namespace of the topology that is being restored. */
  readonly namespace: string;
  /** The folder to which the restored topology writes its own backups. Undefined if this pod has no access to it. */
  readonly ownRoot?: Store;
}

/**
 * Finds the dump and the archived writes in the bucket that `selector` asks for.
 * @param root the bucket folder for the topology's name, with one subfolder for each data set
 * @throws Error that lists the alternatives, if nothing matches or the choice is ambiguous
 */
export async function findBackup(root: Store, selector: RestoreSelector, options: FindOptions): Promise<Restorable> {
  const { backup } = selector;
  if (backup?.endsWith('.rdb')) {
    await refuseStaleRestore(selector, options);
    return { name: backup, store: root, file: backup, description: `the dump ${backup}` };
  }
  const incarnation = chooseIncarnation(await readIncarnations(root), selector, options);
  const restorable = await findInIncarnation(root, incarnation, selector);
  await refuseStaleRestore(selector, options, restorable.manifest);
  return restorable;
}

/** Finds the dump and the archived writes that `selector` asks for, in a single backup folder. */
export async function findInIncarnation(root: Store, incarnation: IncarnationBackups, selector: RestoreSelector) {
  const store = root.within(incarnation.folder);
  const archive = archiveIn(store);
  const { segments, empty } = selector.backup === undefined ? await listArchive(archive) : { segments: [], empty: [] };
  const { base, parts: replayed, until, point } = planOf(incarnation, segments, empty, selector);
  return {
    name: base.name,
    store,
    file: dumpOf(base.name),
    manifest: base,
    log: replayed.length === 0 ? undefined : { archive, parts: replayed, after: base.offset, until },
    description: `backup ${base.name} of ${incarnation.folder}${point && ` and the archive ${point}`}`,
  } satisfies Restorable;
}

function planOf(
  incarnation: IncarnationBackups,
  parts: readonly Segment[],
  empty: readonly Segment[],
  selector: RestoreSelector,
) {
  const { backups } = incarnation;
  const { time, beforeFlush } = selector;
  const until = Number.POSITIVE_INFINITY;
  if (beforeFlush !== undefined) {
    const plan = planBeforeFlush(Date.parse(beforeFlush) / 1000, parts, backups);
    if (plan) return { ...plan, until, point: `until just before the flush at ${beforeFlush}` };
    const flushes = flushesOf(parts, backups).map((flush) => flush.time);
    throw new Error(
      `The archive has no flush at ${beforeFlush}. Flushes that can be undone: ${flushes.join(', ') || 'none'}.`,
    );
  }
  if (time !== undefined) {
    const second = Date.parse(time) / 1000;
    const plan = planFor(second, parts, backups);
    if (!plan) throw notCovered(time, parts, backups);
    const [before, last] = plan.parts.slice(-2) as [Segment, Segment];
    // Writes that were made while the archiver was down are stamped with the time at which it later received them.
    const point =
      last.begin > second ? `until ${timeText(before.end)}, when an archiver outage began` : `until ${time}`;
    return { ...plan, until: second, point };
  }
  const plan = planLatest(chooseBackup(incarnation, selector.backup), parts, backups);
  const last = plan.parts.at(-1);
  const restoredUntil = last?.end ?? Date.parse(plan.base.time) / 1000;
  // As with backups, a file that is dated in the future is ignored.
  const emptied = empty.filter(({ begin, end }) => end > restoredUntil && begin <= Date.now() / 1000);
  const [missing] = [
    ...missingIn(parts, restoredUntil),
    ...emptied.map((one) => `the segment ${nameOf(one)} is empty`),
  ];
  if (missing) throw new Error(`The latest writes cannot be restored: ${missing}. Choose a time or a backup.`);
  if (selector.backup === undefined) checkIsLatest(incarnation, last ? timeText(last.end) : plan.base.time);
  return { ...plan, until, point: last ? `until ${timeText(last.end)}` : '' };
}

function notCovered(time: string, parts: readonly Segment[], backups: readonly Backup[]): Error {
  const windows = windowsOf(parts, backups).map(({ from, to }) => `${from} to ${to}`);
  const facts = [`Recovery windows: ${windows.join(', ') || 'none'}`, ...missingIn(parts)];
  return new Error(`${time} is not in a recovery window. ${facts.join('; ')}.`);
}

/**
 * Throws if the topology has a newer backup than the one that is about to be restored. Otherwise, a `restore` setting
 * that was left in the topology file would bring back old data after the next disaster.
 */
async function refuseStaleRestore(
  selector: RestoreSelector,
  options: FindOptions,
  base?: BackupManifest,
): Promise<void> {
  if (selector.ignoreNewerBackups || !options.ownRoot) return;
  for (const { id, namespace, folder, backups } of await readIncarnations(options.ownRoot)) {
    if (namespace !== options.namespace || id === base?.incarnation) continue;
    const newer = backups.find(({ time, keys }) => keys > 0 && time > (base?.time ?? ''));
    if (!newer) continue;
    throw new Error(
      `This topology has a newer backup than the one that 'restore' selects: ${newer.name} of ${folder}. ` +
        'Restore it with the restore command, or set restore.ignoreNewerBackups.',
    );
  }
}

/** Lists the backups, recovery windows and archived flush commands in all subfolders of `root`. */
export async function readCatalog(root: Store, namespace: string): Promise<Catalog> {
  const incarnations = [];
  for (const incarnation of await readIncarnations(root)) {
    const parts = await segmentsIn(archiveIn(root.within(incarnation.folder)));
    const { backups } = incarnation;
    incarnations.push({ ...incarnation, windows: windowsOf(parts, backups), flushes: flushesOf(parts, backups) });
  }
  return { version: CATALOG_VERSION, namespace, incarnations };
}
