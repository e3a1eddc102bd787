import type { IncarnationRecord } from '../../../../contract/receiving.js';
import { newestWriter } from '../../../../contract/writer.js';
import { event } from '../../common/events.js';
import type { ObservedState } from '../observed-state.js';
import { idle, type Step } from '../orders.js';
import { addressOf, peerReports, recentReports } from '../reports.js';
import { freshInfo, localServer } from '../views.js';
import { save } from './phase.js';
import { isAttached, isPromotionFinal, type ReceivingState, WATCH_PEERS } from './state.js';
import { asPromoting } from './writer-orders.js';

const INFO_MAX_AGE_MS = 500;

/**
 * Ends the phase `promoting`, in which too few servers have recorded the order to become writable. Once the members are
 * `active`, they start their Sentinels and elect a master as in any failover.
 *
 * | Condition | Action |
 * |---|---|
 * | Another member is `active`, or a majority of the servers has recorded the promotion | Enter the phase `active` |
 * | The other servers have elected a new head without learning of the promotion | Return to the phase `receiving` |
 * | Otherwise | Wait |
 */
export function decidePromotion(observed: ReceivingState, record: IncarnationRecord): Step<undefined> {
  const { incarnation, epochRecord } = observed;
  const wait = idle(undefined, 'waiting for a majority of the servers to record the promotion', WATCH_PEERS);
  // Clear an operator's `promote` request. Once the topology is active, it would be taken as consent to lose data.
  if (observed.promoteOrdered) return { ...wait, orders: [{ do: 'forget-promote' }], again: 20 };
  if (incarnation.isSaving) return wait;
  const isRecorded = [...incarnation.peers.values()].some((peer) => peer.record.phase === 'active');
  if (isRecorded || isPromotionFinal(observed, record.promotedIn))
    return save({ ...record, phase: 'active' }, 'promoted');
  const { promotedIn = 0, promotedOffset: _, ...rest } = record;
  const isSuperseded = epochRecord?.term.isWritable === false && epochRecord.term.epoch > promotedIn;
  const writer = newestWriter([...incarnation.peers.values()].map((peer) => peer.record));
  if (!isSuperseded || incarnation.peers.size === 0) return wait;
  return save({ ...rest, phase: 'receiving', writer }, 'promotion-superseded');
}

/**
 * Handles an operator's `promote` during a data import: the topology becomes writable with the data that it has. The
 * request is refused while the importing process is connected, because the source may still accept writes.
 */
export function decideManualPromotion(observed: ReceivingState, record: IncarnationRecord): Step<undefined> {
  const { incarnation, now } = observed;
  if (!observed.promoteOrdered || incarnation.isSaving || incarnation.pending) return idle(undefined, 'not ordered');
  const info = freshInfo(localServer(observed), now - INFO_MAX_AGE_MS);
  const wait = { ...idle(undefined, 'promoting', { own: 20 }), again: 20 };
  if (recentReports(observed).some(({ isLeading }) => isLeading) || info?.linkUp || info?.syncing) {
    const reason =
      'Either this pod is not the head, or it is still connected to the feeder (the process that imports data).';
    return { ...wait, orders: [{ do: 'forget-promote' }], log: [event('order-refused', { order: 'promote' }, reason)] };
  }
  // If there is no head, the request first makes this server win the election.
  if (!observed.isHead || !info || info.loading) return wait;
  if (isAttached(observed, info)) return { ...wait, orders: [{ do: 'set-feeder' }] };
  // The operator has ended any migration, so the mover must no longer treat the external Redis as a copy.
  const writer = record.writer && { ...record.writer, migration: undefined, isPending: undefined };
  return save(asPromoting(observed, { ...record, writer }), 'manual-promotion');
}

/**
 * Returns `observed` with the master and epoch that the local Sentinel must start with after a read-only phase: those of
 * the head. No Sentinel has voted since that epoch, so the Sentinel can start without waiting for the others.
 */
export function withPromotedSentinel(observed: ObservedState): ObservedState {
  const { sentinelState, sentinel, epochRecord } = observed;
  if (sentinel.state !== 'waiting') return observed;
  const term = epochRecord?.term ?? peerReports(observed).find(({ isLeading }) => isLeading)?.term;
  const master = addressOf(observed, term?.master);
  if (!term || term.isWritable || master === undefined || sentinelState.configEpoch >= term.epoch) return observed;
  return { ...observed, sentinelState: { ...sentinelState, master, configEpoch: term.epoch } };
}
