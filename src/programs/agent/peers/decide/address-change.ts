import type { RestartReason } from '../../state/observed-state.js';

/**
 * How long the pod waits before it switches back to a Service's former address when DNS returns that address again.
 * Such a reply may be stale, because CoreDNS caches replies for up to 30 s.
 */
const STALE_DNS_MS = 45_000;
/**
 * The maximum time for which the agent postpones its Sentinel's restart after the Services' addresses have changed. The
 * agent waits for the replicas to announce their new addresses, and for a running failover to finish.
 */
const SENTINEL_RESTART_DEADLINE_MS = 10_000;

/** ClusterIPs by the DNS name of their Service. */
export type AddressMap = Readonly<Record<string, string>>;

/**
 * An address change that is not confirmed yet. `changed` holds the new addresses, and `since` is the time of the first
 * of the consecutive DNS lookups that returned them.
 */
export interface PendingChange {
  readonly changed: AddressMap;
  readonly since: number;
}

/**
 * Decides whether to adopt new ClusterIPs for the Services of the servers and Sentinels. A Service gets a new ClusterIP
 * when it is deleted and applied again.
 *
 * | Condition | Action |
 * |---|---|
 * | DNS returns the current addresses, or no addresses | None |
 * | DNS returns new addresses for the first time | Wait, because more Services may be about to change |
 * | DNS returns the same new addresses again | Adopt the new addresses |
 * | DNS returns an address that this pod has already replaced | Wait 45 s, because the reply may come from a cache |
 *
 * @param resolved the result of one lookup of each name; names that did not resolve are absent
 * @param former the addresses that this pod has replaced
 */
export function decideAddressChange(
  input: { current: AddressMap; resolved: AddressMap; former: readonly string[]; now: number },
  before: PendingChange | undefined,
): { readonly pending?: PendingChange; readonly adopt?: AddressMap } {
  const { current, resolved, former, now } = input;
  const entries = Object.entries(resolved).filter(([name, address]) => address !== current[name]);
  if (entries.length === 0) return {};
  const changed = Object.fromEntries(entries);
  if (!before || JSON.stringify(before.changed) !== JSON.stringify(changed))
    return { pending: { changed, since: now } };
  const mayBeCached = entries.some(([, address]) => former.includes(address));
  return mayBeCached && now - before.since < STALE_DNS_MS ? { pending: before } : { adopt: changed };
}

/**
 * Shows whether this pod's server and Sentinel still use ClusterIPs that have been replaced. A field is undefined if
 * the server or Sentinel that it describes did not reply.
 */
export interface FormerAddressUse {
  /** The state of this pod's server as a replica. Undefined unless it replicates from another member. */
  readonly replica?: { readonly usesFormerMaster: boolean; readonly isSyncing: boolean };
  /** Shows whether the master's list of replicas still has an old address: for this replica, and for any replica. */
  readonly master?: { readonly listsThisReplicaAsFormer: boolean; readonly listsFormerReplica: boolean };
  readonly sentinel?: {
    /** The Sentinel was started before the addresses changed, or reports the master under a former address. */
    readonly isOutdated: boolean;
    readonly listsFormerReplica: boolean;
  };
  /** The master's agent has not confirmed this pod's new address, so its relay may not count a replica that announces it. */
  readonly isUnknownToMaster?: boolean;
  /** A switchover, an election or a failover is in progress. */
  readonly isChangingMaster: boolean;
}

export type AddressRepairOrder = 'follow-new-address' | 'reconnect-to-master';

export interface AddressRepairMemory {
  readonly outdatedSince?: number;
  readonly restartReason?: RestartReason;
}

/**
 * Switches this pod's server and Sentinel to the Services' new IP addresses. No server restarts and no role changes, so
 * no data is lost.
 *
 * A Sentinel learns the replicas from the master and never forgets them. The agent therefore does not request the
 * Sentinel's restart until the master lists only current addresses.
 *
 * | Condition | Action |
 * |---|---|
 * | The master does not reply, or is being replaced | Postpone these actions |
 * | The local replica uses its master's old IP | Order its role again, with the new IP, once no full sync is running |
 * | The master lists the local replica under its old IP | Make the replica reconnect, once no full sync is running and the master's agent knows the new IP |
 * | The Sentinel lists a replica under its old IP | Request its restart, once the master lists no old IP |
 * | The Sentinel predates the change, or reports the master's old IP | Request its restart once the master lists no old IP, or after 10 s |
 */
export function decideAddressRepair(
  use: FormerAddressUse,
  memory: AddressRepairMemory,
  now: number,
): { readonly orders: readonly AddressRepairOrder[]; readonly memory: AddressRepairMemory } {
  const { master, sentinel, isChangingMaster } = use;
  const orders = replicaOrders(use);
  const outdatedSince = sentinel?.isOutdated ? (memory.outdatedSince ?? now) : undefined;
  const isSettled = master !== undefined && !master.listsFormerReplica && !isChangingMaster;
  const isOverdue = outdatedSince !== undefined && now - outdatedSince >= SENTINEL_RESTART_DEADLINE_MS;
  if (isOverdue || (isSettled && sentinel?.isOutdated))
    return { orders, memory: { outdatedSince, restartReason: 'new-addresses' } };
  const restartReason = isSettled && sentinel?.listsFormerReplica ? 'stale-peer' : undefined;
  return { orders, memory: { outdatedSince, restartReason } };
}

function replicaOrders(use: FormerAddressUse): AddressRepairOrder[] {
  const { replica, master, isChangingMaster, isUnknownToMaster } = use;
  if (!replica || !master || replica.isSyncing || isChangingMaster) return [];
  if (replica.usesFormerMaster) return ['follow-new-address'];
  return master.listsThisReplicaAsFormer && !isUnknownToMaster ? ['reconnect-to-master'] : [];
}
