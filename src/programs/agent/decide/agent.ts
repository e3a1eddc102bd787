import { decideAnnouncement } from './announcement.js';
import { decideBlockedConnections } from './blocked-connections.js';
import { decideBusy } from './busy.js';
import { decideBusyLoop } from './busy-loop.js';
import { decideCandidacy } from './candidacy.js';
import { decideClientRedirect } from './client-redirect.js';
import { decideCrash } from './crash.js';
import { decideDemotion } from './demotion.js';
import { decideDisagreement } from './disagreement.js';
import { decideFence } from './fence.js';
import { decideForeignMaster } from './foreign-master.js';
import { decideHang } from './hang.js';
import { decideIncarnationId } from './incarnation-id.js';
import { decideIsolation } from './isolation.js';
import { decideLease } from './lease.js';
import { decideMaintenance } from './maintenance.js';
import type { Memory } from './memory.js';
import { decideNodeLoss, isNodeLost } from './node-loss.js';
import type { ObservedState } from './observed-state.js';
import { idle } from './orders.js';
import { withPromotedSentinel } from './receiving/promotion.js';
import { decideReceiving } from './receiving/receiving.js';
import { holdStart } from './receiving/site.js';
import { type Decision, Round } from './round.js';
import { decideSentinel } from './sentinel.js';
import { decideStaleRole } from './stale-role.js';
import { decideStart } from './start.js';
import { decideStuckFailover } from './stuck-failover.js';
import { decideResume } from './switchover/resume.js';
import { decideSwitchover } from './switchover/switchover.js';
import { decidePlannedStop, isPromoting, isSwitchingOver } from './switchover-steps.js';
import { decideTakeover } from './takeover.js';

/**
 * Runs each of the agent's decision functions once, and returns their combined orders and the state to pass to the next
 * call. It uses no I/O, clock or randomness, so the same arguments always produce the same orders.
 */
export function decide(observed: ObservedState, memory: Memory): Decision {
  const { plan } = observed;
  const round = new Round(memory.numbers);
  const { nextNumber } = round;
  let { durable } = memory;
  const receiving = decideReceiving(observed, memory, round);
  if (receiving) return receiving;

  const clientRedirect = round.add('client-redirect', decideClientRedirect(observed, memory.clientRedirect));
  const watched = { sentinel: memory.sentinel, durable };
  const staysStopped = clientRedirect.isSentinelStopped && observed.sentinel.state === 'waiting';
  const sentinel = round.add(
    'sentinel',
    staysStopped
      ? idle(watched, 'the local Sentinel stays stopped, because the other side of the partition may have a master')
      : decideSentinel(withPromotedSentinel(observed), watched),
  );
  durable = sentinel.durable;
  const busyLoop = round.add('busy-loop', decideBusyLoop(observed, memory.busyLoop));
  if (!plan.hasServer) {
    const isWaiting = observed.sentinel.state === 'waiting' && sentinel.sentinel.startedAt === undefined;
    const reason = isWaiting ? round.reasonOf('sentinel') : undefined;
    const waiting = round.logWaiting(observed.now, memory.waiting, reason);
    return round.finish({ ...memory, waiting, sentinel: sentinel.sentinel, busyLoop, durable, numbers: round.numbers });
  }

  const before = { switchover: memory.switchover, switchoverPhase: memory.switchoverPhase, durable };
  const requested = round.add('switchover', decideSwitchover(observed, before, nextNumber));
  // If the pod is stopped during a manually requested switchover, that switchover finishes first.
  const switchoverPhase = requested.switchover.request
    ? requested.switchoverPhase
    : round.add('planned-stop', decidePlannedStop(observed, requested.switchoverPhase, nextNumber));
  const paused = { resume: memory.resume, durable: requested.durable };
  const resumed = round.add('resume', decideResume(observed, paused, isSwitchingOver(switchoverPhase), nextNumber));
  durable = resumed.durable;
  const isWritable = !isSwitchingOver(switchoverPhase) && !durable.fenced;
  const followed = memory.maintenance.role === 'replica' ? memory.maintenance.followed : undefined;
  const starting = { start: memory.start, durable };
  const started = round.add('start', holdStart(observed, starting) ?? decideStart(observed, starting, nextNumber));
  const { start } = started;
  durable = started.durable;
  const maintained = round.add(
    'maintenance',
    decideMaintenance(observed, { maintenance: memory.maintenance, durable }, isWritable),
  );
  durable = maintained.durable;
  const isolated = round.add('isolation', decideIsolation(observed, { cutOff: memory.cutOff, durable }));
  durable = isolated.durable;
  const fenced = round.add(
    'fence',
    decideFence(observed, { fence: memory.fence, durable }, !isSwitchingOver(switchoverPhase)),
  );
  durable = fenced.durable;
  const mayWrite = !isSwitchingOver(switchoverPhase) && !durable.fenced;
  const leased = round.add('lease', decideLease(observed, memory.lease, fenced.fence, mayWrite, nextNumber));
  if (leased.mustFence) durable = { ...durable, fenced: true };
  const staleRole = round.add('stale-role', decideStaleRole(observed, memory.staleRole, durable.fenced));
  const nodeLoss = round.add('node-loss', decideNodeLoss(observed, memory.nodeLoss, nextNumber));
  const held = round.add(
    'blocked-connections',
    decideBlockedConnections(observed, memory.held, switchoverPhase, durable.fenced),
  );
  const hang = round.add('hang', decideHang(observed, memory.hang, durable.seenAsMaster));
  const busy = round.add('busy', decideBusy(observed, memory.busy, durable.seenAsMaster, nextNumber));
  const previousMaster = maintained.maintenance.role === 'master' ? followed : undefined;
  const demotion = round.add(
    'demotion',
    decideDemotion(observed, memory.demotion, !isSwitchingOver(switchoverPhase), followed),
  );
  const crash = round.add('crash', decideCrash(observed, memory.crash, nextNumber, isPromoting(switchoverPhase)));
  const takeover = round.add('takeover', decideTakeover(observed, memory.takeover, isNodeLost(nodeLoss), nextNumber));
  const candidacyState = round.add(
    'candidacy',
    decideCandidacy(observed, { candidacy: memory.candidacy, durable }, nextNumber),
  );
  durable = candidacyState.durable;
  const isOwnPromotion = [memory.takeover, memory.candidacy].some(({ failover, promoted }) => failover ?? promoted);
  const announcement = round.add(
    'announcement',
    decideAnnouncement(observed, memory.announcement, previousMaster, isOwnPromotion, nextNumber),
  );
  const disagreement = round.add(
    'disagreement',
    decideDisagreement(observed, memory.disagreement, !isSwitchingOver(switchoverPhase), nextNumber),
  );
  const foreignMaster = round.add(
    'foreign-master',
    decideForeignMaster(observed, memory.foreignMaster, !isSwitchingOver(switchoverPhase), nextNumber),
  );
  const stuck = round.add(
    'stuck-failover',
    decideStuckFailover(observed, memory.stuck, durable.candidate !== undefined),
  );
  const incarnationId = round.hasOrdered('save-incarnation')
    ? memory.incarnationId
    : round.add('incarnation-id', decideIncarnationId(observed, memory.incarnationId));
  const awaitsMaster = durable.candidate !== undefined || candidacyState.candidacy.waitingSince !== undefined;
  const reason = waitingReason(observed, start.startedAt !== undefined, awaitsMaster, round);
  const waiting = round.logWaiting(observed.now, memory.waiting, reason);
  // The fields are listed instead of spread, because a simulation runs this about 10,000 times per second.
  return round.finish({
    durable,
    numbers: round.numbers,
    start,
    maintenance: maintained.maintenance,
    cutOff: isolated.cutOff,
    fence: fenced.fence,
    lease: leased.lease,
    nodeLoss,
    clientRedirect,
    staleRole,
    hang,
    busy,
    demotion,
    crash,
    announcement,
    disagreement,
    foreignMaster,
    takeover,
    stuck,
    candidacy: candidacyState.candidacy,
    switchoverPhase,
    switchover: requested.switchover,
    resume: resumed.resume,
    held,
    sentinel: sentinel.sentinel,
    busyLoop,
    waiting,
    incarnationId,
    chain: memory.chain,
    feederOrder: memory.feederOrder,
    promotion: memory.promotion,
  });
}

function waitingReason(
  observed: ObservedState,
  ordered: boolean,
  awaitsMaster: boolean,
  round: Round,
): string | undefined {
  if (observed.server.state === 'waiting') return ordered ? undefined : round.reasonOf('start');
  return awaitsMaster ? round.reasonOf('candidacy') : undefined;
}

export { newMemory } from './memory.js';
export type { Decision } from './round.js';
