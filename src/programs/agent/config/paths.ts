import { join } from 'node:path';
import type { VolumeFact } from '../decide/orders.js';

const FACT_FILES: Readonly<Record<VolumeFact, string>> = {
  incomplete: 'redis.incomplete',
  outdated: 'redis.outdated',
  'first-start': 'redis.first-start',
  'had-data': 'sentinel/had-data',
};

/** The path of the marker file that records a fact about the volume. */
export function factPath(dataDir: string, fact: VolumeFact): string {
  return join(dataDir, FACT_FILES[fact]);
}

/** The path of the file that records each server's address by ordinal, as used in `sentinel.conf`. */
export function serverAddressesPath(dataDir: string): string {
  return join(dataDir, 'sentinel', 'addresses');
}

/**
 * The path of the server's PID file, which the server writes after parsing its configuration and before loading its
 * data. If the server exited without writing it, the data files were not the cause. The reverse does not hold, because
 * modules and the commands in ACL rules are also checked after that point.
 */
export function pidFilePath(runDir: string): string {
  return join(runDir, 'redis.pid');
}
