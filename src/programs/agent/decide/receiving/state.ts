import type { IncarnationRecord } from '../../../../contract/receiving.js';
import type { MemberAddress, ObservedIncarnation, ObservedState, PodConfig, ServerInfo } from '../observed-state.js';
import type { PollNeeds } from '../orders.js';

/** An `ObservedState` in which `incarnation` (the data set ID and the state of any import) is always set. */
export type ReceivingState = ObservedState & {
  readonly incarnation: ObservedIncarnation;
  /** Whether the local server is the head: the elected server that replicates from the process that imports data. */
  readonly isHead: boolean;
};

/** Requests long polling of all other members' agents, so that changes to their phase or data set ID arrive at once. */
export const WATCH_PEERS: PollNeeds = { agents: 2000 };

/** Returns the ordinal of the head, or undefined while the head is being elected. */
export function headOf({ epochRecord: record }: ObservedState): number | undefined {
  return record?.term.isWritable === false && record.term.epoch === record.promised.epoch
    ? record.term.master
    : undefined;
}

/**
 * Whether the local server is configured to replicate from the feeder (the process that imports data). Any master that is
 * not one of the topology's servers counts as a feeder.
 */
export function isAttached({ plan }: Pick<ObservedState, 'plan'>, info: ServerInfo | undefined): boolean {
  return info?.role === 'replica' && !plan.servers.includes(info.master);
}

/** The addresses of all other pods that run an agent, including separate Sentinels. */
export function otherMembers({ servers, sentinels, me }: PodConfig): MemberAddress[] {
  return [...new Set([...servers, ...sentinels])].filter((address) => address !== me);
}

/** Whether the member is `promoting` or `active`, which means that it accepts no imported data. */
export function isPastReceiving({ phase }: IncarnationRecord): boolean {
  return phase === 'promoting' || phase === 'active';
}

/**
 * Whether a majority of the servers has recorded the promotion that began in `epoch`, if this pod records it too. Those
 * servers refuse to elect another head, so the promotion can no longer be dropped.
 */
export function isPromotionFinal({ plan, incarnation }: ReceivingState, epoch: number | undefined): boolean {
  const hasRecorded = (address: MemberAddress) => {
    const { phase, promotedIn } = incarnation.peers.get(address)?.record ?? {};
    return address === plan.me || (phase === 'promoting' && promotedIn === epoch);
  };
  return plan.servers.filter(hasRecorded).length > plan.servers.length / 2;
}

/** Returns the record of a read-only pod that learns from `peer` that the topology is being promoted, or has been. */
export function withPromotionOf(
  observed: ReceivingState,
  record: IncarnationRecord,
  { phase, load = record.load, promotedOffset, promotedIn, writer }: IncarnationRecord,
): IncarnationRecord {
  const promoted = { ...record, load, promotedOffset, writer };
  // Two servers cannot elect another head without the first.
  const isFinal = phase !== 'promoting' || observed.plan.servers.length <= 2 || isPromotionFinal(observed, promotedIn);
  return isFinal ? { ...promoted, phase: 'active' } : { ...promoted, phase, promotedIn };
}

/**
 * Returns the other members whose import phase is `promoting`, `active` or unknown. A phase is unknown unless the
 * member has replied to a request that was sent at or after `since`.
 */
export function unconfirmedMembers(observed: ReceivingState, since = Number.NEGATIVE_INFINITY): MemberAddress[] {
  return otherMembers(observed.plan).filter((address) => {
    const report = observed.incarnation.peers.get(address);
    return !report || report.askedAt < since || isPastReceiving(report.record);
  });
}
