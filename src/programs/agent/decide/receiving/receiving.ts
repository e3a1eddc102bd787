import { decideHang } from '../hang.js';
import { decideLease } from '../lease.js';
import { decideMaintenance } from '../maintenance.js';
import { type Memory, newMemory } from '../memory.js';
import type { ObservedState } from '../observed-state.js';
import { idle } from '../orders.js';
import type { Decision, Round } from '../round.js';
import { decideSentinel } from '../sentinel.js';
import { resetDurableOnStart } from '../start.js';
import { decidePlannedStop } from '../switchover-steps.js';
import { decideChain } from './chain.js';
import { decideFeederOrder } from './feeder-orders.js';
import { decidePhase, expectsToReceive } from './phase.js';
import { decideManualPromotion, decidePromotion, isRecordedByMajority, withPromotedSentinel } from './promotion.js';
import { decideSite, withoutOutdatedPeers } from './site.js';
import type { ReceivingState } from './state.js';

/**
 * Runs the agent's decisions while the topology is not writable yet, because it waits for data from a migration, a
 * restore or another site.
 * @returns undefined if the normal decisions apply. Even then, this function may have added orders to `round`.
 */
export function decideReceiving(input: ObservedState, before: Memory, round: Round): Decision | undefined {
  if (!input.incarnation) return undefined;
  const { record, pending, isSite } = input.incarnation;
  const isActive = record?.phase === 'active';
  if (isActive && !isSite && !pending) return undefined;
  const observed = withoutOutdatedPeers(input as ReceivingState);
  // Allow one write of the record per round. A second one would be based on the old record, and undo the first.
  const current = () => (round.hasOrdered('save-incarnation') ? whileSaving(observed) : observed);
  if (isSite || record?.site) round.add('site', decideSite(observed));
  if (isActive) {
    round.add('feeder-order', decideFeederOrder(current(), {}, round.nextNumber));
    return undefined;
  }
  let memory = record?.site && record.phase === 'receiving' && !before.isReceiving ? afterDemotion(before) : before;
  if (record?.phase !== 'promoting') round.add('phase', decidePhase(current()));
  const feederOrder = round.add('feeder-order', decideFeederOrder(current(), memory.feederOrder, round.nextNumber));
  const isUndecided = record === undefined || record.phase === 'new';
  if (isUndecided && !expectsToReceive(observed)) return undefined;
  if (record?.phase === 'receiving') {
    round.add('manual-promotion', decideManualPromotion(current(), record));
    memory = whileReceiving(observed, memory, round);
  } else if (record?.phase === 'promoting') {
    const promotion = round.add(
      'promotion',
      decidePromotion(current(), record, memory.promotion, memory.durable.linked),
    );
    memory = { ...memory, promotion };
    if (isRecordedByMajority(observed)) {
      const watched = { sentinel: memory.sentinel, durable: memory.durable };
      memory = { ...memory, ...round.add('sentinel', decideSentinel(withPromotedSentinel(observed), watched)) };
    }
  }
  if (observed.plan.hasServer) memory = superviseServer(observed, memory, round);
  const waiting = round.logWaiting(observed.now, memory.waiting, waitingReason(observed, round));
  return round.finish({ ...memory, feederOrder, waiting, numbers: round.numbers, isReceiving: true });
}

/**
 * Resets the agent's in-memory state after this disaster recovery site was demoted. Otherwise an unfinished failover or
 * pause of writes would resume when the site is promoted again.
 */
function afterDemotion({ durable, maintenance, lease }: Memory): Memory {
  return { ...newMemory({ seenAsMaster: durable.seenAsMaster, linked: durable.linked }), maintenance, lease };
}

function whileSaving(observed: ReceivingState): ReceivingState {
  return { ...observed, incarnation: { ...observed.incarnation, isSaving: true } };
}

function whileReceiving(observed: ReceivingState, memory: Memory, round: Round): Memory {
  // If the pod's settings expect no import, the agent may have started its Sentinel before its peers reported one.
  if (observed.sentinel.state === 'running') {
    round.add('sentinel', {
      ...idle(undefined, 'no Sentinel runs while receiving'),
      orders: [{ do: 'end-sentinel' }],
    });
  }
  if (!observed.plan.hasServer) return memory;
  const step = decideChain(observed, memory.chain);
  const chain = round.add('chain', step);
  // End the lease of a demoted site's master. Otherwise it would block writes after the site's next promotion.
  const { lease } = round.add('lease', decideLease(observed, memory.lease, memory.fence, false, round.nextNumber));
  return { ...memory, chain, lease, durable: resetDurableOnStart(memory.durable, step.orders) };
}

/**
 * Runs the decisions that need no Sentinel: routine maintenance, hang detection and the preStop hook. They run during
 * an import too, so that each replica can be promoted afterwards.
 */
function superviseServer(observed: ObservedState, memory: Memory, round: Round): Memory {
  const maintained = round.add(
    'maintenance',
    decideMaintenance(observed, { maintenance: memory.maintenance, durable: memory.durable }, false),
  );
  // If server 0 hangs during a promotion, it may still execute REPLICAOF NO ONE, so it gets the timeout of a master.
  const mayBecomeMaster = observed.incarnation?.record?.phase === 'promoting';
  const hang = round.add('hang', decideHang(observed, memory.hang, mayBecomeMaster));
  const switchoverPhase = round.add(
    'planned-stop',
    decidePlannedStop(observed, memory.switchoverPhase, round.nextNumber),
  );
  return { ...memory, ...maintained, hang, switchoverPhase };
}

function waitingReason({ incarnation: { record }, server }: ReceivingState, round: Round): string | undefined {
  if (record?.phase === 'promoting') return round.reasonOf('promotion');
  if (record?.phase !== 'receiving') return round.reasonOf('phase');
  return server.state === 'waiting' ? round.reasonOf('chain') : undefined;
}
