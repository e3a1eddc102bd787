import { type AgentEvent, event } from '../common/events.js';
import type { MemberAddress, ObservedState } from './observed-state.js';
import type { PollNeeds, Step } from './orders.js';
import type { DurableMemory } from './saved-memory.js';
import { freshView, isOpaque, isSilent, reportedMaster } from './views.js';

/** How long the agent waits before it repeats an order to start or kill the Sentinel. */
export const SENTINEL_ORDER_RETRY_MS = 5000;
/** The maximum duration of a Sentinel election, regardless of `failover-timeout`. */
const MAX_ELECTION_MS = 10_000;
/** How often the other Sentinels are polled while the local Sentinel waits for a possible election to finish. */
const DELAYED_POLL_MS = 500;

export interface SentinelSupervision {
  readonly sentinel: SentinelMemory;
  readonly durable: DurableMemory;
}

/** Starts this pod's Sentinel, with the master from its own file or from the other Sentinels. See `decideSentinel`. */
export function startSentinel(observed: ObservedState, memory: SentinelSupervision): Step<SentinelSupervision> {
  const { now, sentinelState: state } = observed;
  const { startedAt, adoptingSince = now } = memory.sentinel;
  if (startedAt !== undefined && startedAt >= observed.sentinel.since && now - startedAt < SENTINEL_ORDER_RETRY_MS) {
    return { memory, orders: [], needs: {}, why: 'start requested', again: 100 };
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
  const mayBeElecting = !plan.strict && (seesDown || others.someUnreached);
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
  return { memory, orders: [], needs, why, again: 100 };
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

interface Epochs {
  readonly configEpoch: number;
  readonly leaderEpoch: number;
  readonly currentEpoch: number;
}

function start(
  observed: ObservedState,
  memory: SentinelSupervision,
  master: MemberAddress,
  epochs: Epochs,
  log: AgentEvent[],
): Step<SentinelSupervision> {
  const configEpoch = observed.sentinelState.hadData && epochs.configEpoch === 0 ? 1 : epochs.configEpoch;
  const currentEpoch = Math.max(1, epochs.currentEpoch, configEpoch);
  const { leaderEpoch } = epochs;
  return {
    memory: {
      sentinel: { ...memory.sentinel, startedAt: observed.now, graceSince: undefined },
      durable: { ...memory.durable, patient: true },
    },
    orders: [{ do: 'start-sentinel', master, configEpoch, leaderEpoch, currentEpoch }],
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
  /** The time at which the agent last killed the Sentinel. */
  readonly killedAt?: number;
  readonly hadDataRecorded: boolean;
}
