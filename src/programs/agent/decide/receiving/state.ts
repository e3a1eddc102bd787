import { HEAD_ORDINAL, type IncarnationRecord } from '../../../../contract/receiving.js';
import type { SiteRecord } from '../../../../contract/site.js';
import type { MemberAddress, ObservedIncarnation, ObservedState, PodConfig } from '../observed-state.js';
import type { PollNeeds } from '../orders.js';

/** The observed state of an agent that tracks its incarnation. */
export type ReceivingState = ObservedState & { readonly incarnation: ObservedIncarnation };

/** Keeps a request open to every other member, so that changes of their records arrive at once. */
export const WATCH_PEERS: PollNeeds = { agents: 2000 };

export function headOf(plan: PodConfig): MemberAddress {
  return plan.servers[HEAD_ORDINAL] as MemberAddress;
}

export function isHead(plan: PodConfig): boolean {
  return plan.hasServer && plan.ordinal === HEAD_ORDINAL;
}

/** The addresses of all other pods that run an agent, including separate Sentinels. */
export function otherMembers({ servers, sentinels, me }: PodConfig): MemberAddress[] {
  return [...new Set([...servers, ...sentinels])].filter((address) => address !== me);
}

/** Whether the member has recorded the promotion, or has never received data. */
export function isPastReceiving({ phase }: IncarnationRecord): boolean {
  return phase === 'promoting' || phase === 'active';
}

/** The members that have not confirmed, in reply to a request since `since`, that there was no promotion. */
export function unconfirmedMembers(observed: ReceivingState, since = Number.NEGATIVE_INFINITY): MemberAddress[] {
  return otherMembers(observed.plan).filter((address) => {
    const report = observed.incarnation.peers.get(address);
    return !report || report.askedAt < since || isPastReceiving(report.record);
  });
}

/** The site record with the highest version. The first one wins a tie. */
export function newestSite(records: readonly (IncarnationRecord | undefined)[]): SiteRecord | undefined {
  const sites = records.flatMap((record) => record?.site ?? []);
  return sites.find(({ version }) => sites.every((other) => other.version <= version));
}
