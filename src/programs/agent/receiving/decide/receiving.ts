import type { IncarnationRecord } from '../../../../contract/receiving.js';
import { newestWriter } from '../../../../contract/writer.js';
import { event } from '../../state/events.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { addressOf, peerReports, recentReports } from '../../state/reports.js';
import type { Round } from '../../state/round.js';
import { freshInfo, localServer, runningInfo } from '../../state/views.js';
import { decideFeederOrder } from './feeder-orders.js';
import type { FeederOrderMemory } from './order-steps.js';
import {
  adoptLeaderRecord,
  decidePhase,
  expectsToReceive,
  isAttached,
  isBlank,
  isPromotionFinal,
  type ReceivingState,
  save,
  WATCH_PEERS,
} from './phase.js';
import { decideRestore, withoutReplacedPeers } from './restore.js';
import { asPromoting, decideWriter, mayChangeWriter, withoutOutdatedPeers } from './writer.js';

/**
 * How long the head keeps trying to reconnect to the process that imports data. It must not try forever, because
 * Kubernetes may give that process's IP address to another pod.
 */
const FEEDER_TIMEOUT_MS = 30_000;

/**
 * Decides whether the topology is writable or waits for data from a migration, a restore or another site, and executes the
 * orders of the process that sends that data. The failover protocol chooses the server that receives the data, the head.
 */
export function decideReceiving(
  input: ObservedState,
  memory: ReceivingMemory,
  own: AgentReport | undefined,
  round: Round,
): ReceivingMemory {
  const { incarnation } = input;
  if (!incarnation) return memory;
  const { record, pending } = incarnation;
  const mayChange = mayChangeWriter(input);
  if (record?.phase === 'active' && !mayChange && !pending) return memory;
  const isHead = own?.isLeading === true && !own.term.isWritable;
  const unfiltered = { ...input, incarnation, isHead };
  round.add('restore', decideRestore(unfiltered));
  const observed = withoutOutdatedPeers(withoutReplacedPeers(unfiltered));
  // Allow one write of the record per round. A second one would be based on the old record, and undo the first.
  const current = () => (round.hasOrdered('save-incarnation') ? whileSaving(observed) : observed);
  if (!round.hasOrdered('save-incarnation')) round.add('leader-record', adoptLeaderRecord(unfiltered));
  if (mayChange) round.add('writer', decideWriter(current()));
  if (record?.phase === 'promoting') round.add('promotion', decidePromotion(current(), record));
  else if (record?.phase !== 'active') round.add('phase', decidePhase(current()));
  const feederOrder = round.add('feeder-order', decideFeederOrder(current(), memory.feederOrder, round.nextNumber));
  if (record?.phase !== 'receiving') return { feederOrder };
  round.add('manual-promotion', decideManualPromotion(current(), record));
  return { feederOrder, feederLostAt: round.add('feeder', watchFeeder(observed, memory.feederLostAt)) };
}

/**
 * Whether the pod must first learn from its peers whether the topology is waiting for data. A blank volume also waits
 * until it has stored the head's phase. With its old phase, it would depose the head, and so block a promotion for good.
 */
export function isPhaseUndecided(observed: ObservedState): boolean {
  const { incarnation } = observed;
  if (!incarnation || !expectsToReceive({ incarnation })) return false;
  return (incarnation.record?.phase ?? 'new') === 'new' || (incarnation.isSaving && isBlank(observed));
}

function whileSaving(observed: ReceivingState): ReceivingState {
  return { ...observed, incarnation: { ...observed.incarnation, isSaving: true } };
}

function watchFeeder(observed: ReceivingState, lostAt = observed.now): Step<number | undefined> {
  const info = runningInfo(observed);
  // A feeder that attaches again restarts the timeout.
  if (
    !observed.isHead ||
    !isAttached(observed, info) ||
    info?.linkUp ||
    info?.syncing ||
    observed.incarnation.pending
  ) {
    return idle(undefined, 'no feeder is lost');
  }
  if (observed.now - lostAt < FEEDER_TIMEOUT_MS) return idle(lostAt, 'waiting for the feeder');
  const log = [event('follow', { master: observed.plan.me, reason: 'feeder-lost' })];
  return { ...idle(undefined, 'the feeder is lost'), orders: [{ do: 'set-feeder' }], log };
}

const INFO_MAX_AGE_MS = 500;

/**
 * Ends the phase `promoting`, in which too few servers have recorded the order to become writable. Once the members are
 * `active`, they start any Sentinel that does not run yet, and elect a master as in any failover.
 *
 * | Condition | Action |
 * |---|---|
 * | Another member is `active`, or a majority of the servers has recorded the promotion | Enter the phase `active` |
 * | The other servers have elected a new head without learning of the promotion | Return to the phase `receiving` |
 * | Otherwise | Wait |
 */
function decidePromotion(observed: ReceivingState, record: IncarnationRecord): Step<undefined> {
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
 * Handles `recover --writable` during a data import: the topology becomes writable with the data that it has. The
 * request is refused while the importing process is connected, because the source may still accept writes.
 */
function decideManualPromotion(observed: ReceivingState, record: IncarnationRecord): Step<undefined> {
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

export interface ReceivingMemory {
  readonly feederOrder: FeederOrderMemory;
  /** The time since which the head has had no link to the process that imports data. */
  readonly feederLostAt?: number;
}
