import { event } from '../../common/events.js';
import type { ReceivingMemory } from '../memory.js';
import type { AgentReport, ObservedState } from '../observed-state.js';
import { idle, type Step } from '../orders.js';
import type { Round } from '../round.js';
import { runningInfo } from '../views.js';
import { decideFeederOrder } from './feeder-orders.js';
import { decidePhase, expectsToReceive } from './phase.js';
import { decideManualPromotion, decidePromotion } from './promotion.js';
import { decideRestore, withoutReplacedPeers } from './restore.js';
import { isAttached, type ReceivingState } from './state.js';
import { decideWriter, mayChangeWriter, withoutOutdatedPeers } from './writer.js';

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
  if (mayChange) round.add('writer', decideWriter(current()));
  if (record?.phase === 'promoting') round.add('promotion', decidePromotion(current(), record));
  else if (record?.phase !== 'active') round.add('phase', decidePhase(current()));
  const feederOrder = round.add('feeder-order', decideFeederOrder(current(), memory.feederOrder, round.nextNumber));
  if (record?.phase !== 'receiving') return { feederOrder };
  round.add('manual-promotion', decideManualPromotion(current(), record));
  return { feederOrder, feederLostAt: round.add('feeder', watchFeeder(observed, memory.feederLostAt)) };
}

/** Whether the pod must first learn from its peers whether the topology is waiting for data. */
export function isPhaseUndecided({ incarnation }: ObservedState): boolean {
  return (
    incarnation !== undefined && (incarnation.record?.phase ?? 'new') === 'new' && expectsToReceive({ incarnation })
  );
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
