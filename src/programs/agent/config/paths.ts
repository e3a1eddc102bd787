import { join } from 'node:path';
import type { VolumeFact } from '../decide/orders.js';

const FACT_FILES: Readonly<Record<VolumeFact, string>> = {
  incomplete: 'redis.incomplete',
  outdated: 'redis.outdated',
  'first-start': 'redis.first-start',
  'had-data': 'sentinel/had-data',
};

/** The path of the file on the data volume whose existence means that the flag `fact` is set. */
export function factPath(dataDir: string, fact: VolumeFact): string {
  return join(dataDir, FACT_FILES[fact]);
}

/** The path of the file that records each server's address by ordinal, as used in `sentinel.conf`. */
export function serverAddressesPath(dataDir: string): string {
  return join(dataDir, 'sentinel', 'addresses');
}

/**
 * The path of the server's PID file, which the server writes after parsing its configuration and before loading its
 * data. If the server exits without writing the PID file, the data files were not the cause. If it exits later, the
 * cause may be the data files, a module, or a command in an ACL rule.
 */
export function pidFilePath(runDir: string): string {
  return join(runDir, 'redis.pid');
}
