import { HANG_TIMEOUT_MS } from '../../health/decide/hang.js';
import { type AgentEvent, event } from '../../state/events.js';
import type { MasterView, MemberAddress, ObservedState, SentinelEpochs } from '../../state/observed-state.js';
import { idle, type Order, type PollNeeds, PROCESS_ORDER_RETRY_MS, type Step } from '../../state/orders.js';
import type { SavedMemory } from '../../state/saved-memory.js';
import { freshView, isOpaque, isSilent, reportedMaster } from '../../state/views.js';
import { awaitsSentinels, isCutoverPending, PASSIVE_DOWN_AFTER_MS } from './passive.js';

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
 * | `async` or `cache`: another Sentinel considers the master down or runs a failover | Wait as long as an election can last, because this Sentinel may have forgotten a vote. Then adopt the newest configuration |
 * | `async` or `cache`: another Sentinel is silent | Wait for its reply, at most as long as an election can last |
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
 */
export function decideSentinel(observed: ObservedState, memory: SentinelSupervision): Step<SentinelSupervision> {
  const { plan, sentinel } = observed;
  if (!plan.hasSentinel) return idle(memory, 'no Sentinel in this pod');
  if (sentinel.state === 'waiting') return startSentinel(observed, memory);
  return supervise(observed, memory);
}

/** Whether the local Sentinel has not replied for so long that it must be killed. */
export function isSentinelHung({ now, plan, sentinel, sentinels }: ObservedState): boolean {
  // `contact` is not used here, because it is already `silent` after one missed reply.
  const pendingSince = sentinels.get(plan.nearest)?.pendingSince;
  return pendingSince !== undefined && now - Math.max(pendingSince, sentinel.since) >= HANG_TIMEOUT_MS;
}

/** The result of supervising a running Sentinel. It is mutable, so that several functions can add to it. */
interface StepBuilder {
  sentinel: SentinelMemory;
  saved: SavedMemory;
  why: string;
  readonly orders: Order[];
  readonly needs: PollNeeds;
  readonly log: AgentEvent[];
}

function supervise(observed: ObservedState, memory: SentinelSupervision): Step<SentinelSupervision> {
  const { now, plan, sentinel, sentinelState } = observed;
  const seen = observed.sentinels.get(plan.nearest);
  const view = freshView(seen, Math.max(sentinel.since, now - 2500));
  if (sentinel.state !== 'running' || !view)
    return idle(memory, 'the local Sentinel does not reply yet', { nearest: 200 });
  const hadData = Boolean(sentinelState.hadData || memory.sentinel.hadDataRecorded);
  const needs: PollNeeds = hadData ? { nearest: memory.saved.patient ? 300 : 1000 } : { nearest: 300, replicas: 1000 };
  const draft: StepBuilder = {
    sentinel: memory.sentinel,
    saved: memory.saved,
    why: 'the local Sentinel is running',
    orders: [],
    needs,
    log: [],
  };
  if (!hadData && view.hasLinkedReplica) {
    draft.orders.push({ do: 'set-fact', fact: 'had-data', holds: true });
    draft.sentinel = { ...draft.sentinel, hadDataRecorded: true };
  }
  if (draft.saved.patient) awaitFirstContact(observed, view, hadData, draft);
  const isUnchanged = draft.sentinel === memory.sentinel && draft.saved === memory.saved;
  const next = isUnchanged ? memory : { sentinel: draft.sentinel, saved: draft.saved };
  return { memory: next, orders: draft.orders, needs, why: draft.why, log: draft.log };
}

/**
 * Keeps a newly started Sentinel's down-after high until it has reached the master, or `STARTUP_GRACE_MS` has passed.
 */
function awaitFirstContact(observed: ObservedState, view: MasterView, hadData: boolean, draft: StepBuilder): void {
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
  draft.saved = { ...draft.saved, patient: false };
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

/** The maximum duration of a Sentinel election, regardless of `failover-timeout`. */
const MAX_ELECTION_MS = 10_000;
/** How often the other Sentinels are polled while the local Sentinel waits for a possible election to finish. */
const DELAYED_POLL_MS = 500;

/** Starts the local Sentinel of a read-only topology, if a cutover is pending. See passive.ts. */
export function decidePassiveSentinel(observed: ObservedState, memory: SentinelSupervision): Step<SentinelSupervision> {
  const { plan, sentinel, sentinelState } = observed;
  if (!isCutoverPending(observed)) return idle(memory, 'no Sentinel runs while the topology is read-only');
  const canStart = plan.hasSentinel && sentinel.state === 'waiting' && sentinelState.master !== undefined;
  const step = canStart ? startSentinel(observed, memory) : idle(memory, 'a cutover is pending');
  return { ...step, needs: awaitsSentinels(observed) ? { sentinels: 50, reconnect: 50 } : { sentinels: 500 } };
}

export interface SentinelSupervision {
  readonly sentinel: SentinelMemory;
  readonly saved: SavedMemory;
}

/** Starts this pod's Sentinel, with the master from its own file or from the other Sentinels. See `decideSentinel`. */
function startSentinel(observed: ObservedState, memory: SentinelSupervision): Step<SentinelSupervision> {
  const { now, sentinelState: state } = observed;
  const { startedAt, adoptingSince = now } = memory.sentinel;
  if (startedAt !== undefined && startedAt >= observed.sentinel.since && now - startedAt < PROCESS_ORDER_RETRY_MS) {
    return { ...idle(memory, 'start requested'), again: 100 };
  }
  if (state.master !== undefined) {
    return start(observed, memory, state.master, state, [
      event('sentinel-state-restored', { master: state.master, epoch: state.configEpoch }),
    ]);
  }
  return adopt(observed, withChanges(memory, { adoptingSince, startedAt: undefined }), adoptingSince);
}

/**
 * Starts the local Sentinel with the master that the other Sentinels report. Delays the start while an election may be
 * running.
 */
function adopt(observed: ObservedState, memory: SentinelSupervision, adoptingSince: number): Step<SentinelSupervision> {
  const { now, plan } = observed;
  const { heldUntil } = memory.sentinel;
  const isDelayed = heldUntil !== undefined && now < heldUntil;
  const recentSince = Math.max(adoptingSince, now - 2000);
  const others = surveyOthers(observed, isDelayed ? recentSince : (heldUntil ?? adoptingSince));
  if (others.asking !== undefined) {
    return isDelayed ? delay(memory) : wait(memory, `querying ${others.asking}`, { sentinels: 200 });
  }
  const reported = reportedMaster(observed, isDelayed ? recentSince : (heldUntil ?? recentSince), plan.nearest);
  const rejection = reported.answered === 0 ? rejectionBy(others) : undefined;
  if (rejection !== undefined) return wait(memory, rejection, { sentinels: 500 });
  const adopted = newest(memory.sentinel.adopted, reported);
  const seesDown = memory.sentinel.seesDown === true || others.seesDown;
  // A second vote in one epoch is harmless if the Sentinels may not promote.
  const mayBeElecting = !plan.isDurable && (seesDown || others.someUnreached);
  if (mayBeElecting && isDelayed) return delay(withChanges(memory, { adopted, seesDown }));
  if (mayBeElecting && heldUntil === undefined) {
    const window = Math.min(plan.failoverTimeout, MAX_ELECTION_MS) + 1000;
    const step = delay(withChanges(memory, { adopted, seesDown, heldUntil: now + window }));
    return {
      ...step,
      log: [event('sentinel-start-delayed', { seconds: window / 1000, reason: 'vote-record-may-be-lost' })],
    };
  }
  return startAdopted(observed, withChanges(memory, NOT_ADOPTING), adopted, reported.answered);
}

type Adopted = SentinelMemory['adopted'];

function newest(adopted: Adopted, { master, epoch }: { master?: MemberAddress; epoch: number }): Adopted {
  return master !== undefined && epoch >= (adopted?.epoch ?? 0) ? { master, epoch } : adopted;
}

function rejectionBy({ denied, untrusted }: PeerSurvey): string | undefined {
  if (denied > 0) return "the other Sentinels refuse this pod's password";
  return untrusted > 0 ? "this pod and the other Sentinels do not accept each other's certificates" : undefined;
}

function startAdopted(
  observed: ObservedState,
  memory: SentinelSupervision,
  adopted: Adopted,
  answered: number,
): Step<SentinelSupervision> {
  const { sentinelState: state, plan } = observed;
  const epoch = adopted?.epoch ?? state.configEpoch;
  const epochs = {
    configEpoch: epoch,
    leaderEpoch: Math.max(epoch, state.leaderEpoch),
    currentEpoch: Math.max(epoch, state.currentEpoch),
  };
  const log = adopted
    ? [event('sentinel-state-adopted', { master: adopted.master, epoch: adopted.epoch, replying: answered })]
    : [];
  return start(observed, memory, adopted?.master ?? (plan.servers[0] as string), epochs, log);
}

function withChanges(memory: SentinelSupervision, changes: Partial<SentinelMemory>): SentinelSupervision {
  return { ...memory, sentinel: { ...memory.sentinel, ...changes } };
}

function wait(memory: SentinelSupervision, why: string, needs: PollNeeds): Step<SentinelSupervision> {
  return { ...idle(memory, why, needs), again: 100 };
}

function delay(memory: SentinelSupervision): Step<SentinelSupervision> {
  return wait(memory, 'delaying the start, so that this Sentinel cannot vote twice in one election', {
    sentinels: DELAYED_POLL_MS,
  });
}

interface PeerSurvey {
  /** A Sentinel whose request has neither been answered nor timed out yet. */
  readonly asking?: MemberAddress;
  readonly denied: number;
  readonly untrusted: number;
  /** Whether another Sentinel is silent or rejects this agent. That Sentinel may be running and holding an election. */
  readonly someUnreached: boolean;
  readonly seesDown: boolean;
}

/** Summarizes the replies of the other Sentinels to requests sent after `since`. */
function surveyOthers(observed: ObservedState, since: number): PeerSurvey {
  const found = { denied: 0, untrusted: 0, someUnreached: false, seesDown: false };
  for (const address of observed.plan.sentinels) {
    if (address === observed.plan.nearest) continue;
    const seen = observed.sentinels.get(address);
    const view = freshView(seen, since);
    if (view) found.seesDown ||= view.subjectivelyDown || view.objectivelyDown || view.failoverInProgress;
    else if (isSilent(seen, observed.now)) found.someUnreached = true;
    else if (isOpaque(seen) && (seen?.askedAt ?? -Infinity) >= since) {
      found.someUnreached = true;
      if (seen?.contact === 'untrusted') found.untrusted++;
      else found.denied++;
    } else if (seen?.contact !== 'refused' || seen.askedAt < since) return { ...found, asking: address };
  }
  return found;
}

const NOT_ADOPTING: Partial<SentinelMemory> = {
  adopted: undefined,
  heldUntil: undefined,
  seesDown: undefined,
  adoptingSince: undefined,
};

function start(
  observed: ObservedState,
  memory: SentinelSupervision,
  master: MemberAddress,
  epochs: SentinelEpochs,
  log: AgentEvent[],
): Step<SentinelSupervision> {
  const configEpoch = observed.sentinelState.hadData && epochs.configEpoch === 0 ? 1 : epochs.configEpoch;
  const currentEpoch = Math.max(1, epochs.currentEpoch, configEpoch);
  const { leaderEpoch } = epochs;
  const passive = isCutoverPending(observed) && { downAfter: PASSIVE_DOWN_AFTER_MS };
  return {
    memory: {
      sentinel: { ...memory.sentinel, startedAt: observed.now, graceSince: undefined },
      saved: { ...memory.saved, patient: true },
    },
    orders: [{ do: 'start-sentinel', master, configEpoch, leaderEpoch, currentEpoch, ...passive }],
    needs: {},
    why: 'starting the local Sentinel',
    log: [...log, event('start-sentinel', { master, epoch: configEpoch })],
    again: 100,
  };
}

export interface SentinelMemory {
  /**
   * The time at which the agent began to ask the other Sentinels which server is master. Without saved state, the local
   * Sentinel cannot start until they reply. If an election may be running, the Sentinel also waits until `heldUntil`.
   */
  readonly adoptingSince?: number;
  readonly adopted?: { readonly master: MemberAddress; readonly epoch: number };
  readonly heldUntil?: number;
  /** Whether another Sentinel reported the master as down, or a failover, while the local Sentinel waited to start. */
  readonly seesDown?: boolean;
  readonly startedAt?: number;
  /** The time at which the agent raised the down-after of the newly started Sentinel. */
  readonly graceSince?: number;
  /** The start of the current period in which the master replies to the agent but not to the local Sentinel. */
  readonly masterRepliesSince?: number;
  /**
   * How long the local Sentinel may fail to reach a responsive master before its connections are reset, in
   * milliseconds. The timeout doubles with each reset.
   */
  readonly reconnectAfter?: number;
  readonly hadDataRecorded: boolean;
}
