import { decideClientRedirect } from '../../clients/decide/client-redirect.js';
import { decideFailover } from '../../election/decide/failover.js';
import { logFailoverReadiness } from '../../election/decide/failover-readiness.js';
import { decideForcedPromotion } from '../../election/decide/forced-promotion.js';
import { decideMember, type MemberInput, memberOf } from '../../election/decide/member.js';
import { decideNodeLoss, isNodeLost } from '../../election/decide/node-loss.js';
import { decidePause, type PauseReason, withPauseResult } from '../../election/decide/pause.js';
import { decideSlowMaster } from '../../election/decide/slow-master.js';
import { decideSuspicion } from '../../election/decide/suspicion.js';
import { decideSwitchover, pausesWrites, triggerOf } from '../../election/decide/switchover.js';
import {
  AWAITS_MASTER,
  awaitsFirstSync,
  decideRestart,
  decideStart,
  hasOverwrittenFile,
} from '../../engine/decide/start.js';
import { decideClockStep, isSentinelBlind } from '../../health/decide/clock-step.js';
import { decideDiskProbe } from '../../health/decide/disk-health.js';
import { decideBusyLoop, decideHang } from '../../health/decide/hang.js';
import { decideIncarnationId } from '../../receiving/decide/incarnation-id.js';
import { decideReceiving, isPhaseUndecided, withPromotedSentinel } from '../../receiving/decide/receiving.js';
import { holdStart } from '../../receiving/decide/writer.js';
import { measureLag } from '../../replication/decide/lag.js';
import { decideMaintenance } from '../../replication/decide/maintenance.js';
import {
  awaitsIntactReplica,
  decideRejections,
  isRepairOrdered,
  rejectionHints,
} from '../../replication/decide/rejected-commands.js';
import { replicationHints } from '../../replication/decide/replication-hints.js';
import { decideSyncBackoff } from '../../replication/decide/sync-backoff.js';
import { announceSentinelPromotion, decideAnnouncement } from '../../sentinel/decide/announcement.js';
import { decideDownAfter } from '../../sentinel/decide/down-after.js';
import { mayRunWhileReadOnly } from '../../sentinel/decide/passive.js';
import { decideSentinelRestart } from '../../sentinel/decide/restart.js';
import { decidePassiveSentinel, decideSentinel, isSentinelHung } from '../../sentinel/decide/sentinel.js';
import { isFailoverStuck, replacesLocalMasterSince } from '../../sentinel/decide/stuck-failover.js';
import type { ObservedState, RestartReason } from '../../state/observed-state.js';
import { idle } from '../../state/orders.js';
import { isWritable } from '../../state/reports.js';
import { Round, type RoundOutcome } from '../../state/round.js';
import type { Memory } from './memory.js';

/** The combined result of one run of the agent's decision functions. */
export type Decision = RoundOutcome<Memory>;

/** The memory for the next round. Each decision replaces its own part. */
type NextMemory = { -readonly [Key in keyof Memory]: Memory[Key] };

/**
 * Runs each of the agent's decision functions once, and returns their combined orders and the state to pass to the next
 * call. It uses no I/O, clock or randomness, so the same arguments always produce the same orders.
 */
export function decide(observed: ObservedState, before: Memory): Decision {
  const round = new Round(before.numbers);
  const memory: NextMemory = { ...before };
  memory.receiving = decideReceiving(observed, memory.receiving, memory.member.report, round);
  const isUndecided = isPhaseUndecided(observed);
  if (!isUndecided) {
    if (observed.plan.hasServer) {
      superviseReplication(observed, memory, round);
      judgeHealth(observed, memory, round);
      runProtocol(observed, memory, round);
      superviseServer(observed, memory, round);
    }
    superviseSentinel(observed, memory, round);
    const restart = decideSentinelRestart(observed, memory.sentinelRestart, sentinelRestartReasons(observed, memory));
    memory.sentinelRestart = round.add('sentinel-restart', restart);
  }
  memory.clockStep = round.add('clock-step', decideClockStep(observed, memory.clockStep));
  const reason = isUndecided ? round.reasonOf('phase') : waitingReason(observed, memory, round);
  memory.waiting = round.logWaiting(observed.now, memory.waiting, reason);
  memory.numbers = round.numbers;
  return round.finish(memory);
}

function superviseReplication(observed: ObservedState, memory: NextMemory, round: Round): void {
  memory.lag = round.add('lag', measureLag(observed, memory.lag));
  const rejections = decideRejections(observed, memory.rejections, memory.member.report, memory.lag);
  memory.rejections = round.add('rejected-commands', rejections);
  const hasSkipped = memory.rejections.rejectedAt !== undefined || undefined;
  if (hasSkipped !== memory.saved.hasSkipped) memory.saved = { ...memory.saved, hasSkipped };
  const readiness = logFailoverReadiness(observed, memory.failoverReadiness, memory.lag);
  memory.failoverReadiness = round.add('failover-readiness', readiness);
}

/** Runs the decisions that notice a disk, a master or a sync that works too badly. */
function judgeHealth(observed: ObservedState, memory: NextMemory, round: Round): void {
  const { report: own } = memory.member;
  memory.disk = round.add('disk', decideDiskProbe(observed, memory.disk, round.nextNumber));
  memory.slowMaster = round.add('slow-master', decideSlowMaster(observed, memory.slowMaster, own));
  memory.suspicion = round.add('suspicion', decideSuspicion(observed, memory.suspicion, own));
  memory.syncBackoff = round.add('sync-backoff', decideSyncBackoff(observed, memory.syncBackoff, own));
}

function healthOf(observed: ObservedState, { disk, suspicion, slowMaster, rejections }: Memory): MemberInput['health'] {
  return {
    disk: disk.health,
    suspectedEpoch: suspicion?.suspectsMaster && suspicion.epoch,
    ...rejectionHints(observed, rejections),
    hasLeftSlowDisk: slowMaster.askedAt !== undefined || undefined,
  };
}

/** Runs the decisions that determine which server is master. */
function runProtocol(observed: ObservedState, memory: NextMemory, round: Round): void {
  const { nextNumber } = round;
  const { report: own } = memory.member;
  memory.pause = withPauseResult(observed, memory.pause);
  const { pausedAt } = memory.pause;
  memory.nodeLoss = round.add('node-loss', decideNodeLoss(observed, memory.nodeLoss, nextNumber));
  const hasVotes = memory.failover.attempt?.votes?.outcome === 'won';
  const progress = {
    own,
    hasVotes,
    cannotSync: memory.syncBackoff.delayMs !== undefined,
    fasterReplicas: memory.slowMaster.successors,
    awaitsRepair: observed.stopRequestedAt !== undefined && awaitsIntactReplica(observed, memory.rejections),
    lag: memory.lag,
    pausedAt,
  };
  memory.switchover = round.add('switchover', decideSwitchover(observed, memory.switchover, progress));

  let member = memberOf(observed, memory.member);
  if (member && own) {
    const input = {
      member,
      own,
      switchover: triggerOf(memory.switchover, own),
      isNodeLost: isNodeLost(memory.nodeLoss),
    };
    const { failover, ballot, choice } = round.add('failover', decideFailover(observed, memory.failover, input, round));
    memory.failover = failover;
    if (ballot || choice) member = { ...member, ballot: ballot ?? member.ballot, choice };
  }
  const isExiting = memory.switchover.stopping !== undefined;
  const isStopping = observed.stopRequestedAt !== undefined || isExiting;
  const isUnloaded = awaitsFirstSync(observed, memory.saved.restart);
  const hasLostFile = hasOverwrittenFile(observed, memory.saved.restart);
  const replication = replicationHints(observed, memory.lag, own, isExiting);
  const isSyncHeld = memory.syncBackoff.heldUntil !== undefined;
  memory.member = decideMember(
    observed,
    memory.member,
    member,
    {
      pausedAt,
      isStopping,
      isExiting,
      isUnloaded,
      hasLostFile,
      replication,
      isSyncHeld,
      skipsRejectedIn: memory.saved.skipsRejectedIn,
      health: healthOf(observed, memory),
    },
    round,
  );
  memory.start = round.add('start', holdStart(observed, memory.start) ?? decideStart(observed, memory.start, member));
  const { report } = memory.member;
  if (!report) return;
  round.add('forced-promotion', decideForcedPromotion(observed, report));
  memory.announcement = round.add('announcement', decideAnnouncement(observed, memory.announcement, report));
  const promotion = announceSentinelPromotion(observed, memory.sentinelPromotion, report, nextNumber);
  memory.sentinelPromotion = round.add('sentinel-promotion', promotion);
}

function superviseServer(observed: ObservedState, memory: NextMemory, round: Round): void {
  const { nextNumber } = round;
  const { report } = memory.member;
  if (round.hasOrdered('start-server')) {
    const { substitute } = memory.start;
    memory.saved = {
      ...memory.saved,
      seenAsMaster: false,
      skipsRejectedIn: undefined,
      restart: substitute && { substitute },
    };
  }
  const { role } = memory.member.role;
  if (role) {
    const skipsRejectedIn = role.kind === 'follower' && role.skipsRejected ? role.epoch : undefined;
    if (skipsRejectedIn !== memory.saved.skipsRejectedIn) memory.saved = { ...memory.saved, skipsRejectedIn };
  }
  memory.pause = round.add('pause', decidePause(observed, memory.pause, pauseReason(memory), nextNumber));
  const paused = memory.pause.mayBePaused;
  if (paused !== memory.saved.paused) memory.saved = { ...memory.saved, paused };

  const writableEpoch = report?.isLeading && !paused ? report.term.epoch : undefined;
  const maintained = { maintenance: memory.maintenance, saved: memory.saved };
  const isBehind = report?.replication?.unpromotable.includes(report.ordinal);
  Object.assign(memory, round.add('maintenance', decideMaintenance(observed, maintained, writableEpoch, isBehind)));
  const restart = round.add('restart', decideRestart(observed, memory.saved.restart));
  if (restart !== memory.saved.restart) memory.saved = { ...memory.saved, restart };
  const state = {
    own: report,
    isUnloaded: awaitsFirstSync(observed, restart),
    hasLostFile: hasOverwrittenFile(observed, restart),
    isStopping: memory.switchover.stopping !== undefined,
    needsRepair: isRepairOrdered(observed, report),
  };
  memory.hang = round.add('hang', decideHang(observed, memory.hang, memory.saved.seenAsMaster, state));
  if (round.hasOrdered('save-incarnation')) return;
  memory.incarnationId = round.add('incarnation-id', decideIncarnationId(observed, memory.incarnationId));
}

function pauseReason({ switchover, member }: Memory): PauseReason | undefined {
  if (pausesWrites(switchover)) return 'switchover';
  return member.isDeposed ? 'deposed' : undefined;
}

function superviseSentinel(observed: ObservedState, memory: NextMemory, round: Round): void {
  if (!isWritable(observed)) {
    const { sentinel, saved } = memory;
    const step = decidePassiveSentinel(withPromotedSentinel(observed), { sentinel, saved });
    Object.assign(memory, round.add('sentinel', step));
    return;
  }
  memory.clientRedirect = round.add('client-redirect', decideClientRedirect(observed, memory.clientRedirect));
  const watched = { sentinel: memory.sentinel, saved: memory.saved };
  const step =
    memory.clientRedirect.isSentinelStopped && observed.sentinel.state === 'waiting'
      ? idle(watched, 'the local Sentinel stays stopped, because the other side of the partition may have a master')
      : decideSentinel(withPromotedSentinel(observed), watched);
  Object.assign(memory, round.add('sentinel', step));
  const { patient: isPatient, seenAsMaster: isMaster } = memory.saved;
  const state = { own: memory.member.report, isPatient, isMaster, isNodeLost: isNodeLost(memory.nodeLoss) };
  memory.downAfter = round.add('down-after', decideDownAfter(observed, memory.downAfter, state));
  memory.sentinelElectedAt = replacesLocalMasterSince(observed, memory.sentinelElectedAt, state.own);
  memory.busyLoop = round.add('busy-loop', decideBusyLoop(observed, memory.busyLoop));
}

function sentinelRestartReasons(observed: ObservedState, memory: Memory): RestartReason[] {
  if (!isWritable(observed)) return mayRunWhileReadOnly(observed) ? [] : ['read-only'];
  const reasons: RestartReason[] = [];
  if (memory.clientRedirect.isSentinelStopped) reasons.push('master-isolated');
  if (isSentinelHung(observed)) reasons.push('unresponsive');
  if (isFailoverStuck(observed, memory.sentinelElectedAt)) reasons.push('failover-stuck');
  if (isSentinelBlind(observed, memory.clockStep)) reasons.push('clock-stepped');
  return reasons;
}

function waitingReason(observed: ObservedState, memory: Memory, round: Round): string | undefined {
  if (!observed.plan.hasServer) {
    const isWaiting = observed.sentinel.state === 'waiting' && memory.sentinel.startedAt === undefined;
    return isWaiting && isWritable(observed) ? round.reasonOf('sentinel') : undefined;
  }
  const isStopped = observed.server.state === 'waiting' && memory.start.startedAt === undefined;
  if (isStopped && round.reasonOf('start') !== AWAITS_MASTER) return round.reasonOf('start');
  if (!isStopped && !awaitsElection(memory)) return undefined;
  return round.reasonOf('recovery') ?? round.reasonOf('failover');
}

/** Whether the topology has no master, as far as this agent can see, and an election is needed or running. */
export function awaitsElection({ failover, switchover }: Memory): boolean {
  return !switchover.current && (failover.sealedSince !== undefined || failover.attempt !== undefined);
}

export { newMemory } from './memory.js';
