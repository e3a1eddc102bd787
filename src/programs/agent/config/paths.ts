import { join } from 'node:path';
import type { VolumeFact } from '../state/orders.js';

const FACT_FILES: Readonly<Record<VolumeFact, string>> = {
  incomplete: 'redis.incomplete',
  outdated: 'redis.outdated',
  skipped: 'redis.skipped',
  'had-data': 'sentinel/had-data',
};

/** Returns the path of the file on the data volume that stores the flag `fact`. The flag is set if the file exists. */
export function factPath(dataDir: string, fact: VolumeFact): string {
  return join(dataDir, FACT_FILES[fact]);
}

/** The path of the file that records that the AOF has lost its end. The file contains the `Repair`. */
export function repairPath(dataDir: string): string {
  return join(dataDir, 'redis.repaired');
}

/** The path of a flag file. If the file exists, `dump.rdb` is newer than any AOF on the volume. */
export function snapshotFlagPath(dataDir: string): string {
  return join(dataDir, 'redis.snapshots');
}

/** The path of the file that records whether the last stop has saved a snapshot (see storage/restart-note.ts). */
export function restartNotePath(dataDir: string): string {
  return join(dataDir, 'redis.restart');
}

/** The path of the file that records each server's address by ordinal, as used in `sentinel.conf`. */
export function serverAddressesPath(dataDir: string): string {
  return join(dataDir, 'sentinel', 'addresses');
}

/**
 * The path of the server's PID file, which also shows how far a failed start got.
 *
 * The server writes the file after it parses its configuration, and before it loads its data. If the file is missing,
 * the data files did not cause the failure. If it exists, the cause may be the data files, a module or an ACL rule.
 */
export function pidFilePath(runDir: string): string {
  return join(runDir, 'redis.pid');
}
