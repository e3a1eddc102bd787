import type { BackupEvent } from '../../../contract/backup.js';
import type { Logger } from '../../runtime/log.js';
import type { BackupSource } from '../source.js';
import type { Store } from '../store.js';

export interface ArchiverOptions {
  readonly topology: string;
  readonly namespace: string;
  readonly incarnation: string;
  readonly source: BackupSource;
  /** The bucket folder named after the topology. It has one subfolder for each namespace and data set ID. */
  readonly root: Store;
  readonly log: Logger<BackupEvent>;
  /**
   * How many bytes of compressed writes to keep in memory while the bucket is unavailable.
   * @default - 64 MiB
   */
  readonly maxQueuedBytes?: number;
}
