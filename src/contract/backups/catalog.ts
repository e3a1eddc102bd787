/** Describes one backup. The manifest is uploaded after the dump, so a partial upload is never listed. */
export interface BackupManifest {
  readonly version: 2;
  /** The backup's name: its time and a random suffix, such as `2026-12-22T03-00-00Z-3f9a`. */
  readonly name: string;
  readonly topology: string;
  readonly namespace: string;
  /** The ID of the data set that was backed up. A topology that starts empty gets a new ID. */
  readonly incarnation: string;
  /**
   * A counter that orders the backups of one data set without relying on clocks. Concurrent backups may share a
   * number.
   */
  readonly sequence: number;
  /** The time at which the dump started, in UTC. */
  readonly time: string;
  /**
   * True if the backup was taken as a starting point for point-in-time recovery. Such backups do not count towards
   * `backup.keep`.
   */
  readonly forArchive: boolean;
  /** The engine that wrote the dump, such as `Redis 8.2.10`. */
  readonly engine: string;
  /** The number of keys just before the dump started. */
  readonly keys: number;
  /** True if nothing was written between counting the keys and starting the dump. */
  readonly exactKeys: boolean;
  /** The highest database number in use, plus one. */
  readonly databases: number;
  readonly modules: readonly string[];
  /** The memory that the data needed on the server, in bytes. */
  readonly usedMemory: number;
  /** The size of the dump, in bytes. */
  readonly bytes: number;
  /** The hexadecimal SHA-256 digest of the dump. */
  readonly sha256: string;
  /** The replication ID and offset of the dump, which locate it in the archived replication stream. */
  readonly replicationId: string;
  readonly offset: number;
}

/** The result of a restore test, stored next to the backup. */
export interface RestoreTestResult {
  /** The time at which the test finished, in UTC. */
  readonly time: string;
  /** How long the restore took. */
  readonly seconds: number;
  /** The reason why the backup could not be restored. Undefined if the test passed. */
  readonly problem?: string;
}

/** A backup with a valid manifest. The manifest has been checked against the backup's folder and dump file. */
export interface Backup extends BackupManifest {
  /** The result of the backup's restore test. Undefined if the backup was never tested. */
  readonly tested?: RestoreTestResult;
}

/** A period in which point-in-time recovery can restore any second. Both ends are inclusive, in UTC. */
export interface RecoveryWindow {
  readonly from: string;
  readonly to: string;
}

/** An archived command that deleted one whole database or all databases. */
export interface Flush {
  readonly command: 'FLUSHALL' | 'FLUSHDB';
  /** The second in which the archiver received the command, in UTC. */
  readonly time: string;
}

/**
 * The backups in one folder of the bucket. Each folder belongs to one data set: a topology's data from one empty
 * start until the next.
 */
export interface IncarnationBackups {
  /** The folder's name, `<namespace>_<id>`. */
  readonly folder: string;
  readonly namespace: string;
  readonly id: string;
  /** The installation that writes to this folder (see ownership.ts). Undefined if none has claimed it. */
  readonly origin?: string;
  /** The valid backups, newest first. */
  readonly backups: readonly Backup[];
  /** One line for each backup manifest that was ignored, with the file's name followed by the reason. */
  readonly invalid: readonly string[];
}

/** The backups and recovery windows in one folder of the bucket, as `cdkrs backups` lists them. */
export interface CatalogEntry extends IncarnationBackups {
  readonly windows: readonly RecoveryWindow[];
  /** The archived `FLUSHALL` and `FLUSHDB` commands, oldest first. A restore can stop just before any of them. */
  readonly flushes: readonly Flush[];
}

export const CATALOG_VERSION = 2;

/** Everything in the bucket under one topology name. */
export interface Catalog {
  readonly version: typeof CATALOG_VERSION;
  /** The namespace of the topology that listed the bucket. */
  readonly namespace: string;
  /** The installation that listed the bucket. Undefined outside a cluster. */
  readonly origin?: string;
  readonly incarnations: readonly CatalogEntry[];
}

/** A comparator that sorts the backups of one folder, newest first. */
export function newestFirst(a: BackupManifest, b: BackupManifest): number {
  return b.sequence - a.sequence || b.name.localeCompare(a.name);
}

/** A drop to less than half of the keys or bytes between two consecutive backups. */
export interface Collapse {
  readonly before: Backup;
  readonly after: Backup;
}

/**
 * Returns the sharp drops in backup size (collapses) for which retention must keep the preceding backup, newest first.
 *
 * That backup is kept until a later drop starts from at least as much data. Protecting only the newest drop is not
 * enough: a second flush of the almost empty topology would let retention delete the last large backup.
 */
export function protectedCollapses(backups: readonly Backup[]): Collapse[] {
  const sorted = backups.toSorted(newestFirst);
  const collapses: Collapse[] = [];
  for (const [index, after] of sorted.entries()) {
    const before = sorted[index + 1];
    if (!before || (after.keys >= before.keys / 2 && after.bytes >= before.bytes / 2)) continue;
    const collapse = { before, after };
    if (!collapses.some((later) => releases(later, collapse))) collapses.push(collapse);
  }
  return collapses;
}

/**
 * Whether retention may delete the backup that it kept from before the `earlier` drop in size. True if there was at
 * least as much data before the `later` drop. Exception: false if `earlier` happened between consecutive backups but
 * `later` spans missing backups, because `later` may then be only a slow decline.
 */
function releases(later: Collapse, earlier: Collapse): boolean {
  const isSudden = ({ before, after }: Collapse) => after.sequence - before.sequence <= 1;
  const isAsLarge = later.before.keys >= earlier.before.keys && later.before.bytes >= earlier.before.bytes;
  return isAsLarge && (isSudden(later) || !isSudden(earlier));
}
