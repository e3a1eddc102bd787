import { Untranslatable } from '../../replication/engine.js';
import { MalformedData } from '../../replication/rdb/malformed.js';
import { BadCopy } from '../../replication/verify-copy.js';

/** The backup cannot be restored into this target, however often that is tried. */
export class BadBackup extends Error {}

/** Distinguishes problems of the backup from problems of the network, the bucket or a pod, which are returned as they are. */
export function classify(error: Error, file: string): Error {
  if (error instanceof Untranslatable || error instanceof BadCopy) return new BadBackup(error.message);
  const isDamaged = error instanceof MalformedData || (error as NodeJS.ErrnoException).code?.startsWith('Z_');
  return isDamaged ? new BadBackup(`${file} is invalid: ${error.message}. Choose another backup or time.`) : error;
}
