import { event } from '../events.js';
import { isFirstStart, recordFirstStart } from './first-start.js';
import type { DurableMemory } from './memory.js';
import type { Contact, MemberAddress, ObservedState } from './observed-state.js';
import { type Order, type Step, withMemory } from './orders.js';
import { classifyPeers } from './peers.js';
import { hasData } from './position.js';
import {
  MAX_OBSERVATION_AGE_MS,
  type StartContext,
  setAside,
  startCandidate,
  startMaster,
  wait,
} from './start-orders.js';
import { freshInfo, majority, reportedMaster } from './views.js';

/**
 * How long a former master delays its own start while another server does not reply, because that server may be a
 * promotable replica. Even a busy server replies within this time.
 */
const SILENT_PEER_WAIT_MS = 5000;
/**
 * How long a master with an outdated data file delays its start, in addition to `whenAbandonedAfter`. This gives the
 * other servers time to elect a new master.
 */
const PEER_ELECTION_MS = 20_000;
/**
 * If the server is still not running this long after the agent ordered its start, the agent decides again how to start
 * it.
 */
const START_TIMEOUT_MS = 5000;

export interface StartMemory {
  /** The time at which another server, which may be a promotable replica, stopped replying. */
  readonly silentSince?: number;
  /**
   * The time at which the agent began to delay the server's start because its data is missing or outdated. Set only
   * while the Sentinels report this server as master and no replica can be promoted.
   */
  readonly emptySince?: number;
  /** The start of the current period in which the reported master is down and no replica can be promoted. */
  readonly abandonedSince?: number;
  /**
   * The progress of a new topology's first start. Before the master starts, the Sentinels must record that start by
   * storing epoch 1.
   */
  readonly firstStartProgress?: {
    readonly phase: 'announce' | 'flush' | 'check';
    readonly number: number;
    readonly since: number;
  };
  /** The time at which the agent ordered the server to start. */
  readonly startedAt?: number;
}

export interface StartState {
  readonly start: StartMemory;
  readonly durable: DurableMemory;
}

/**
 * Decides whether the local server may start, and in which role. This check (the guard) prevents the worst failure: a
 * master restarts empty, and its replicas sync the empty data set.
 *
 * If the Sentinels report this server as master, the server stays down until they report another master, or until it is
 * clear that no other server can take its place. While it is down, a replica with the data is promoted. If the state is
 * unclear, the server waits, and each new reply triggers another decision.
 *
 * The first matching row applies.
 *
 * | Master that the Sentinels report | Condition | Action |
 * |---|---|---|
 * | Unknown | No majority of the Sentinels replies, or they report two masters in one epoch | Wait |
 * | Any | The data file is from a newer or different engine | Do not start. The file is intact and stays in place |
 * | This server | Another server is master or promotable | Wait for the failover |
 * | This server | Another server is alive but does not report its role | Wait |
 * | This server | Another server is silent | Wait up to 5 s |
 * | This server | This server's data is complete | Start as master |
 * | This server | It has no data, and this is the topology's first start | Record the first start in the Sentinels, then start as master |
 * | This server | An operator ran `promote` | Start as master |
 * | This server | Its data file predates its last full sync | Start as master after `whenAbandonedAfter` plus 20 s. With `promote-if-certain`, keep waiting |
 * | This server | It has no data, and `whenEmpty` is `start` | Start as an empty master after `whenEmptyAfter` |
 * | This server | It has no data | Wait for the other servers or an operator |
 * | Another server | That server replies as master | Start as its replica |
 * | Another server | Some other server is master or promotable | Wait for the failover |
 * | Another server | A server is alive but does not report its role | Wait, unless an operator ran `promote` |
 * | Another server | No master for `whenAbandonedAfter`, or an operator ran `promote` | Start as a candidate |
 *
 * A server with a damaged file counts as empty, and moves the file aside when it starts.
 */
export function decideStart(observed: ObservedState, memory: StartState, nextNumber: () => number): Step<StartState> {
  const step = guard(observed, memory.start, nextNumber);
  return withMemory(step, { start: step.memory, durable: resetDurableOnStart(memory.durable, step.orders) });
}

/**
 * Clears the fields of `durable` that describe the previous server process, if `orders` start a new one. Otherwise
 * returns `durable` unchanged.
 */
export function resetDurableOnStart(durable: DurableMemory, orders: readonly Order[]): DurableMemory {
  for (const order of orders) {
    if (order.do !== 'start-server') continue;
    const { position } = order;
    return { ...durable, seenAsMaster: false, linked: false, fenced: false, candidate: position && { position } };
  }
  return durable;
}

function guard(observed: ObservedState, memory: StartMemory, nextNumber: () => number): Step<StartMemory> {
  const { server, now, plan } = observed;
  if (server.state !== 'waiting') return { memory: EMPTY_MEMORY, orders: [], needs: {}, why: `server ${server.state}` };
  const { startedAt } = memory;
  if (startedAt !== undefined && startedAt >= server.since && now - startedAt < START_TIMEOUT_MS) {
    return { memory, orders: [], needs: {}, why: 'start requested', again: 100 };
  }
  const since = Math.max(server.since, now - MAX_OBSERVATION_AGE_MS);
  const reported = reportedMaster(observed, since);
  const required = majority(plan.sentinels.length);
  const step = { observed, memory, reported, peers: classifyPeers(observed, since), since, nextNumber };
  if (reported.answered < required) {
    const denied = plan.sentinels.filter((address) => observed.sentinels.get(address)?.contact === 'denied');
    const untrusted = plan.sentinels.filter((address) => observed.sentinels.get(address)?.contact === 'untrusted');
    const more =
      (denied.length > 0 ? `; ${DENIED_MESSAGE} ${denied.join(' ')}` : '') +
      (untrusted.length > 0 ? `; ${UNTRUSTED_MESSAGE} ${untrusted.join(' ')}` : '');
    return wait(
      { ...memory, abandonedSince: undefined },
      `${reported.answered} of ${plan.sentinels.length} Sentinels reply, and ${required} are required${more}`,
    );
  }
  if (!reported.master) return wait(memory, `the Sentinels report two masters in epoch ${reported.epoch}`);
  return reported.master === plan.me ? asReportedMaster(step) : asNonMaster(step, reported.master);
}

const EMPTY_MEMORY: StartMemory = {};
const DENIED_MESSAGE =
  "a changed password takes up to two minutes to reach all pods. These members refuse this pod's password:";
const UNTRUSTED_MESSAGE = 'a certificate error prevents connections to';
const OPAQUE_MESSAGES: Partial<Record<Contact, string>> = {
  denied: DENIED_MESSAGE,
  untrusted: UNTRUSTED_MESSAGE,
  busy: 'these servers are up, but too busy to report their role:',
};

function describeOpaquePeers(observed: ObservedState, addresses: readonly MemberAddress[]): string {
  const contact = observed.servers.get(addresses[0] as MemberAddress)?.contact ?? 'busy';
  return `${OPAQUE_MESSAGES[contact]} ${addresses.join(' ')}`;
}

function asReportedMaster(context: StartContext): Step<StartMemory> {
  const { observed, reported, peers: seen } = context;
  const { data, plan, now } = observed;
  const isComplete = hasData(observed) && !data.outdated;
  const silentSince = seen.silent.length > 0 ? (context.memory.silentSince ?? now) : undefined;
  const noServerHasData = !seen.master && !seen.promotable && !isComplete;
  const { emptySince: before, firstStartProgress, startedAt } = context.memory;
  const memory: StartMemory = {
    silentSince,
    emptySince: noServerHasData ? before : undefined,
    abandonedSince: undefined,
    firstStartProgress,
    startedAt,
  };
  const epoch = `(epoch ${reported.epoch})`;
  if (seen.master) {
    return wait(memory, `another server is master: ${seen.master}. The Sentinels still report this server ${epoch}`);
  }
  if (seen.promotable) {
    return wait(
      memory,
      `staying down so that a replica that has the data, such as ${seen.promotable}, can be promoted ${epoch}`,
    );
  }
  if (seen.opaque.length > 0) return wait(memory, describeOpaquePeers(observed, seen.opaque));
  if (seen.unknown.length > 0) return wait(memory, `querying ${seen.unknown.join(' ')}`);
  if (silentSince !== undefined && now - silentSince < SILENT_PEER_WAIT_MS) {
    const limit = `delaying this server's start by up to ${SILENT_PEER_WAIT_MS / 1000} s`;
    return wait(
      memory,
      `no reply from ${seen.silent.join(' ')}, which may have the data and could become master; ${limit}`,
    );
  }
  if (data.there && data.foreign) return wait(memory, `${data.fault}`);
  if (isComplete) return startMaster(context, memory, { reason: 'no-other-server-eligible' });
  if (!hasData(observed) && isFirstStart(context)) return recordFirstStart(context, memory);
  if (observed.promoteOrdered) {
    return startMaster(context, memory, { reason: 'manual-promotion', loss: 'writes-only-on-other-servers' });
  }
  const emptySince = memory.emptySince ?? now;
  if (hasData(observed)) return asOutdatedMaster(context, { ...memory, emptySince }, now - emptySince);
  if (plan.whenEmpty === 'start') {
    const after = plan.whenEmptyAfter;
    if (now - emptySince >= after)
      return startMaster(context, memory, { reason: 'no-server-has-data', afterMs: after });
    return wait(
      { ...memory, emptySince },
      `this master has lost its data, and no other server has any. It starts empty after ${after / 1000} s`,
    );
  }
  return wait(
    { ...memory, emptySince },
    `this master has lost its data, and no server with data is up. A majority of the other servers can elect a new master after ` +
      `${plan.whenAbandonedAfter / 1000} s. If all servers have lost their data, run promote (see the runbook)`,
  );
}

/**
 * Decides whether a master may start although its data file predates its last full sync. Its former replicas may have
 * writes that the file lacks.
 */
function asOutdatedMaster(context: StartContext, memory: StartMemory, waited: number): Step<StartMemory> {
  const { plan } = context.observed;
  const file = "this master's data file is older than its last full sync";
  const others = `A majority of the other servers can elect a new master after ${plan.whenAbandonedAfter / 1000} s`;
  if (plan.whenAbandoned === 'promote-if-certain') {
    return wait(memory, `${file}. ${others}. If none is elected, run promote (see the runbook)`);
  }
  const after = plan.whenAbandonedAfter + PEER_ELECTION_MS;
  if (waited >= after) {
    const loss = 'writes-since-last-full-sync';
    return startMaster(context, memory, { reason: 'no-other-master-elected', afterMs: after, loss });
  }
  return wait(
    memory,
    `${file}. ${others}. If none is elected, this server starts from its file after ${after / 1000} s`,
  );
}

function asNonMaster(context: StartContext, master: string): Step<StartMemory> {
  const { observed, reported, peers: seen, since } = context;
  const { data, plan, now } = observed;
  const { abandonedSince: before, firstStartProgress, startedAt } = context.memory;
  const memory: StartMemory = {
    silentSince: undefined,
    emptySince: undefined,
    abandonedSince: before,
    firstStartProgress,
    startedAt,
  };
  if (data.there && data.foreign) return wait(memory, `${data.fault}`);
  // The reported server must confirm its role. An old master that has not been demoted yet may reply as master too.
  if (freshInfo(observed.servers.get(master), since)?.role === 'master') {
    const orders: Order[] = [];
    if (!hasData(observed)) orders.push({ do: 'set-fact', fact: 'incomplete', holds: true });
    orders.push({ do: 'set-fact', fact: 'first-start', holds: false });
    if (observed.promoteOrdered) orders.push({ do: 'forget-promote' });
    orders.push({ do: 'start-server', as: 'replica', master, setAside: data.fault !== undefined });
    return {
      memory: { startedAt: now },
      orders,
      needs: {},
      why: `starting as a replica of ${master}`,
      log: [event('start-replica', { master, epoch: reported.epoch, ...setAside(data.fault) })],
    };
  }
  if (seen.master || seen.promotable) {
    return wait(
      { ...memory, abandonedSince: undefined },
      `${master} has not confirmed that it is master: a failover is in progress (epoch ${reported.epoch})`,
    );
  }
  if (seen.opaque.length > 0 && !observed.promoteOrdered) {
    return wait({ ...memory, abandonedSince: undefined }, describeOpaquePeers(observed, seen.opaque));
  }
  if (seen.unknown.length > 0) return wait(memory, `querying ${seen.unknown.join(' ')}`);
  const abandonedSince = memory.abandonedSince ?? now;
  const after = plan.whenAbandonedAfter;
  if (observed.promoteOrdered) return startCandidate(context, master, { reason: 'manual-promotion' });
  if (now - abandonedSince >= after) {
    return startCandidate(context, master, { reason: 'master-unavailable', afterMs: after });
  }
  return wait(
    { ...memory, abandonedSince },
    `the last master ${master} is not back, and no replica is eligible for promotion. The most up-to-date server can be promoted after ${after / 1000} s`,
  );
}
