import type { Frame } from '../../replication/framer.js';
import type { KeyRef } from './keys.js';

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
