import { type AgentEvent, event } from '../events.js';
import type { Address, Known } from './known.js';
import type { Durable, SentinelMemory } from './memory.js';
import type { Needs, Step } from './orders.js';
import { freshView, isReserved, isSilent, masterOfSentinels } from './views.js';

/** The time that an order to start or kill the Sentinel is given before it is repeated, ms. */
export const SENTINEL_ORDER_MS = 5000;
/** The maximum duration of an election, regardless of failover-timeout, ms. */
const LONGEST_ELECTION_MS = 10_000;
/** The interval at which the other Sentinels are polled while the start is delayed, ms. */
const DELAYED_POLL_MS = 500;

export interface Watched {
  readonly sentinel: SentinelMemory;
  readonly durable: Durable;
}

/** Starts this pod's Sentinel, with the master from its own file or from the other Sentinels. See `decideSentinel`. */
export function startSentinel(known: Known, memory: Watched): Step<Watched> {
  const { now, sentinelState: state } = known;
  const { startedAt, adoptingSince = now } = memory.sentinel;
  if (startedAt !== undefined && startedAt >= known.sentinel.since && now - startedAt < SENTINEL_ORDER_MS) {
    return { memory, orders: [], needs: {}, why: 'start requested', again: 100 };
  }
  if (state.master !== undefined) {
    return start(known, memory, state.master, state, [
      event('remembered', { master: state.master, epoch: state.configEpoch }),
    ]);
  }
  return adopt(known, remember(memory, { adoptingSince, startedAt: undefined }), adoptingSince);
}

/** Asks the other Sentinels for the master. Delays the start while an election may be running. */
function adopt(known: Known, memory: Watched, adoptingSince: number): Step<Watched> {
  const { now, plan } = known;
  const { heldUntil } = memory.sentinel;
  const isDelayed = heldUntil !== undefined && now < heldUntil;
  const lately = Math.max(adoptingSince, now - 2000);
  const others = surveyOthers(known, isDelayed ? lately : (heldUntil ?? adoptingSince));
  if (others.asking !== undefined) {
    return isDelayed ? delay(memory) : wait(memory, `querying ${others.asking}`, { sentinels: 200 });
  }
  const named = masterOfSentinels(known, isDelayed ? lately : (heldUntil ?? lately), plan.nearest);
  const rejection = named.answered === 0 ? rejectionBy(others) : undefined;
  if (rejection !== undefined) return wait(memory, rejection, { sentinels: 500 });
  const adopted = newest(memory.sentinel.adopted, named);
  const seesDown = memory.sentinel.seesDown === true || others.seesDown;
  const mayBeElecting = seesDown || others.someUnreached;
  if (mayBeElecting && isDelayed) return delay(remember(memory, { adopted, seesDown }));
  if (mayBeElecting && heldUntil === undefined) {
    const window = Math.min(plan.failoverTimeout, LONGEST_ELECTION_MS) + 1000;
    const step = delay(remember(memory, { adopted, seesDown, heldUntil: now + window }));
    return { ...step, say: [event('holding-back', { seconds: window / 1000, reason: 'a-vote-may-be-forgotten' })] };
  }
  return startAdopted(known, remember(memory, NOT_ADOPTING), adopted, named.answered);
}

type Adopted = SentinelMemory['adopted'];

function newest(adopted: Adopted, { master, epoch }: { master?: Address; epoch: number }): Adopted {
  return master !== undefined && epoch >= (adopted?.epoch ?? 0) ? { master, epoch } : adopted;
}

function rejectionBy({ denied, untrusted }: Others): string | undefined {
  if (denied > 0) return "the other Sentinels refuse this pod's password";
  return untrusted > 0 ? "this pod and the other Sentinels do not accept each other's certificates" : undefined;
}

function startAdopted(known: Known, memory: Watched, adopted: Adopted, answered: number): Step<Watched> {
  const { sentinelState: state, plan } = known;
  const epoch = adopted?.epoch ?? state.configEpoch;
  const epochs = {
    configEpoch: epoch,
    leaderEpoch: Math.max(epoch, state.leaderEpoch),
    currentEpoch: Math.max(epoch, state.currentEpoch),
  };
  const say = adopted ? [event('adopted', { master: adopted.master, epoch: adopted.epoch, answering: answered })] : [];
  return start(known, memory, adopted?.master ?? (plan.servers[0] as string), epochs, say);
}

function remember(memory: Watched, changes: Partial<SentinelMemory>): Watched {
  return { ...memory, sentinel: { ...memory.sentinel, ...changes } };
}

function wait(memory: Watched, why: string, needs: Needs): Step<Watched> {
  return { memory, orders: [], needs, why, again: 100 };
}

function delay(memory: Watched): Step<Watched> {
  return wait(memory, 'delaying the start, because this Sentinel may have lost the record of a vote', {
    sentinels: DELAYED_POLL_MS,
  });
}

interface Others {
  /** A Sentinel whose reply, or timeout, is still outstanding. */
  readonly asking?: Address;
  readonly denied: number;
  readonly untrusted: number;
  /** True if a Sentinel is silent or rejects this agent. It may be running, and may hold an election. */
  readonly someUnreached: boolean;
  readonly seesDown: boolean;
}

/** Summarises the replies of the other Sentinels to requests sent after `since`. */
function surveyOthers(known: Known, since: number): Others {
  const found = { denied: 0, untrusted: 0, someUnreached: false, seesDown: false };
  for (const address of known.plan.sentinels) {
    if (address === known.plan.nearest) continue;
    const seen = known.sentinels.get(address);
    const view = freshView(seen, since);
    if (view) found.seesDown ||= view.subjectivelyDown || view.objectivelyDown || view.failoverInProgress;
    else if (isSilent(seen, known.now)) found.someUnreached = true;
    else if (isReserved(seen) && (seen?.askedAt ?? -Infinity) >= since) {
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

function start(known: Known, memory: Watched, master: Address, epochs: Epochs, say: AgentEvent[]): Step<Watched> {
  const configEpoch = known.sentinelState.hadData && epochs.configEpoch === 0 ? 1 : epochs.configEpoch;
  const currentEpoch = Math.max(1, epochs.currentEpoch, configEpoch);
  const { leaderEpoch } = epochs;
  return {
    memory: {
      sentinel: { ...memory.sentinel, startedAt: known.now, patientSince: undefined },
      durable: { ...memory.durable, patient: true },
    },
    orders: [{ do: 'start-sentinel', master, configEpoch, leaderEpoch, currentEpoch }],
    needs: {},
    why: 'starting the local Sentinel',
    say: [...say, event('start-sentinel', { master, epoch: configEpoch })],
    again: 100,
  };
}
