import { setTimeout as sleep } from 'node:timers/promises';
import type { BackupEvent } from '../../contract/backup.js';
import { HasOwnData } from '../mover/follower.js';
import type { Side } from '../mover/side.js';
import type { Logger } from '../runtime/log.js';
import type { Log } from './archive/moment.js';
import { findBackup, restoreBackup } from './restore.js';
import type { Store } from './store.js';

/**
 * A failover, or the key that a verification writes for a moment, spoils one attempt. What happens so often in a row will not pass:
 * a damaged dump, too little memory, data of the topology's own.
 */
const ATTEMPTS = 5;

export interface RestoreJobOptions {
  readonly log: Logger<BackupEvent>;
  /** Between two attempts, ms. @default 2000 */
  readonly pauseMs?: number;
}

/**
 * Restores a backup as soon as the topology has a master, however long that takes. One that has data is left alone.
 * @throws Error - where the backup is not there, or cannot be restored
 */
export async function restoreWhenReady(
  side: Side,
  store: Store,
  name: string,
  { log, pauseMs = 2000 }: RestoreJobOptions,
): Promise<void> {
  const backup = await findBackup(store, name);
  let said = '';
  for (let attempts = 0; ; await sleep(pauseMs)) {
    try {
      (await side.master()).close();
      attempts++;
      const keys = await restoreBackup(side, store, backup);
      return log({
        event: 'restored',
        backup: backup.name,
        keys,
        message: `restored name=${backup.name} keys=${keys}${describeLog(backup.log)}`,
      });
    } catch (error) {
      const { message } = error as Error;
      // A new master takes no writes until a replica follows it.
      if (message.includes('NOREPLICAS')) attempts = 0;
      if (attempts >= ATTEMPTS && error instanceof HasOwnData)
        return log({ event: 'restore-skipped', message: `nothing to do: ${side.name} has data` });
      if (attempts >= ATTEMPTS) throw new Error(`${backup.name} cannot be restored: ${message}; ${remedyFor(message)}`);
      if (message !== said) log({ event: 'waiting', message: `waiting: ${message}` });
      said = message;
    }
  }
}

function remedyFor(message: string): string {
  const remedy = message.includes('OOM') ? "give the topology more 'memory'" : 'choose another backup or time';
  return `${remedy}, and apply it again: what was restored so far is then replaced`;
}

function describeLog(log: Log | undefined): string {
  if (!log) return '';
  const { until, unheardSince } = log;
  if (unheardSince === undefined) return ` and all that was written until ${until}`;
  return ` and all that was written until ${unheardSince}: from then on, beyond ${until}, nobody listened`;
}
