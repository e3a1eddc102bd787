import { type AgentEvent, event } from '../common/events.js';
import { HANG_TIMEOUT_MS } from './hang.js';
import type { MemberAddress, ObservedSentinel, ObservedState } from './observed-state.js';
import type { Order, PollNeeds, Step } from './orders.js';
import type { DurableMemory } from './saved-memory.js';
import {
  SENTINEL_ORDER_RETRY_MS,
  type SentinelMemory,
  type SentinelSupervision,
  startSentinel,
} from './sentinel-start.js';
import { freshView } from './views.js';

/**
 * How long a newly started Sentinel keeps its raised `down-after-milliseconds` if it cannot reach the master. The agent
 * then restores the normal value, so that a failover becomes possible.
 *
 * If the topology has never had data, the value stays raised until the Sentinel reaches the master.
 */
const STARTUP_GRACE_MS = 10_000;
/**
 * If the master replies to the agent but not to the local Sentinel for this long, the Sentinel's connection is assumed
 * to be dead.
 */
const STUCK_LINK_MS = 3000;

/**
 * Starts and supervises the local Sentinel. The Sentinel always starts with all its peers configured, and with the
 * epochs that it has saved.
 *
 * The agent generates a new configuration file at each start, because the file that Sentinel last wrote may contain
 * stale addresses, or duplicates that keep it from starting. Only the master and the epochs are carried over.
 *
 * Before the Sentinel starts, the first matching row applies:
 *
 * | Condition | Action |
 * |---|---|
 * | The Sentinel has saved a master | Start with the saved master and epochs |
 * | No other Sentinel replies, and some reject the password or a certificate | Wait |
 * | `default` or `cache`: another Sentinel considers the master down or runs a failover | Wait as long as an election can last, because this Sentinel may have forgotten a vote. Then adopt the newest configuration |
 * | `default` or `cache`: another Sentinel is silent | Wait for its reply, at most as long as an election can last |
 * | Other Sentinels reply | Adopt the newest configuration and start |
 * | No other Sentinel is running | Start with server 0 as master, in epoch 0 |
 *
 * Epoch 0 means that the topology has never stored data. In that epoch server 0 may start empty, and its start raises
 * the epoch to 1. A Sentinel that has seen a replica in sync never starts in epoch 0. Elections start at epoch 2, so
 * that their result always outranks epoch 1.
 *
 * While the Sentinel runs:
 *
 * | Condition | Action |
 * |---|---|
 * | The running Sentinel has not reached the master yet | Raise its down-after. A failover while the pods start would fail, and delay the next attempt |
 * | For 3 s, the master has replied to the agent but not to the Sentinel | Reset the Sentinel's connections, which may date from when the master's pod was down |
 * | The Sentinel has reached the master | Restore the normal down-after |
 * | After 10 s, neither agent nor Sentinel reaches the master, and the topology has had data or a failover | Restore the normal down-after |
 * | The Sentinel has not replied for 60 s | Kill it, so that it restarts |
 */
export function decideSentinel(observed: ObservedState, memory: SentinelSupervision): Step<SentinelSupervision> {
  const { plan, sentinel } = observed;
  if (!plan.hasSentinel) return { memory, orders: [], needs: {}, why: 'no Sentinel in this pod' };
  if (sentinel.state === 'waiting') return startSentinel(observed, memory);
  return supervise(observed, memory);
}

/** Kills a hung Sentinel, unless that was ordered recently. */
function killSentinel(observed: ObservedState, memory: SentinelSupervision): Step<SentinelSupervision> {
  const { now } = observed;
  const { killedAt } = memory.sentinel;
  if (killedAt !== undefined && now - killedAt < SENTINEL_ORDER_RETRY_MS) {
    return { memory, orders: [], needs: { nearest: 1000 }, why: 'the local Sentinel was killed', again: 1000 };
  }
  return {
    memory: { ...memory, sentinel: { ...memory.sentinel, killedAt: now } },
    orders: [{ do: 'end-sentinel' }],
    needs: { nearest: 1000 },
    why: 'the local Sentinel hangs',
    log: [event('sentinel-killed', { limitMs: HANG_TIMEOUT_MS, reason: 'unresponsive' })],
  };
}

type View = NonNullable<ObservedSentinel['view']>;

/** The result of supervising a running Sentinel. It is mutable, so that several functions can add to it. */
interface StepBuilder {
  sentinel: SentinelMemory;
  durable: DurableMemory;
  why: string;
  readonly orders: Order[];
  readonly needs: PollNeeds;
  readonly log: AgentEvent[];
}

function supervise(observed: ObservedState, memory: SentinelSupervision): Step<SentinelSupervision> {
  const { now, plan, sentinel, sentinelState } = observed;
  const seen = observed.sentinels.get(plan.nearest);
  // `contact` is not used here, because it is already `silent` after one missed reply.
  const silence = seen?.pendingSince === undefined ? 0 : now - Math.max(seen.pendingSince, sentinel.since);
  if (sentinel.state === 'running' && silence >= HANG_TIMEOUT_MS) return killSentinel(observed, memory);
  const view = freshView(seen, Math.max(sentinel.since, now - 2500));
  if (sentinel.state !== 'running' || !view)
    return { memory, orders: [], needs: { nearest: 200 }, why: 'the local Sentinel does not reply yet' };
  const hadData = Boolean(sentinelState.hadData || memory.sentinel.hadDataRecorded);
  const needs: PollNeeds = hadData
    ? { nearest: memory.durable.patient ? 300 : 1000 }
    : { nearest: 300, replicas: 1000 };
  const draft: StepBuilder = {
    sentinel: memory.sentinel,
    durable: memory.durable,
    why: 'the local Sentinel is running',
    orders: [],
    needs,
    log: [],
  };
  if (!hadData && view.hasLinkedReplica) {
    draft.orders.push({ do: 'set-fact', fact: 'had-data', holds: true });
    draft.sentinel = { ...draft.sentinel, hadDataRecorded: true };
  }
  if (draft.durable.patient) awaitFirstContact(observed, view, hadData, draft);
  const isUnchanged = draft.sentinel === memory.sentinel && draft.durable === memory.durable;
  const next = isUnchanged ? memory : { sentinel: draft.sentinel, durable: draft.durable };
  return { memory: next, orders: draft.orders, needs, why: draft.why, log: draft.log };
}

/**
 * Keeps a newly started Sentinel's down-after high until it has reached the master, or `STARTUP_GRACE_MS` has passed.
 */
function awaitFirstContact(observed: ObservedState, view: View, hadData: boolean, draft: StepBuilder): void {
  const { now } = observed;
  const { graceSince, masterRepliesSince } = draft.sentinel;
  const isResponding = !view.met && isMasterResponding(observed, view.master);
  draft.why = 'the local Sentinel has not reached the master yet';
  if (!isResponding && masterRepliesSince !== undefined)
    draft.sentinel = { ...draft.sentinel, masterRepliesSince: undefined };
  if (graceSince === undefined) {
    draft.sentinel = { ...draft.sentinel, graceSince: now };
    return;
  }
  const hasExpired = (hadData || view.epoch > 0) && now - graceSince >= STARTUP_GRACE_MS;
  if (isResponding || !(view.met || hasExpired)) {
    draft.needs.servers = 1000;
    if (isResponding) reconnectIfStuck(now, draft);
    return;
  }
  draft.durable = { ...draft.durable, patient: false };
  draft.sentinel = { ...draft.sentinel, graceSince: undefined, reconnectAfter: undefined };
  draft.why = view.met
    ? 'the local Sentinel has reached the master'
    : 'the local Sentinel did not reach the master within its startup grace period';
}

/** Resets the Sentinel's connections if the master replies to this agent but not to the Sentinel. */
function reconnectIfStuck(now: number, draft: StepBuilder): void {
  const { masterRepliesSince, reconnectAfter = STUCK_LINK_MS } = draft.sentinel;
  if (masterRepliesSince === undefined) draft.sentinel = { ...draft.sentinel, masterRepliesSince: now };
  else if (now - masterRepliesSince >= reconnectAfter) {
    draft.orders.push({ do: 'reconnect-sentinel' });
    draft.log.push(event('sentinel-reconnects', { reason: 'no-link-to-reachable-master' }));
    // The interval doubles, because the Sentinel may only be slow.
    draft.sentinel = { ...draft.sentinel, masterRepliesSince: now, reconnectAfter: 2 * reconnectAfter };
  }
}

/** Whether the server has recently replied to this agent as master. */
function isMasterResponding({ servers, now }: ObservedState, master: MemberAddress): boolean {
  const seen = servers.get(master);
  return seen?.contact === 'answered' && seen.info?.role === 'master' && now - (seen.answeredAt ?? -Infinity) < 2500;
}
