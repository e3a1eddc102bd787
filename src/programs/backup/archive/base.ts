import { setTimeout as sleep } from 'node:timers/promises';
import type { BackupEvent } from '../../../contract/backup.js';
import type { Side } from '../../mover/side.js';
import type { Logger } from '../../runtime/log.js';
import { backupsIn } from '../manifest.js';
import type { Store } from '../store.js';
import { takeBackup } from '../take.js';
import { archiveIn, basesIn, partsIn } from './contents.js';
import { isOfUse } from './coverage.js';
import { type Part, secondOf } from './parts.js';

/** A replica in step may be that much behind another one: a dump must not be older than the first part, ms. */
const FIRST_LOOK_MS = 2500;
const LOOK_MS = 5000;
/** Where one gap follows the other, a replica does not fork for each of them, s. */
const AGAIN_SECONDS = 600;

export interface BaseProps {
  readonly topology: string;
  readonly side: Side;
  readonly store: Store;
  /** Puts into the store what was heard until now. @returns the last part of it, where there is one since parts began again */
  flush(): Promise<Part | undefined>;
  /** Whether it still matters. */
  isWanted(): boolean;
  readonly log: Logger<BackupEvent>;
}

/**
 * Parts that begin again are of no use before there is a dump: one of the schedule, or one that is taken for them.
 * @returns once there is one, or it is not wanted any more
 */
export async function provideBase({ topology, side, store, flush, isWanted, log }: BaseProps): Promise<void> {
  const archive = archiveIn(store);
  const begun = new Date().toISOString().slice(0, 10);
  let pause = FIRST_LOOK_MS;
  for (;;) {
    await sleep(pause);
    pause = LOOK_MS;
    if (!isWanted()) return;
    try {
      const part = await flush();
      if (part && isOfUse(part, await partsIn(archive, begun), await basesIn(store))) return;
      const [last] = backupsIn(await archive.list());
      if (last && Date.now() / 1000 - secondOf(last.name) < AGAIN_SECONDS) continue;
      const { keys } = await takeBackup(topology, side, archive);
      log({ event: 'progress', message: `took a dump of ${keys} keys, after which parts can be played` });
      pause = 0;
    } catch (error) {
      log({ event: 'waiting', message: `no dump yet: ${(error as Error).message}` });
    }
  }
}
