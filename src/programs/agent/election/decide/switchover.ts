import { HOLD_RESERVE_MS, SWITCHOVER_EXPIRY_MS, type SwitchoverResult } from '../../../../contract/switchover.js';
import { whyNoSnapshot } from '../../engine/decide/start.js';
import { hasSickDisk, hasSlowDisk } from '../../health/decide/disk-health.js';
import type { LagMemory } from '../../replication/decide/lag.js';
import { hasIntactReplica, mayDiffer } from '../../replication/decide/rejected-commands.js';
import { type AgentEvent, event } from '../../state/events.js';
import type { AgentReport, ObservedState, ReceivedSwitchover, ServerInfo } from '../../state/observed-state.js';
import { idle, type PollNeeds, type Step } from '../../state/orders.js';
import { addressOf, isWritable, recentReport, recentReports } from '../../state/reports.js';
import {
  freshInfo,
  freshView,
  isOpaque,
  localServer,
  majority,
  REPLY_MAX_AGE_MS,
  reportedMaster,
  runningInfo,
} from '../../state/views.js';
import { isNeededForWrites, mayBeScalingDown, STOP_SKEW_MS, scaledDownReplicas } from './departure.js';
import { isConsideredDown, type Trigger } from './detection.js';

/** How long the agent looks for a replica and requests votes before it gives up. Writes continue in the meantime. */
const PREFLIGHT_TIMEOUT_MS = 3000;
/** The maximum lag of a replica, unless the pod is stopping. More lag would lengthen the pause of writes. */
const MAX_LAG_MS = 100;
/** How long writes stay paused for a replica to catch up, if the master can keep running instead. */
const CATCH_UP_TIMEOUT_MS = 1000;
/** How long writes stay paused for a replica to catch up, if the pod is stopping. */
const LAST_CATCH_UP_TIMEOUT_MS = 5000;
/** How long to wait for the preferred replica before any replica that has caught up is chosen. */
const PREFERRED_REPLICA_WAIT_MS = 150;
/** How long to wait for the election, and for the Sentinels to report its result. */
const ELECTION_TIMEOUT_MS = 15_000;
/** An election returns the same master if that master has sent a replication PING during the pause. */
const MAX_ELECTIONS = 3;
/** The time between two attempts to move the master in a scale-down. Each attempt may pause writes. */
const SCALE_DOWN_RETRY_MS = 5000;
const MAX_RESULTS = 4;

type SwitchoverCause =
  | 'pod-stopping'
  | 'requested'
  | 'sentinel-failover'
  | 'master-unreachable'
  | 'gateway-down'
  | 'slow-disk'
  | 'scale-down';

/** The causes for which the master cannot stay, so that even a replica whose data may differ is better than none. */
const UNAVOIDABLE_CAUSES: readonly SwitchoverCause[] = ['pod-stopping', 'master-unreachable', 'gateway-down'];

interface Switchover {
  readonly cause: SwitchoverCause;
  readonly request?: ReceivedSwitchover;
  /** The only replicas that may become master, if the cause excludes some. */
  readonly candidates?: readonly number[];
  readonly phase: 'preflight' | 'votes' | 'catch-up' | 'election';
  /** The time at which the phase began. */
  readonly since: number;
  /** The epoch in which this server is master. */
  readonly epoch: number;
  readonly elections: number;
  readonly chosen?: number;
  /** How long writes were paused until the Sentinels reported the new master, in milliseconds. */
  readonly pausedMs?: number;
  /** The time at which the agent ordered the pause of writes, on the `realNow` clock. */
  readonly pausedAt?: number;
}

export interface SwitchoverMemory {
  readonly current?: Switchover;
  /** The server process that the preStop hook has been released to stop. A master's writes then stay paused. */
  readonly stopping?: { readonly run?: string };
  /** The time since which the Sentinels have considered this responsive master down. */
  readonly downSince?: number;
  /** The last time at which the master needed this stopping replica. */
  readonly neededAt?: number;
  /** The time at which the last switchover for a scale-down began. */
  readonly scaledAt?: number;
  /** The results of the latest requests, newest first. */
  readonly results?: readonly SwitchoverResult[];
  /** How long the last switchover paused writes, in milliseconds. */
  readonly lastMs?: number;
}

export interface SwitchoverInput {
  readonly own?: AgentReport;
  readonly lag: LagMemory;
  /** Whether the Sentinels have voted for this switchover's election. */
  readonly hasVotes: boolean;
  /** Whether this replica's full syncs fail, so that it is of no use to the master. */
  readonly cannotSync?: boolean;
  /** Set if the master should move to one of these replicas, because their disks are much faster. */
  readonly fasterReplicas?: readonly number[];
  /** Whether every replica may differ from this master, but one is about to be repaired. */
  readonly awaitsRepair?: boolean;
  /** The time at which the server confirmed the pause of writes. */
  readonly pausedAt?: number;
}

type SwitchoverStep = Step<SwitchoverMemory>;

/**
 * Moves a working master without losing a write. A switchover is an ordinary election that starts only once a replica has
 * every write, and that prefers this replica.
 *
 * The causes are a stopping pod, `cdkrs switchover`, a slow disk and a scale-down. `durable` adds SENTINEL FAILOVER, a master that the
 * Sentinels cannot reach, and a master whose gateway is down. A switchover ends at once if all replicas are stopping.
 *
 * | Phase | Action | If that fails |
 * |---|---|---|
 * | `preflight` | Find a replica that is in sync and whose agent is reachable | Refuse after 3 s |
 * | `votes` | Get the Sentinels' votes | Refuse after 3 s |
 * | `catch-up` | Pause writes, and wait for a replica to reach the master's offset | Resume writes after 1 s. A stopping pod waits 5 s, and stops with writes paused |
 * | `election` | Open the ballot, and wait until a majority of the Sentinels reports the new master | Report a failure after 15 s. The election continues |
 */
export function decideSwitchover(
  observed: ObservedState,
  before: SwitchoverMemory,
  input: SwitchoverInput,
): SwitchoverStep {
  const { switchover: request, stopRequestedAt, server, now } = observed;
  const hasRestarted = before.stopping && server.state !== 'absent' && before.stopping.run !== server.run;
  const memory = hasRestarted ? { ...before, stopping: undefined } : before;
  const { current, results } = memory;
  const { own } = input;
  const isMaster = own?.isLeading === true && own.term.isWritable && isWritable(observed);
  const begin = (cause: SwitchoverCause, asked?: ReceivedSwitchover, candidates?: readonly number[]) => {
    const epoch = own?.term.epoch ?? 0;
    return advance(
      observed,
      cause === 'scale-down' ? { ...memory, scaledAt: now } : memory,
      { cause, request: asked, candidates, phase: 'preflight', since: now, epoch, elections: 0 },
      input,
    );
  };
  if (request && request.id !== current?.request?.id && !results?.some(({ id }) => id === request.id)) {
    const reason = whyRefused(observed, memory, request, isMaster);
    return reason === undefined
      ? begin('requested', request)
      : report(memory, { id: request.id, outcome: 'refused', reason });
  }
  if (current) return advance(observed, memory, current, input);
  if (stopRequestedAt !== undefined && !memory.stopping) {
    return isMaster ? begin('pod-stopping') : stopReplica(observed, memory, input, now - stopRequestedAt);
  }
  if (!isMaster || memory.stopping) return idle(memory, 'no switchover');
  if (input.fasterReplicas) return begin('slow-disk', undefined, input.fasterReplicas);
  const successors = now - (memory.scaledAt ?? -Infinity) >= SCALE_DOWN_RETRY_MS && scaledDownReplicas(observed, own);
  if (successors) return begin('scale-down', undefined, successors);
  if (!observed.plan.isDurable) return idle(memory, 'no switchover');
  const isDown = own.server === 'running' && isConsideredDown(observed, own.term.epoch);
  const downSince = isDown ? (memory.downSince ?? now) : undefined;
  const cause = unrequestedCause(observed, own, downSince);
  return cause
    ? begin(cause)
    : idle(downSince === memory.downSince ? memory : { ...memory, downSince }, 'no switchover');
}

function stopReplica(
  observed: ObservedState,
  memory: SwitchoverMemory,
  { own, cannotSync }: SwitchoverInput,
  waitedMs: number,
): SwitchoverStep {
  const { now, plan } = observed;
  const { neededAt = -Infinity } = memory;
  // A running election may be about to promote this server, or may need its promise.
  const isUndecided = !own || own.isPreparing || (own.ballot.epoch > own.term.epoch && own.server === 'running');
  if (isUndecided && waitedMs < PREFLIGHT_TIMEOUT_MS) return poll(memory, 'waiting for the election', {});
  if (own?.server === 'running' && !cannotSync && waitedMs < plan.grace - HOLD_RESERVE_MS) {
    const stay = (why: string, next = memory) => ({ ...idle(next, why), again: 200 });
    if (isNeededForWrites(observed, own))
      return stay('the master needs this replica to accept writes', { ...memory, neededAt: now });
    if (now - neededAt < ELECTION_TIMEOUT_MS && !recentReports(observed).some(({ isLeading }) => isLeading))
      return stay('the next master may need this replica');
    if (mayBeScalingDown(observed) && waitedMs < STOP_SKEW_MS) return stay('other pods may be about to stop');
  }
  return releaseHook(observed, idle(memory, 'not master'), own);
}

function unrequestedCause(
  observed: ObservedState,
  own: AgentReport,
  downSince = observed.now,
): SwitchoverCause | undefined {
  const { plan, now, sentinels, isGatewayDown } = observed;
  if (isGatewayDown && recentReports(observed).some((one) => one.canServe && one.hasCaughtUp)) return 'gateway-down';
  for (const seen of sentinels.values()) {
    const view = freshView(seen, now - REPLY_MAX_AGE_MS);
    // A forced failover from another master is the one that made this server master.
    const isFromHere = view?.isForced && view.monitored === plan.me && view.master === plan.me;
    if (isFromHere && view.epoch >= own.term.epoch) return 'sentinel-failover';
  }
  return now - downSince >= plan.downAfter ? 'master-unreachable' : undefined;
}

/** Returns the election that the switchover needs now, if any. */
export function triggerOf({ current }: SwitchoverMemory, own: AgentReport): Trigger | undefined {
  if (!current || current.phase === 'preflight' || own.ballot.epoch !== current.epoch) return undefined;
  return { reason: 'switchover', preferred: current.chosen, isOwn: true, isHeld: current.phase !== 'election' };
}

/** Whether a switchover needs the master's writes to be paused. */
export function pausesWrites({ current, stopping }: SwitchoverMemory): boolean {
  return current?.pausedAt !== undefined || stopping !== undefined;
}

function whyRefused(
  { plan, realNow, stopRequestedAt }: ObservedState,
  memory: SwitchoverMemory,
  { to, madeAt }: ReceivedSwitchover,
  isMaster: boolean,
): string | undefined {
  if (stopRequestedAt !== undefined) return 'the pod is stopping, which already triggers a switchover';
  if (memory.current) return 'another switchover is in progress';
  if (realNow - madeAt > SWITCHOVER_EXPIRY_MS) return 'the request has expired';
  if (to !== undefined && plan.servers[to] === undefined) return `there is no server ${to}`;
  if (to === plan.ordinal) return `server ${to} cannot switch over to itself`;
  return isMaster ? undefined : 'this server is no longer the master';
}

function advance(
  observed: ObservedState,
  before: SwitchoverMemory,
  current: Switchover,
  { own, hasVotes, pausedAt, lag, awaitsRepair }: SwitchoverInput,
): SwitchoverStep {
  const { now, realNow } = observed;
  const memory = { ...before, current, downSince: undefined };
  if (own && own.ballot.epoch > current.epoch) return awaitElection(observed, memory, own);
  if (!own?.isLeading) return fail(observed, memory, 'the server has exited');
  const peers = recentReports(observed);
  if (peers.length > 0 && peers.every(({ isStopping }) => isStopping))
    return fail(observed, memory, 'all replicas are stopping');
  const canWait = now - (observed.stopRequestedAt ?? -Infinity) < observed.plan.grace - HOLD_RESERVE_MS;
  if (awaitsRepair && canWait && current.phase !== 'election') {
    const next = { ...memory, current: { ...current, phase: 'preflight' as const, since: now, pausedAt: undefined } };
    return { ...idle(next, 'waiting for the repair of a replica', { own: 200, servers: 200 }), again: 200 };
  }
  if (current.phase === 'preflight') return preflight(observed, memory, lag);
  if (current.phase === 'catch-up') return catchUp(observed, memory, pausedAt);
  if (current.phase === 'votes' && hasVotes) {
    return poll(
      { ...memory, current: { ...current, phase: 'catch-up', since: now, pausedAt: realNow } },
      'pausing writes',
      {},
    );
  }
  if (now - current.since < PREFLIGHT_TIMEOUT_MS) return poll(memory, 'starting the election', {});
  return fail(observed, memory, 'too few Sentinels or agents are reachable for an election');
}

type InProgress = SwitchoverMemory & { readonly current: Switchover };

function preflight(observed: ObservedState, memory: InProgress, lag: LagMemory): SwitchoverStep {
  const { now, plan } = observed;
  const { current } = memory;
  const { since, request, cause } = current;
  const wait = (why: string) =>
    now - since < PREFLIGHT_TIMEOUT_MS
      ? poll(memory, why, { own: 20, servers: 20, sentinels: 20 })
      : fail(observed, memory, why);
  const master = localServer(observed);
  const info = freshInfo(master, since);
  if (!master || !info) return wait('the master does not reply');
  if (request && current.elections === 0) {
    const reported = reportedMaster(observed, since);
    if (reported.answered < majority(plan.sentinels.length)) return wait('too few Sentinels reply to form a majority');
    if (reported.master !== plan.me || reported.epoch !== request.epoch) {
      return fail(observed, memory, 'a failover or another switchover has started since the request was made');
    }
  }
  const isClose = (ordinal: number) =>
    cause === 'pod-stopping' ||
    lag.replicas.some((one) => one.ordinal === ordinal && master.infoAt - one.caughtUpAt <= MAX_LAG_MS);
  const problems = replicasOf(observed, current).map((one) =>
    problemOf(observed, cause, one, info, since, () => isClose(one)),
  );
  if (!problems.includes(undefined)) return wait(problems.join(', and ') || 'there is no replica');
  const next = poll({ ...memory, current: { ...current, phase: 'votes', since: now } }, 'starting the election', {});
  return { ...next, log: [event('switchover-started', { from: plan.me, reason: cause })] };
}

/**
 * Returns the ordinals that may become master, best first. Intact data counts most, and then a healthy disk. Then the lowest ordinal is
 * preferred, because a rolling update replaces it last.
 */
function replicasOf(observed: ObservedState, { request, candidates }: Switchover): readonly number[] {
  if (request?.to !== undefined) return [request.to];
  const { servers, ordinal } = observed.plan;
  const replicas = candidates ?? [...servers.keys()].filter((one) => one !== ordinal);
  const penaltyOf = (replica: number) => {
    const agent = recentReport(observed, replica);
    if (agent?.skipped) return 2;
    return agent && (hasSickDisk(agent) || hasSlowDisk(agent) || agent.disk?.isFull) ? 1 : 0;
  };
  return replicas.toSorted((one, other) => penaltyOf(one) - penaltyOf(other));
}

/** Returns the reason why a replica cannot be promoted now, or undefined if it can. */
function problemOf(
  observed: ObservedState,
  cause: SwitchoverCause,
  ordinal: number,
  master: ServerInfo,
  since: number,
  isCloseEnough = (replica: ServerInfo) => replica.offset >= master.offset,
): string | undefined {
  const server = `server ${ordinal}`;
  const seen = observed.servers.get(observed.plan.servers[ordinal] as string);
  const info = freshInfo(seen, since);
  if (!info || isOpaque(seen)) return `${server} does not reply`;
  if (info.syncing || info.loading) return `${server} is loading data`;
  if (info.replicationId !== master.replicationId || !info.linkUp)
    return `${server} is not replicating from the master`;
  const agent = recentReport(observed, ordinal);
  if (!agent) return `the agent of ${server} does not reply`;
  if (mayDiffer(observed, agent) && (!UNAVOIDABLE_CAUSES.includes(cause) || hasIntactReplica(observed)))
    return `${server} has skipped a replicated command, and may lack data until it is repaired or its pod is deleted`;
  const hasBetterPeer = recentReports(observed).some((one) => one.hasCaughtUp && one.canServe && !hasSickDisk(one));
  if (agent.disk?.hasFailed || (hasSickDisk(agent) && hasBetterPeer))
    return `the disk of ${server} has failed or stalls`;
  if (!agent.canServe) return `${server} is stopping, has no working gateway, or is still writing a full sync to disk`;
  return isCloseEnough(info) ? undefined : `${server} is more than ${MAX_LAG_MS} ms behind the master`;
}

function catchUp(observed: ObservedState, memory: InProgress, pausedAt: number | undefined): SwitchoverStep {
  const { now } = observed;
  const { current } = memory;
  // Writes are paused, so any offset that was read since then is final.
  const info = pausedAt === undefined ? undefined : freshInfo(localServer(observed), pausedAt);
  const waited = now - Math.max(pausedAt ?? 0, current.since);
  if (info && pausedAt !== undefined) {
    const replicas = replicasOf(observed, current);
    const chosen = replicas.find((one) => problemOf(observed, current.cause, one, info, pausedAt) === undefined);
    const preferred = replicas.find(
      (one) => recentReport(observed, one)?.canServe && recentReport(observed, one)?.hasCaughtUp,
    );
    const best = replicas.find((one) => one === chosen || one === preferred);
    if (chosen !== undefined && (chosen === best || waited >= PREFERRED_REPLICA_WAIT_MS)) {
      return poll(
        { ...memory, current: { ...current, phase: 'election', since: now, chosen } },
        'starting the election',
        {},
      );
    }
  }
  const timeout =
    current.cause === 'pod-stopping' || pausedAt === undefined ? LAST_CATCH_UP_TIMEOUT_MS : CATCH_UP_TIMEOUT_MS;
  if (waited < timeout)
    return poll(memory, 'waiting for a replica to catch up', pausedAt === undefined ? {} : { own: 0, servers: 0 });
  return fail(observed, memory, `the replica did not catch up within ${timeout / 1000} s`);
}

function awaitElection(observed: ObservedState, memory: InProgress, own: AgentReport): SwitchoverStep {
  const { now, realNow, plan } = observed;
  const { current } = memory;
  const { epoch, master } = own.term;
  if (own.isLeading) {
    const elections = current.elections + 1;
    if (elections >= MAX_ELECTIONS) return fail(observed, memory, 'this server was elected again');
    const { cause, request, candidates } = current;
    return poll(
      { ...memory, current: { cause, request, candidates, phase: 'preflight', since: now, epoch, elections } },
      'trying again',
      {},
    );
  }
  const to = addressOf(observed, master);
  const reported = reportedMaster(observed, current.since);
  const isAnnounced = reported.epoch > current.epoch && reported.votes >= majority(plan.sentinels.length);
  const pausedMs = current.pausedMs ?? (isAnnounced ? Math.round(realNow - (current.pausedAt ?? realNow)) : undefined);
  if (!isAnnounced || master === undefined || master === plan.ordinal || runningInfo(observed)?.master !== to) {
    if (own.server === 'down' || own.server === 'stopped') return fail(observed, memory, 'the server has exited');
    if (now - current.since >= ELECTION_TIMEOUT_MS)
      return fail(observed, memory, 'the election did not finish in time');
    return poll({ ...memory, current: { ...current, pausedMs } }, 'waiting for the new master', { sentinels: 50 });
  }
  const { request } = current;
  if (request && (current.phase !== 'election' || master !== (request.to ?? master))) {
    return fail(observed, memory, `a failover promoted server ${master} in the meantime`);
  }
  const writesPausedMs = pausedMs ?? 0;
  const done = { ...memory, current: undefined, lastMs: writesPausedMs };
  const step = request
    ? report(done, { id: request.id, outcome: 'switched', master, writesPausedMs })
    : poll(done, 'switched', {});
  return { ...step, log: [event('switchover-completed', { to, epoch, writesPausedMs })] };
}

function fail(observed: ObservedState, { current, ...memory }: InProgress, reason: string): SwitchoverStep {
  const wasPaused = current.pausedAt !== undefined;
  const outcome = wasPaused ? 'aborted' : 'refused';
  if (current.request) return report(memory, { id: current.request.id, outcome, reason });
  if (current.cause !== 'pod-stopping')
    return { ...idle(memory, reason), log: [event(`switchover-${outcome}`, {}, reason)] };
  const log = [event('switchover-failed', {}, `${reason}; the shutdown waits for the replicas`)];
  return releaseHook(observed, { ...idle(memory, reason), log });
}

function releaseHook(observed: ObservedState, step: SwitchoverStep, own?: AgentReport): SwitchoverStep {
  return {
    ...step,
    memory: { ...step.memory, stopping: { run: observed.server.run } },
    orders: [{ do: 'release-hook', whyNoSnapshot: whyNoSnapshot(observed, own) }],
  };
}

function report(memory: SwitchoverMemory, result: SwitchoverResult): SwitchoverStep {
  const results = [result, ...(memory.results ?? [])].slice(0, MAX_RESULTS);
  const log: AgentEvent[] =
    result.outcome === 'switched' ? [] : [event(`switchover-${result.outcome}`, {}, result.reason)];
  return { ...idle({ ...memory, results }, result.outcome), log, again: 1 };
}

function poll(memory: SwitchoverMemory, why: string, needs: PollNeeds): SwitchoverStep {
  return { ...idle(memory, why, needs), again: 20 };
}
