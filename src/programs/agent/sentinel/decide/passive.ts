// Starting the Sentinels takes about half of a promotion, so they start when a cutover is prepared, before writes are
// paused. They then monitor the head, which is a replica. A Sentinel considers such a master down, and in `async` and
// `cache` it would promote another server. Its down-after therefore never expires until the head has been promoted.
import type { MasterView, ObservedState, PodConfig } from '../../state/observed-state.js';
import { freshView, majority, REPLY_MAX_AGE_MS, reportedMaster } from '../../state/views.js';

/** The `down-after-milliseconds` of a passive Sentinel: 23 days. Sentinel reads it as a 32-bit integer. */
export const PASSIVE_DOWN_AFTER_MS = 2_000_000_000;

/** Whether a cutover to this read-only topology has begun, and has been neither committed nor undone. */
export function isCutoverPending({ incarnation }: ObservedState): boolean {
  return incarnation?.record?.phase === 'receiving' && incarnation.record.writer?.isPending === true;
}

/** Whether the local Sentinel may keep running although the topology is read-only. */
export function mayRunWhileReadOnly(observed: ObservedState): boolean {
  const { incarnation, plan, sentinel, sentinels } = observed;
  if (!isCutoverPending(observed) && incarnation?.record?.phase !== 'promoting') return false;
  // A Sentinel can be left from the time when the topology was writable.
  const view = freshView(sentinels.get(plan.nearest), sentinel.since);
  return view === undefined || view.downAfter === PASSIVE_DOWN_AFTER_MS;
}

/** Whether a pending cutover must wait, because its promotion would wait for the Sentinels while writes are paused. */
export function awaitsSentinels(observed: ObservedState): boolean {
  if (!isCutoverPending(observed)) return false;
  const { now, plan, sentinel, sentinels } = observed;
  const since = now - REPLY_MAX_AGE_MS;
  const isStarting = plan.hasSentinel && sentinel.state !== 'absent' && !freshView(sentinels.get(plan.nearest), since);
  return isStarting || reportedMaster(observed, since).answered < majority(plan.sentinels.length);
}

/**
 * Whether a Sentinel must stay passive after the promotion, because it has not read the master's new role yet. With the
 * normal down-after, it would count the master's time as a replica as downtime. A silent master ends the wait.
 */
export function staysPassive(view: MasterView, { downAfter }: PodConfig): boolean {
  return view.downAfter === PASSIVE_DOWN_AFTER_MS && view.monitorsReplica === true && view.heardMs < downAfter;
}
