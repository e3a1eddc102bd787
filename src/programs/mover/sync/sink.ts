import type { Frame } from '../../replication/framer.js';
import type { Checkpoint } from '../decide/sync-plan.js';
import type { KeyRef } from './key-finder.js';
import type { KeyCopy } from './key-reader.js';

/** A command of the replication stream that changes data. */
export interface StreamWrite {
  readonly frame: Frame;
  readonly database: number;
  readonly keys: readonly KeyRef[];
}

export interface TranslatedWrite extends StreamWrite {
  /** The write, translated into RESP commands that the receiving server's engine supports. */
  readonly bytes: Buffer;
}

/** Applies commands to the side that holds the copy. */
export interface Sink {
  /**
   * Applies the writes and saves the checkpoint (the position from which copying resumes) in one atomic step. Returns
   * the writes that may have had a different effect on the copy than on the original.
   */
  apply(writes: readonly TranslatedWrite[], checkpoint: Checkpoint): Promise<ReadonlySet<StreamWrite>>;
  /** Replaces a key in the copy. Returns the server's error if it refuses the value. */
  replace(copy: KeyCopy): Promise<string | undefined>;
}
