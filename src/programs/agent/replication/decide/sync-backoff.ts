import { event } from '../../state/events.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { freshInfo, runningInfo } from '../../state/views.js';

/** Replicas can share one fork, so a healthy replica's full sync may fail a few times because of another replica. */
const TOLERATED_FAILURES = 3;
/** How long a replica without room may try to sync. The server makes one attempt in each second. */
const ATTEMPT_MS = 1200;
const FIRST_DELAY_MS = 4000;
const MAX_DELAY_MS = 60_000;

export interface SyncBackoffMemory {
  /** The term and the state of the volume to which the other fields apply. A change of either ends the back-off. */
  readonly epoch?: number;
  readonly lacksRoom?: boolean;
  readonly wasSyncing?: boolean;
  readonly failures?: number;
  /** The time since which the replica has been free to sync. */
  readonly tryingSince?: number;
  /** The master's number of full syncs in its first reply after `tryingSince`. */
  readonly syncsBefore?: number;
  /** The length of the last delay, in milliseconds. */
  readonly delayMs?: number;
  /** Set while the replica must not log in to its master. */
  readonly heldUntil?: number;
}

const NO_BACKOFF = idle<SyncBackoffMemory>({}, 'no sync is failing');

/**
 * Delays a replica whose full syncs fail. By itself, the server retries every second, and each attempt forks the master.
 * A delay does not interrupt a full sync that has begun.
 *
 * | Condition | Action |
 * |---|---|
 * | The volume is full or has failed, or the last AOF rewrite failed, and an attempt to sync has not succeeded | Wait 4 s, doubling up to 60 s |
 * | More than three full syncs in a row have broken off | The same |
 * | The master has begun several more full syncs than it has replicas, and this replica is still not in sync | The same |
 * | The volume has room again, or there is a new master | Sync at once |
 */
export function decideSyncBackoff(
  observed: ObservedState,
  before: SyncBackoffMemory,
  own: AgentReport | undefined,
): Step<SyncBackoffMemory> {
  const { now, plan } = observed;
  const info = runningInfo(observed);
  if (!own || !info) return idle(before, 'no server');
  if (info.role === 'master' || info.linkUp || own.isLeading) return NO_BACKOFF;
  const { epoch } = own.ballot;
  const lacksRoom = Boolean(own.disk?.isFull || own.disk?.hasFailed || info.hasRewriteFailed);
  const memory = before.epoch === epoch && before.lacksRoom === lacksRoom ? before : { epoch, lacksRoom };
  if (now < (memory.heldUntil ?? now)) return idle(memory, 'waiting before the next full sync');
  if (info.master === plan.me) return idle({ ...memory, heldUntil: undefined }, 'the server has no master');
  const { tryingSince = now, wasSyncing = false } = memory;
  const hasBrokenOff = wasSyncing && !info.syncing;
  const failures = (memory.failures ?? 0) + Number(hasBrokenOff);
  // A small full sync fails between two polls, so a lack of room counts as evidence too.
  const hasFailed = lacksRoom
    ? !info.syncing && (hasBrokenOff || now - tryingSince >= ATTEMPT_MS)
    : hasBrokenOff && failures > TOLERATED_FAILURES;
  // The server can also begin its next attempt between two polls. Only the master's counter shows such attempts.
  const syncs = freshInfo(observed.servers.get(info.master), tryingSince)?.fullSyncs;
  const { syncsBefore = syncs } = memory;
  const attempts = (syncs ?? 0) - (syncsBefore ?? 0);
  if (!hasFailed && attempts <= (memory.delayMs ? 1 : plan.servers.length + 1)) {
    const next = { ...memory, tryingSince, failures, syncsBefore, wasSyncing: info.syncing, heldUntil: undefined };
    return idle(next, 'trying to sync', now - tryingSince >= ATTEMPT_MS ? { servers: 1000 } : undefined);
  }
  return delayNextSync(observed, { ...memory, failures });
}

function delayNextSync({ now, plan }: ObservedState, memory: SyncBackoffMemory): Step<SyncBackoffMemory> {
  const { epoch, lacksRoom, failures } = memory;
  const delayMs = Math.min(MAX_DELAY_MS, memory.delayMs ? 2 * memory.delayMs : FIRST_DELAY_MS);
  // The delays differ, so that the next attempts of two replicas do not share a fork.
  const heldUntil = now + delayMs + plan.ordinal * ATTEMPT_MS;
  return {
    ...idle({ epoch, lacksRoom, failures, delayMs, heldUntil }, 'a full sync has failed'),
    log: [
      event('full-sync-delayed', { seconds: delayMs / 1000, reason: lacksRoom ? 'volume-unusable' : 'syncs-fail' }),
    ],
  };
}
