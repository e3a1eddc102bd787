/** Describes one backup. It is uploaded after the dump, so a partial upload is never listed. */
export interface BackupManifest {
  readonly version: 2;
  /** The backup's name: its time and a random suffix, such as `2026-12-22T03-00-00Z-3f9a`. */
  readonly name: string;
  readonly topology: string;
  readonly namespace: string;
  /** The ID of the incarnation that owns the backup. */
  readonly incarnation: string;
  /** Orders the backups of an incarnation without relying on a clock. Concurrent backups may share a number. */
  readonly sequence: number;
  /** When the dump started, in UTC. */
  readonly time: string;
  /** True if the archiver took the backup to start a recovery window. Such backups do not count towards `keep`. */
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
  /** The size of the dump. */
  readonly bytes: number;
  /** The hexadecimal SHA-256 digest of the dump. */
  readonly sha256: string;
  /** The replication ID and offset of the dump, which locate it in the archive. */
  readonly replicationId: string;
  readonly offset: number;
}

/** The result of a restore test, stored next to the backup. */
export interface RestoreTestResult {
  /** When the test finished, in UTC. */
  readonly time: string;
  /** How long the restore took. */
  readonly seconds: number;
  /** Why the backup could not be restored. Undefined if the test passed. */
  readonly problem?: string;
}

/** A backup whose manifest is valid and matches its folder and its dump. */
export interface Backup extends BackupManifest {
  /** Undefined if the backup was never tested. */
  readonly tested?: RestoreTestResult;
}

/** A period in which every second can be restored. Both ends are inclusive, in UTC. */
export interface RecoveryWindow {
  readonly from: string;
  readonly to: string;
}

/** A command in the archive that deleted a whole database or all of them. */
export interface Flush {
  readonly command: 'FLUSHALL' | 'FLUSHDB';
  /** The second in which the archiver received the command, in UTC. */
  readonly time: string;
}

/** The backups in one incarnation's folder. */
export interface IncarnationBackups {
  /** The folder's name, `<namespace>_<id>`. */
  readonly folder: string;
  readonly namespace: string;
  readonly id: string;
  /** The newest backup comes first. */
  readonly backups: readonly Backup[];
  /** Manifests that were ignored. Each line starts with the file's name, and gives the reason. */
  readonly invalid: readonly string[];
}

/** An incarnation's backups and archive, as `backups` lists them. */
export interface CatalogEntry extends IncarnationBackups {
  readonly windows: readonly RecoveryWindow[];
  /** The flushes just before which a restore can stop, oldest first. */
  readonly flushes: readonly Flush[];
}

export const CATALOG_VERSION = 2;

/** Everything in the bucket under one topology name. */
export interface Catalog {
  readonly version: typeof CATALOG_VERSION;
  /** The namespace from which the bucket was listed. */
  readonly namespace: string;
  readonly incarnations: readonly CatalogEntry[];
}

/** Sorts the backups of one incarnation, newest first. */
export function newestFirst(a: BackupManifest, b: BackupManifest): number {
  return b.sequence - a.sequence || b.name.localeCompare(a.name);
}

/** A drop to less than half of the keys or bytes between two consecutive backups. */
export interface Collapse {
  readonly before: Backup;
  readonly after: Backup;
}

/**
 * Returns the collapses that retention protects, newest first. An older collapse is only released by a later one that
 * started from at least as much data. Otherwise a second flush of an almost empty topology would release the full backup.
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

/** A slow decline looks like a collapse once the backups in between are deleted. It must not release a sudden one. */
function releases(later: Collapse, earlier: Collapse): boolean {
  const isSudden = ({ before, after }: Collapse) => after.sequence - before.sequence <= 1;
  const isAsLarge = later.before.keys >= earlier.before.keys && later.before.bytes >= earlier.before.bytes;
  return isAsLarge && (isSudden(later) || !isSudden(earlier));
}
