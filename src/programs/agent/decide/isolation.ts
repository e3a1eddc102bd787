import { event } from '../events.js';
import { PROMOTABLE_PRIORITY } from './maintenance.js';
import type { DurableMemory } from './memory.js';
import type { ObservedState, PollState, ServerInfo } from './observed-state.js';
import { idle, type Step } from './orders.js';
import { freshInfo, infoAt, majority, otherServers, receivesFromMaster, runningInfo } from './views.js';

/**
 * How long a server or Sentinel must be silent to count as unreachable. A replica must also be isolated for this long
 * before its `replica-priority` is set to 0. The value lets a connection attempt succeed despite one lost packet.
 */
const ISOLATION_TIMEOUT_MS = 2000;
/** The polling interval while the replica receives nothing from its master. */
const ISOLATION_POLL_MS = 500;
/**
 * After a network partition has ended, how long a replica waits for a majority of the servers to reply. It then becomes
 * promotable again anyway, because every running server would have replied by then.
 */
const REJOIN_WAIT_MS = 5000;

export interface IsolationMemory {
  /**
   * The time at which the replica became isolated. Either it reaches neither its master nor a majority of the servers
   * or Sentinels, or its replication link is down although the master replies to the agent.
   */
  readonly isolatedSince?: number;
  /**
   * The time at which an isolated replica reached a majority of the Sentinels again. It is cleared if the replica finds
   * a master, or a server with a higher offset.
   */
  readonly reconnectedSince?: number;
  /** The time at which the agent last set the replica priority. */
  readonly orderedAt?: number;
}

export interface IsolationState {
  readonly cutOff: IsolationMemory;
  readonly durable: DurableMemory;
}

/**
 * Sets the `replica-priority` of an isolated replica to 0, because the replica misses writes. If the master died, the
 * local Sentinel could otherwise promote this replica before it has discovered a better one.
 *
 * The last surviving replica also appears isolated. The agent therefore reconsiders the priority once it reaches the
 * other members again.
 *
 * In `strict`, a replica that cannot connect to a running master counts as isolated too. After a certificate expires,
 * for example, the Sentinels consider that master down, and would promote any replica that they reach.
 *
 * | Condition | Action |
 * |---|---|
 * | The server is not a replica, is a candidate, or receives data from its master | Clear the isolated state |
 * | The master sends nothing, and for 2 s neither a majority of Sentinels nor of servers has replied | Mark as isolated: set priority 0 |
 * | `strict`: the link has been down for 2 s although the agent gets a reply or a certificate error from the master | Mark as isolated: set priority 0 |
 * | The replica is marked as isolated, and no majority of the Sentinels is reachable | Keep priority 0 |
 * | It is marked, and another server is master or has a higher offset | Keep priority 0 |
 * | `strict`: it is marked, and connections to the master fail with a certificate error | Keep priority 0 |
 * | It is marked, and has the highest offset among a majority of the servers | Restore priority 100 |
 * | It is marked, has waited 5 s for a majority of the servers, and found no higher offset | Restore priority 100 |
 */
export function decideIsolation(observed: ObservedState, { cutOff, durable }: IsolationState): Step<IsolationState> {
  if (observed.server.state !== 'running' || durable.candidate)
    return idle(endIsolation(durable), 'no replica is running');
  const info = runningInfo(observed);
  // A restarted agent has no INFO yet. It must keep the durable isolated state until it has one.
  if (!info) return idle({ cutOff: EMPTY_MEMORY, durable }, 'querying the local server');
  if (info.role !== 'replica') return idle(endIsolation(durable), 'not a replica');
  if (receivesFromMaster(info)) return idle(endIsolation(durable), 'the master is reachable');
  const needs = { own: ISOLATION_POLL_MS, servers: ISOLATION_POLL_MS, sentinels: ISOLATION_POLL_MS };
  const step = durable.cutOff ? whileIsolated : whileConnected;
  return { ...step(observed, { cutOff, durable }, info), needs };
}

function whileConnected(
  observed: ObservedState,
  { cutOff, durable }: IsolationState,
  info: ServerInfo,
): Step<IsolationState> {
  const { now, plan } = observed;
  const isIsolated =
    countReachable(observed, 'sentinels') < majority(plan.sentinels.length) &&
    countReachable(observed, 'servers') < majority(plan.servers.length);
  const isLinkBroken =
    plan.strict &&
    !info.linkUp &&
    (freshInfo(observed.servers.get(info.master), now - 2 * ISOLATION_POLL_MS)?.role === 'master' ||
      isMasterUntrusted(observed, info));
  if (!(isIsolated || isLinkBroken) || info.priority === 0)
    return idle({ cutOff: EMPTY_MEMORY, durable }, 'the master is unreachable');
  const isolatedSince = cutOff.isolatedSince ?? now;
  if (now - isolatedSince < ISOLATION_TIMEOUT_MS)
    return {
      ...idle(
        { cutOff: { isolatedSince }, durable },
        isIsolated ? 'no other member replies' : 'the master replies, but the replication link is down',
      ),
      again: ISOLATION_POLL_MS,
    };
  return setPriority(observed, 0, EMPTY_MEMORY, { ...durable, cutOff: true }, 'isolated');
}

function whileIsolated(
  observed: ObservedState,
  { cutOff, durable }: IsolationState,
  info: ServerInfo,
): Step<IsolationState> {
  const { now, plan } = observed;
  const { orderedAt } = cutOff;
  // Only an INFO from after the last order shows whether that order took effect.
  const isInfoCurrent = orderedAt === undefined || infoAt(observed) - orderedAt >= ISOLATION_POLL_MS;
  const stayIsolated = (why: string, reconnectedSince?: number): Step<IsolationState> =>
    info.priority > 0 && isInfoCurrent
      ? setPriority(observed, 0, { reconnectedSince }, durable, 'isolated')
      : { ...idle({ cutOff: { orderedAt, reconnectedSince }, durable }, why), again: ISOLATION_POLL_MS };
  if (countReachable(observed, 'sentinels') < majority(plan.sentinels.length)) return stayIsolated('isolated');
  const all = otherServers(observed).map((address) =>
    freshInfo(observed.servers.get(address), now - ISOLATION_TIMEOUT_MS),
  );
  const hasBetterServer = all.some((other) => other && (other.role === 'master' || other.offset > info.offset));
  if (hasBetterServer) return stayIsolated('this replica was isolated, and another server is more up to date');
  if (plan.strict && isMasterUntrusted(observed, info))
    return stayIsolated('its master is running, but a certificate error prevents a connection');
  const reconnectedSince = cutOff.reconnectedSince ?? now;
  const isBest = all.filter((other) => other !== undefined).length + 1 >= majority(plan.servers.length);
  if (!isBest && now - reconnectedSince < REJOIN_WAIT_MS)
    return stayIsolated(
      'this replica was isolated, and is waiting for servers that may be more up to date',
      reconnectedSince,
    );
  const why = isBest ? 'most-up-to-date' : 'no-better-replica-reachable';
  if (!isInfoCurrent)
    return { ...idle({ cutOff: { orderedAt, reconnectedSince }, durable }, why), again: ISOLATION_POLL_MS };
  return info.priority > 0
    ? idle(endIsolation(durable), why)
    : setPriority(observed, PROMOTABLE_PRIORITY, { reconnectedSince }, durable, why);
}

/**
 * Returns a step that sets the replica priority. The order is repeated until INFO confirms it, because nothing else
 * would correct the priority.
 */
function setPriority(
  observed: ObservedState,
  value: number,
  cutOff: IsolationMemory,
  durable: DurableMemory,
  reason: string,
): Step<IsolationState> {
  return {
    memory: { cutOff: { ...cutOff, orderedAt: observed.now }, durable },
    orders: [{ do: 'set-priority', value }],
    needs: {},
    why: reason,
    log: [event('priority', { value, reason })],
    again: ISOLATION_POLL_MS,
  };
}

/** Whether the replica's master is running, but the TLS handshake with it fails. */
function isMasterUntrusted({ servers }: ObservedState, { master }: ServerInfo): boolean {
  return servers.get(master)?.contact === 'untrusted';
}

const EMPTY_MEMORY: IsolationMemory = {};

function endIsolation(durable: DurableMemory): IsolationState {
  return { cutOff: EMPTY_MEMORY, durable: durable.cutOff ? { ...durable, cutOff: undefined } : durable };
}

/** Counts the servers or Sentinels that replied recently, including this pod's. */
function countReachable(observed: ObservedState, kind: 'servers' | 'sentinels'): number {
  let count = 0;
  for (const seen of (observed[kind] as ReadonlyMap<string, PollState>).values()) {
    if (seen.contact !== 'refused' && (seen.answeredAt ?? -Infinity) >= observed.now - ISOLATION_TIMEOUT_MS) count++;
  }
  return count;
}
