import type { Role } from '../../protocol/state.js';
import type { ObservedState, ServerInfo } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { addressOf, isWritable, recentReport } from '../../state/reports.js';
import { infoAt, isDetached, isSentinelElected, majority, reportedMaster, runningInfo } from '../../state/views.js';

/** The delay before a role change that has failed is sent again. */
const ROLE_RETRY_MS = 100;
/** After a stall of this length, a Sentinel may have changed the server's role without the agent noticing. */
const STALL_MS = 500;
/** The maximum age of the Sentinel replies that show that no Sentinel has changed the server's role. */
const VIEW_MAX_AGE_MS = 1000;

export interface RoleMemory {
  /** The server process and the agent's total stall time (`realNow - now`) to which the other fields apply. */
  readonly run?: string;
  readonly stalledMs?: number;
  /** The role that the agent last ordered. */
  readonly role?: Role;
  /** The number of the order, until its result arrives. */
  readonly pending?: number;
  /** Only an INFO that was requested at or after this time shows the server's current role. */
  readonly since?: number;
  /** The time since which the server has had another role than the one that the agent gave it. */
  readonly changedAt?: number;
}

/**
 * Gives the local server the role that the protocol requires. No other decision, and no other agent, changes that role.
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The server is not running, or is loading | Wait |
 * | The agent has ordered this role, and INFO shows it | None |
 * | The server is master and must be sealed, but its writes are not paused yet | Wait |
 * | `async` or `cache`: a Sentinel may have changed the role | Wait until the Sentinels report no newer epoch and no failover |
 * | The server must follow a master that is not promoted yet | Wait |
 * | Otherwise | Order the role |
 *
 * @param pausedAt when the server confirmed the current pause of writes
 */
export function decideRole(
  observed: ObservedState,
  before: RoleMemory,
  role: Role,
  pausedAt: number | undefined,
  nextNumber: () => number,
): Step<RoleMemory> {
  const { now, plan } = observed;
  const memory = withResult(observed, before);
  const info = runningInfo(observed);
  if (!info || info.loading) return idle(memory, 'the server is not available', info && { own: 50 });
  if (memory.pending !== undefined) return idle(memory, "changing the server's role");
  const { since = now } = memory;
  if (infoAt(observed) < since) return idle(memory, "querying the server's role", { own: now < since ? 50 : 0 });
  const isAsOrdered = memory.role !== undefined && showsRole(observed, info, memory.role);
  if (isAsOrdered && isSameRole(role, memory.role)) {
    return idle(memory.changedAt === undefined ? memory : { ...memory, changedAt: undefined }, role.kind);
  }
  if (!isAsOrdered && mayBeSentinelsChange(observed, info, role)) {
    const changedAt = memory.changedAt ?? now;
    const isEarly = isSameRole(role, memory.role) && now - changedAt < plan.failoverTimeout;
    if (isEarly || !haveSentinelsNothingNewer(observed, role.epoch, changedAt)) {
      return idle({ ...memory, changedAt }, "a Sentinel may have changed the server's role", { sentinels: 100 });
    }
  }
  const obstacle = whyNotYet(observed, role, pausedAt);
  if (obstacle) return idle(memory, obstacle);
  const master = role.kind === 'follower' ? addressOf(observed, role.master) : undefined;
  const number = nextNumber();
  return {
    ...idle({ ...memory, role, pending: number, changedAt: undefined }, "changing the server's role"),
    orders: [{ do: 'set-role', role, master, wasMaster: info.role === 'master', number }],
  };
}

function whyNotYet(observed: ObservedState, role: Role, pausedAt: number | undefined): string | undefined {
  if (role.kind === 'sealed' && role.staysMaster && pausedAt === undefined) return 'pausing writes';
  if (role.kind !== 'follower') return undefined;
  // A replica that connects before its master accepts replicas would wait a second for its next attempt.
  if (recentReport(observed, role.master)?.isPreparing) return "waiting for the master's promotion";
  return addressOf(observed, role.master) === undefined ? "the master's address is unknown" : undefined;
}

function withResult({ now, realNow, plan, server, results }: ObservedState, memory: RoleMemory): RoleMemory {
  const stalledMs = realNow - now;
  const hasStalled = !plan.isDurable && stalledMs - (memory.stalledMs ?? 0) > STALL_MS;
  if (memory.since === undefined || memory.run !== server.run) return { run: server.run, stalledMs, since: now };
  if (hasStalled && memory.pending === undefined) return { ...memory, stalledMs, since: now };
  const result = memory.pending === undefined ? undefined : results.get(memory.pending);
  if (result === undefined) return memory;
  if (result === 'done') return { ...memory, pending: undefined, since: now };
  return { ...memory, role: undefined, pending: undefined, since: now + ROLE_RETRY_MS };
}

function mayBeSentinelsChange(observed: ObservedState, info: ServerInfo, role: Role): boolean {
  const { isDurable, me } = observed.plan;
  return !isDurable && isWritable(observed) && !isDetached(info, me) && !showsRole(observed, info, role);
}

function haveSentinelsNothingNewer(observed: ObservedState, epoch: number, changedAt: number): boolean {
  const since = Math.max(changedAt, observed.now - VIEW_MAX_AGE_MS);
  const reported = reportedMaster(observed, since);
  const isAnswered = reported.answered >= majority(observed.plan.sentinels.length);
  return isAnswered && reported.epoch <= epoch && !isSentinelElected(observed, since);
}

/** Whether the server has confirmed the order to take `role`. */
export function hasTakenRole(memory: RoleMemory, role: Role): boolean {
  return memory.pending === undefined && isSameRole(role, memory.role);
}

/** Returns the server's INFO if the server has taken `role`, and the INFO is from after that change and shows it. */
export function infoInRole(observed: ObservedState, memory: RoleMemory, role: Role): ServerInfo | undefined {
  const info = runningInfo(observed);
  if (!info || info.loading || !hasTakenRole(memory, role)) return undefined;
  return infoAt(observed) >= (memory.since ?? Infinity) && showsRole(observed, info, role) ? info : undefined;
}

function showsRole(observed: ObservedState, info: ServerInfo, role: Role): boolean {
  if (role.kind === 'follower') return info.master === addressOf(observed, role.master);
  if (role.kind === 'leader') return role.isWritable === (info.role === 'master');
  return role.staysMaster ? info.role === 'master' : isDetached(info, observed.plan.me);
}

function isSameRole(one: Role, other: Role | undefined): boolean {
  if (one.epoch !== other?.epoch) return false;
  if (one.kind === 'sealed') return other.kind === 'sealed' && one.staysMaster === other.staysMaster;
  if (one.kind === 'leader') return other.kind === 'leader' && one.isWritable === other.isWritable;
  if (other.kind !== 'follower') return false;
  return one.master === other.master && one.isHeld === other.isHeld && one.skipsRejected === other.skipsRejected;
}
