import { Untranslatable } from '../../replication/engine.js';
import { MalformedData } from '../../replication/rdb/format.js';
import { InvalidCopy } from '../../replication/receiving-topology.js';

/** Thrown if the backup cannot be restored into this target. Retrying does not help. */
export class BadBackup extends Error {}

/**
 * Converts an error to `BadBackup` if the backup's content caused it. Errors of the network, the bucket or a pod are
 * returned unchanged.
 */
export function classify(error: Error, file: string): Error {
  if (error instanceof Untranslatable || error instanceof InvalidCopy) return new BadBackup(error.message);
  const isDamaged = error instanceof MalformedData || (error as NodeJS.ErrnoException).code?.startsWith('Z_');
  return isDamaged ? new BadBackup(`${file} is invalid: ${error.message}. Choose another backup or time.`) : error;
}
