import { event } from '../../state/events.js';
import type { MemberAddress, ObservedSentinel, ObservedState, RestartReason } from '../../state/observed-state.js';
import { idle, type PollNeeds, PROCESS_ORDER_RETRY_MS, type Step } from '../../state/orders.js';
import { freshView, isSilent, REPLY_MAX_AGE_MS } from '../../state/views.js';

/**
 * The state of the Sentinel that each reason implies, most urgent first.
 * - `useless`: the Sentinel does not serve the quorum, or harms the topology.
 * - `blind`: it replies and votes, but cannot monitor the master.
 * - `untrusted`: it works only over its established connections.
 * - `working`: it serves the quorum.
 */
const STATES: Readonly<Record<RestartReason, 'useless' | 'blind' | 'untrusted' | 'working'>> = {
  'read-only': 'useless',
  'master-isolated': 'useless',
  unresponsive: 'useless',
  'failover-stuck': 'useless',
  'monitor-removed': 'useless',
  'clock-stepped': 'blind',
  'new-addresses': 'blind',
  'untrusted-certificate': 'untrusted',
  'new-certificate': 'working',
  'announces-ip-addresses': 'working',
  'stale-peer': 'working',
};
const REASONS = Object.keys(STATES) as RestartReason[];

/** The kubelet delays a container's second restart by 10 s and its third by 20 s, and keeps doubling that delay. */
const MAX_RESTARTS_IN_A_ROW = 3;
/** The kubelet resets that delay once the container has run for this long. */
const BACK_OFF_RESET_MS = 600_000;
/**
 * A Sentinel that has been up or down for this long is not in the middle of a restart or a rolling update. The third
 * restart takes about 22 s, and a rolling update replaces the next pod after 15 s.
 */
const SENTINELS_SETTLED_MS = 25_000;

const WAITING_NEEDS: PollNeeds = { sentinels: 1000 };
const CLAIMING_NEEDS: PollNeeds = { sentinels: 250, claims: 250 };

export interface SentinelRestartMemory {
  /** The number of restarts since a Sentinel process last ran for `BACK_OFF_RESET_MS`. */
  readonly restarts: number;
  /** The start time of the Sentinel process that the other fields refer to. */
  readonly runningSince?: number;
  readonly killedAt?: number;
  /** The Sentinels that are not available, and the time since which that list has stayed the same. */
  readonly missing?: { readonly addresses: readonly MemberAddress[]; readonly since: number };
  /** The times at which this agent made its claim, and at which the local Sentinel first showed that claim. */
  readonly claim?: { readonly orderedAt: number; readonly shownAt?: number };
}

/**
 * Kills the local Sentinel, which the kubelet then restarts. No other decision does, so a Sentinel that serves the
 * quorum goes down only while all others are up.
 *
 * The agents take turns through claims. An agent first marks its own Sentinel as claimed, and then reads the claims on
 * all others. Of two agents that do so together, at least one sees the other's claim, whatever their timing. A claim is
 * the name of the agent's connection, so it ends with the agent or the Sentinel.
 *
 * A Sentinel is impaired if its certificate is not trusted, or if it is blind: a step of the clock or a new ClusterIP
 * keeps it from monitoring the master. It waits only for a limited time, because the others may need it to recover.
 *
 * | Condition | Action |
 * |---|---|
 * | The topology is read-only, the local master is isolated, or the Sentinel hangs, is stuck in a failover or monitors no master | Kill the Sentinel |
 * | The agent has restarted it three times in a row, and it has run for less than 10 min | Wait, because the kubelet would delay the next restart by 40 s |
 * | It is blind, and another Sentinel considers the master down | Kill the Sentinel, because the failover needs it |
 * | It is impaired, and another Sentinel does not reply | Wait for up to 25 s |
 * | It is not impaired, and in the last 25 s another Sentinel has not replied, or has considered the master down, or a failover has run | Wait |
 * | A Sentinel with a lower ordinal is claimed or untrusted | Withdraw the claim, and wait |
 * | The local Sentinel is not claimed | Claim it |
 * | Since then, all other Sentinels have shown no claim | Kill the Sentinel |
 *
 * @param found the reasons that the other decisions have found. The background tasks' reasons are in `observed`.
 */
export function decideSentinelRestart(
  observed: ObservedState,
  before: SentinelRestartMemory,
  found: readonly RestartReason[],
): Step<SentinelRestartMemory> {
  const { now, plan, sentinel } = observed;
  if (!plan.hasSentinel || sentinel.state !== 'running') return idle(before, 'no Sentinel is running');
  let memory = before;
  if (memory.runningSince !== sentinel.since) memory = { restarts: memory.restarts, runningSince: sentinel.since };
  if (memory.restarts > 0 && now - sentinel.since >= BACK_OFF_RESET_MS) memory = { ...memory, restarts: 0 };
  if (now - (memory.killedAt ?? -Infinity) < PROCESS_ORDER_RETRY_MS)
    return idle(memory, 'the local Sentinel was killed');
  const reason = mostUrgentReason(observed, found);
  if (!reason) return withoutClaim({ ...memory, missing: undefined }, 'the local Sentinel needs no restart');
  if (STATES[reason] === 'useless') return kill(observed, memory, reason);
  if (memory.restarts >= MAX_RESTARTS_IN_A_ROW)
    return withoutClaim(memory, `${reason}: waiting until the local Sentinel has run for 10 min`);
  if (STATES[reason] === 'blind' && isMasterSuspected(observed)) return kill(observed, memory, reason);
  return awaitOthers(observed, memory, reason);
}

function mostUrgentReason(
  { restartRequests, sentinel }: ObservedState,
  found: readonly RestartReason[],
): RestartReason | undefined {
  if (found.length === 0 && restartRequests.size === 0) return undefined;
  // An older request refers to the previous Sentinel process.
  const requests = [...restartRequests.values()].filter(({ seenAt }) => seenAt > sentinel.since);
  return REASONS.find((reason) => found.includes(reason) || requests.some((request) => request.reason === reason));
}

function isMasterSuspected({ now, plan, sentinels }: ObservedState): boolean {
  return plan.sentinels.some(
    (address) =>
      address !== plan.nearest && freshView(sentinels.get(address), now - REPLY_MAX_AGE_MS)?.subjectivelyDown,
  );
}

function awaitOthers(
  observed: ObservedState,
  before: SentinelRestartMemory,
  reason: RestartReason,
): Step<SentinelRestartMemory> {
  const { now, plan } = observed;
  const isImpaired = STATES[reason] !== 'working';
  const addresses = plan.sentinels.filter((address) => !isAvailable(observed, address, isImpaired));
  const missing = before.missing?.addresses.join() === addresses.join() ? before.missing : { addresses, since: now };
  const memory = { ...before, missing };
  const isSettled = now - missing.since >= SENTINELS_SETTLED_MS;
  if (addresses.length > 0 && !(isImpaired && isSettled))
    return withoutClaim(memory, `${reason}: waiting for the Sentinel at ${addresses.join(' and ')}`, WAITING_NEEDS);
  if (!isImpaired && !isSettled)
    return withoutClaim(memory, `${reason}: waiting until all Sentinels have been healthy for 25 s`, WAITING_NEEDS);
  return claimTurn(observed, memory, reason);
}

/** Whether a Sentinel is in a state that allows the local one to restart. */
function isAvailable({ now, plan, sentinels }: ObservedState, address: MemberAddress, isImpaired: boolean): boolean {
  const seen = sentinels.get(address);
  // An untrusted Sentinel recovers only through its own restart.
  if (isImpaired) return replies(seen, now) || seen?.contact === 'untrusted';
  const view = replies(seen, now) ? seen?.view : undefined;
  if (!view || view.failoverInProgress) return false;
  // The reason for the restart may be what keeps the local Sentinel from reaching the master.
  return address === plan.nearest || (view.met && !view.subjectivelyDown);
}

function claimTurn(
  observed: ObservedState,
  memory: SentinelRestartMemory,
  reason: RestartReason,
): Step<SentinelRestartMemory> {
  const { now, plan, sentinels } = observed;
  // The claim on an untrusted Sentinel cannot be read, so the order of the ordinals applies.
  const rival = plan.sentinels.slice(0, plan.sentinels.indexOf(plan.nearest)).find((address) => {
    const seen = sentinels.get(address);
    return seen?.contact === 'untrusted' || (replies(seen, now) && seen?.claim?.isHeld);
  });
  if (rival) return withoutClaim(memory, `${reason}: the Sentinel at ${rival} restarts first`, CLAIMING_NEEDS);

  const waitWith = (claim: SentinelRestartMemory['claim']) =>
    idle({ ...memory, claim }, `${reason}: claiming the next restart`, CLAIMING_NEEDS);
  const { claim } = memory;
  if (!claim) return { ...waitWith({ orderedAt: now }), orders: [{ do: 'claim-restart', holds: true }] };
  const local = sentinels.get(plan.nearest);
  if (replies(local, now)) {
    if (!local?.claim || local.claim.at <= claim.orderedAt) return waitWith(claim);
    // The order has failed, or the connection has closed since.
    if (!local.claim.isHeld) return waitWith(undefined);
  }
  const { shownAt = now } = claim;
  const isUnclaimed = (seen: ObservedSentinel) => seen.claim?.isHeld === false && seen.claim.at > shownAt;
  const isTurn = [...sentinels.values()].every(
    (seen) => seen === local || !replies(seen, now) || (isUnclaimed(seen) && seen.viewAt > shownAt),
  );
  return isTurn ? kill(observed, memory, reason) : waitWith({ ...claim, shownAt });
}

function replies(seen: ObservedSentinel | undefined, now: number): boolean {
  return seen?.contact === 'answered' && !isSilent(seen, now);
}

function withoutClaim(memory: SentinelRestartMemory, why: string, needs?: PollNeeds): Step<SentinelRestartMemory> {
  if (!memory.claim) return idle(memory, why, needs);
  return { ...idle({ ...memory, claim: undefined }, why, needs), orders: [{ do: 'claim-restart', holds: false }] };
}

function kill({ now }: ObservedState, memory: SentinelRestartMemory, reason: RestartReason) {
  // The Sentinel of a read-only topology stops without an exit of its container.
  const restarts = memory.restarts + Number(memory.killedAt === undefined && reason !== 'read-only');
  return {
    ...idle({ ...memory, restarts, killedAt: now }, `${reason}: killing the local Sentinel`),
    orders: [{ do: 'end-sentinel', reason } as const],
    log: [event('sentinel-killed', { reason })],
  };
}
