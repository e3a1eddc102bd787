import { event } from '../events.js';
import { hasStalledTooLong, newElection, stepElection } from './election.js';
import type { MemberAddress, ObservedServer, ObservedState, ServerInfo } from './observed-state.js';
import type { PollNeeds, Step } from './orders.js';
import {
  announceNewMaster,
  awaitAgreement,
  awaitSentinelFailover,
  finishSwitchover,
  requestSentinelFailover,
} from './switchover-completion.js';
import type {
  SwitchoverBegun,
  SwitchoverCatchingUp,
  SwitchoverElecting,
  SwitchoverPausing,
  SwitchoverPhase,
  SwitchoverPromoting,
} from './switchover-phases.js';
import { freshInfo, isOpaque, isServerDown, isSilent, localServer, otherServers } from './views.js';

/** How long to wait for a replica to catch up. A replica that is in sync is only a few milliseconds behind. */
const CATCH_UP_TIMEOUT_MS = 5000;
/** How long to wait for the preferred replica before any replica that has caught up is chosen. */
const PREFERRED_REPLICA_WAIT_MS = 150;
/** A replica that does not reply within this time is skipped. */
const REPLICA_REPLY_TIMEOUT_MS = 500;
const LOCAL_REPLY_TIMEOUT_MS = 2000;
/**
 * The part of the pod's termination grace period that is reserved for the server's shutdown. It is also the shortest
 * timeout that a switchover passes to CLIENT PAUSE.
 */
const SHUTDOWN_RESERVE_MS = 10_000;
/** The minimum time that must be left in the pause of writes for a switchover to promote a replica. */
const MIN_REMAINING_PAUSE_MS = 3000;

/**
 * Performs a switchover before the master's pod stops, without losing an acknowledged write. A plain SENTINEL FAILOVER
 * would lose the writes that the old master accepts until it is demoted, and would be up to a second slower.
 *
 * Clients are unaffected until writes are paused. A replica is promoted only once it has every write. Every phase has a
 * timeout.
 *
 * If the switchover fails after the pause, writes stay paused, and the server waits for its replicas when it shuts down
 * (`shutdown-timeout`). This costs availability but no data.
 *
 * | Phase | Action | If that fails |
 * |---|---|---|
 * | `begin` | Check within 2 s that the server is master, and find the connected, promotable replicas | Stop without a switchover |
 * | `elect` | Win an election among the Sentinels | Continue, and use `by-sentinel` instead of `promote` |
 * | `pause` | Pause writes | Stop without a switchover |
 * | `catch-up` | Wait up to 5 s for a replica to reach the master's offset. Prefer the lowest ordinal, which a rolling update replaces last | Stop with writes paused |
 * | `promote` | Promote that replica, unless the agent has stalled since the election | Use `by-sentinel` |
 * | `agree` | Announce the new master, reconfigure all servers, disconnect clients, and wait up to 15 s for a majority of the Sentinels | Stop with writes paused |
 * | `by-sentinel` | With writes still paused, request a Sentinel failover every 2 s for up to 15 s, unless the chosen replica is already master | Stop with writes paused |
 *
 * If the server dies before the promotion, `decideCrash` takes over. If it dies later, the switchover continues.
 *
 * Proxies find the new master slightly later than clients that ask the Sentinels, and a demoted server would reject
 * their writes with READONLY. If a proxy is in use, the old master therefore stays a master with paused writes until
 * the proxies have switched. It then disconnects its clients a second time.
 */
export function decidePlannedStop(
  observed: ObservedState,
  memory: SwitchoverPhase,
  nextNumber: () => number,
): Step<SwitchoverPhase> {
  if (observed.stopRequestedAt === undefined) {
    const { phase, lastMs } = memory;
    return {
      memory: phase === undefined ? memory : { lastMs },
      orders: [],
      needs: {},
      why: 'no switchover was requested',
    };
  }
  return stepSwitchover(observed, memory, nextNumber);
}

/** Advances a switchover by one step. It serves both the preStop hook and `cdkrs switchover`. */
export function stepSwitchover(
  observed: ObservedState,
  memory: SwitchoverPhase,
  nextNumber: () => number,
): Step<SwitchoverPhase> {
  const { now } = observed;
  if (memory.phase === 'over') return { memory, orders: [], needs: {}, why: 'the pod may stop' };
  const current = memory.phase === undefined ? { phase: 'begin' as const, since: now, lastMs: memory.lastMs } : memory;
  if (!isPromoting(current) && current.phase !== 'by-sentinel' && isServerDown(observed)) {
    return finishSwitchover(
      current,
      'the server has exited',
      current.phase === 'begin' ? [] : [event('switchover-interrupted', { reason: 'server-exited' })],
    );
  }
  switch (current.phase) {
    case 'begin':
      return begin(observed, current);
    case 'elect':
      return elect(observed, current, nextNumber);
    case 'pause':
      return awaitPause(observed, current);
    case 'catch-up':
      return catchUp(observed, current, nextNumber);
    case 'promote':
      return awaitPromotion(observed, current, nextNumber);
    case 'agree':
      return awaitAgreement(observed, current, nextNumber);
    case 'by-sentinel':
      return awaitSentinelFailover(observed, current, nextNumber);
  }
}

/**
 * Whether a switchover is past its first phase (`begin`), or has ended. If so, no other part of the agent may change
 * the master.
 */
export function isSwitchingOver({ phase }: SwitchoverPhase): boolean {
  return phase !== undefined && phase !== 'begin';
}

/** Whether the switchover has ordered a promotion, so that it must finish even if the old master exits. */
export function isPromoting({ phase }: SwitchoverPhase): boolean {
  return phase === 'promote' || phase === 'agree';
}

function begin(observed: ObservedState, memory: SwitchoverBegun): Step<SwitchoverPhase> {
  const { now, plan } = observed;
  const { since } = memory;
  const info = freshInfo(localServer(observed), since);
  const needs: PollNeeds = { own: 20, servers: 20, sentinels: 0 };
  if (!info) {
    if (now - since < LOCAL_REPLY_TIMEOUT_MS)
      return { memory, orders: [], needs, why: 'querying the local server', again: 50 };
    return finishSwitchover(memory, 'the server does not reply', [
      event('switchover-skipped', { reason: 'server-unresponsive' }, '; stopping without a switchover'),
    ]);
  }
  if (info.role !== 'master') return finishSwitchover(memory, 'not master');
  const candidates: MemberAddress[] = [];
  for (const address of otherServers(observed)) {
    const seen = observed.servers.get(address);
    const replicaInfo = freshInfo(seen, since);
    if (replicaInfo) {
      if (isPromotableReplica(replicaInfo, plan.me) && replicaInfo.linkUp && !replicaInfo.syncing)
        candidates.push(address);
    } else if (!isSkippable(seen, now, since) && now - since < LOCAL_REPLY_TIMEOUT_MS) {
      return { memory, orders: [], needs, why: `querying ${address}`, again: 50 };
    }
  }
  if (candidates.length === 0) {
    return finishSwitchover(memory, 'no replica to promote', [
      event(
        'no-eligible-replica',
        {},
        ': no replica is connected and eligible for promotion; stopping without a switchover',
      ),
    ]);
  }
  return startElection(observed, memory, candidates);
}

/**
 * Starts the election in which the Sentinels authorize the switchover. The election comes before the pause of writes,
 * so that an unreachable Sentinel cannot lengthen the pause.
 */
export function startElection(
  observed: ObservedState,
  { lastMs }: SwitchoverPhase,
  candidates: readonly MemberAddress[],
): Step<SwitchoverPhase> {
  const { now, plan } = observed;
  return {
    memory: { lastMs, phase: 'elect', since: now, candidates, election: newElection(observed, plan.me) },
    orders: [],
    needs: { sentinels: 0 },
    why: 'electing',
    log: [event('switchover-started', { from: plan.me, to: candidates.join(',') })],
    again: 20,
  };
}

/** Whether the server is a promotable replica of `master`. Offsets from another master are not comparable. */
function isPromotableReplica(info: ServerInfo, master: MemberAddress): boolean {
  return info.role === 'replica' && info.priority > 0 && info.master === master;
}

/**
 * Whether a replica can be skipped because it is silent, refuses connections or rejects the agent. Only requests made
 * for this switchover count, because an earlier failure may be long out of date.
 */
function isSkippable(seen: ObservedServer | undefined, now: number, since: number): boolean {
  if (now - since >= REPLICA_REPLY_TIMEOUT_MS && isSilent(seen, now, REPLICA_REPLY_TIMEOUT_MS)) return true;
  return seen !== undefined && seen.askedAt >= since && (isOpaque(seen) || seen.contact === 'refused');
}

function elect(observed: ObservedState, memory: SwitchoverElecting, nextNumber: () => number): Step<SwitchoverPhase> {
  const step = stepElection(observed, memory.election, nextNumber);
  if (step.outcome === 'pending') {
    return {
      memory: { ...memory, election: step.election },
      orders: step.orders,
      needs: step.needs,
      why: step.why,
      again: 20,
    };
  }
  const number = nextNumber();
  const epoch = step.outcome === 'elected' ? step.epoch : undefined;
  const ms = Math.max(SHUTDOWN_RESERVE_MS, observed.plan.grace - SHUTDOWN_RESERVE_MS);
  return {
    memory: {
      ...memory,
      phase: 'pause',
      epoch,
      number,
      since: observed.now,
      pausedAt: observed.realNow,
      pausedUntil: observed.realNow + ms,
    },
    orders: [{ do: 'pause', ms, number }],
    needs: {},
    why: 'pausing writes',
    ...(step.outcome === 'lost' && {
      log: [event('switchover-not-elected', { reason: step.why.replaceAll(' ', '-') })],
    }),
    again: 20,
  };
}

function awaitPause(observed: ObservedState, memory: SwitchoverPausing): Step<SwitchoverPhase> {
  const result = observed.results.get(memory.number);
  if (result === 'done') {
    return {
      memory: { ...memory, phase: 'catch-up', since: observed.now },
      orders: [],
      needs: { own: 0, servers: 0 },
      why: 'writes are paused',
      again: 5,
    };
  }
  if (result === undefined && observed.now - memory.since < LOCAL_REPLY_TIMEOUT_MS) {
    return { memory, orders: [], needs: {}, why: 'pausing writes', again: 20 };
  }
  const reason = result === 'refused' ? 'pause-refused' : 'pause-unconfirmed';
  return finishSwitchover(memory, 'writes cannot be paused', [
    event('switchover-skipped', { reason }, '; stopping without a switchover'),
  ]);
}

function catchUp(
  observed: ObservedState,
  memory: SwitchoverCatchingUp,
  nextNumber: () => number,
): Step<SwitchoverPhase> {
  const { now } = observed;
  const { since, candidates, epoch } = memory;
  // Writes are paused, so any offset that was read since then is final.
  const localInfo = freshInfo(localServer(observed), since);
  const waited = now - since;
  const waiting: Step<SwitchoverPhase> = {
    memory,
    orders: [],
    needs: { own: 0, servers: 0 },
    why: 'waiting for a replica to catch up',
    again: 10,
  };
  if (!localInfo) {
    return waited < CATCH_UP_TIMEOUT_MS
      ? waiting
      : finishSwitchover(memory, 'the server does not reply', [
          event('switchover-failed', { reason: 'server-unresponsive' }),
        ]);
  }
  // Poll each replica directly, because the master's record of its offset is up to a second old.
  const ready = candidates.filter((address) => {
    const replicaInfo = freshInfo(observed.servers.get(address), since);
    return (
      replicaInfo !== undefined &&
      isPromotableReplica(replicaInfo, observed.plan.me) &&
      replicaInfo.offset >= localInfo.offset
    );
  });
  const chosen = ready.includes(candidates[0] as string) || waited >= PREFERRED_REPLICA_WAIT_MS ? ready[0] : undefined;
  if (!chosen) {
    if (waited < CATCH_UP_TIMEOUT_MS) return waiting;
    const log = [
      event(
        'switchover-failed',
        { reason: 'no-replica-caught-up' },
        '; writes stay paused, and the shutdown waits for the replicas',
      ),
    ];
    return finishSwitchover(memory, 'no replica caught up', log);
  }
  if (observed.realNow >= memory.pausedUntil - MIN_REMAINING_PAUSE_MS) {
    return finishSwitchover(memory, 'the write pause is about to expire', [
      event('switchover-failed', { reason: 'pause-expiring' }),
    ]);
  }
  if (epoch === undefined || hasStalledTooLong(observed, memory.election)) {
    return requestSentinelFailover(observed, memory, chosen, 'not-elected');
  }
  const number = nextNumber();
  return {
    memory: { ...memory, phase: 'promote', chosen, epoch, number, since: now },
    orders: [{ do: 'follow', server: chosen, number }],
    needs: {},
    why: `promoting ${chosen}`,
    again: 20,
  };
}

function awaitPromotion(
  observed: ObservedState,
  memory: SwitchoverPromoting,
  nextNumber: () => number,
): Step<SwitchoverPhase> {
  const { now, results } = observed;
  const { chosen, since } = memory;
  const result = results.get(memory.number);
  // The reply to the promotion may be lost, so the replica's role counts too.
  const isMaster = freshInfo(observed.servers.get(chosen), since)?.role === 'master';
  if (hasStalledTooLong(observed, memory.election))
    return requestSentinelFailover(observed, memory, chosen, 'agent-stalled');
  if (result === 'done' || isMaster) return announceNewMaster(observed, memory, nextNumber);
  if (now - since < 2000 && result !== 'refused') {
    return { memory, orders: [], needs: { servers: 50 }, why: `promoting ${chosen}`, again: 20 };
  }
  return requestSentinelFailover(observed, memory, chosen, 'replica-not-promoted');
}
