/**
 * How long DNS must keep returning a Service's former address before the pod switches back to it. Until then, the DNS
 * reply may be stale, because CoreDNS caches replies for up to 30 s.
 */
const STALE_DNS_MS = 45_000;
/**
 * The longest delay of the Sentinel's restart after the members' addresses have changed. The restart waits for the
 * replicas to announce their new addresses, and for a running failover to finish.
 */
const SENTINEL_RESTART_DEADLINE_MS = 10_000;
/** The minimum interval between two restarts of the local Sentinel. */
const SENTINEL_RESTART_INTERVAL_MS = 10_000;

/** ClusterIPs by the DNS name of their Service. */
export type AddressMap = Readonly<Record<string, string>>;

/**
 * An address change that is not confirmed yet: the new addresses, and the time of the first DNS lookup that returned
 * them. Every later lookup has returned them too.
 */
export interface PendingChange {
  readonly changed: AddressMap;
  readonly since: number;
}

/**
 * Decides whether the members' Services have new ClusterIPs, as they do after they were deleted and applied again.
 *
 * | DNS result | Action |
 * |---|---|
 * | The current addresses, or no addresses | None |
 * | New addresses, for the first time | Wait, because more Services may be about to change |
 * | The same new addresses again | Adopt the new addresses |
 * | An address that this pod has already replaced | Wait 45 s, because the reply may come from a DNS cache |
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
  /**
   * The former addresses that appear in the master's list of replicas. The master is queried at its current address.
   */
  readonly master?: { readonly listsThisReplicaAsFormer: boolean; readonly listsFormerReplica: boolean };
  readonly sentinel?: {
    /** The Sentinel was started before the addresses changed, or reports the master under a former address. */
    readonly isOutdated: boolean;
    readonly listsFormerReplica: boolean;
  };
  /** A switchover, an election or a failover is in progress. */
  readonly isChangingMaster: boolean;
}

export type AddressRepairOrder = 'follow-new-address' | 'reconnect-to-master' | 'restart-sentinel';

export interface AddressRepairMemory {
  readonly outdatedSince?: number;
  readonly restartedAt?: number;
}

/**
 * Moves this pod's server and Sentinel to the new addresses. No server restarts and no role changes, so no data is
 * lost.
 *
 * A Sentinel learns replicas from the master and never forgets one. The agent therefore does not restart the Sentinel
 * until the master lists only current addresses.
 *
 * | Condition | Postponed while | Action |
 * |---|---|---|
 * | The replica uses its master's old IP | The master is silent or changing, or a full sync runs | Send `REPLICAOF` |
 * | The master lists this replica's old IP | The master is silent or changing, or a full sync runs | Reconnect |
 * | The Sentinel is outdated | The master lists an old IP, is silent or changes (up to 10 s) | Restart Sentinel |
 * | The Sentinel lists a replica's old IP | The master lists an old IP, is silent or changes | Restart Sentinel |
 */
export function decideAddressRepair(
  use: FormerAddressUse,
  memory: AddressRepairMemory,
  now: number,
): { readonly orders: readonly AddressRepairOrder[]; readonly memory: AddressRepairMemory } {
  const { master, sentinel, isChangingMaster } = use;
  const orders = replicaOrders(use);
  const { restartedAt } = memory;
  const outdatedSince = sentinel?.isOutdated ? (memory.outdatedSince ?? now) : undefined;
  const isSettled = master !== undefined && !master.listsFormerReplica && !isChangingMaster;
  const isOverdue = outdatedSince !== undefined && now - outdatedSince >= SENTINEL_RESTART_DEADLINE_MS;
  const needsRestart = isOverdue || (isSettled && (sentinel?.isOutdated || sentinel?.listsFormerReplica));
  const mayRestart = restartedAt === undefined || now - restartedAt >= SENTINEL_RESTART_INTERVAL_MS;
  if (needsRestart && mayRestart) return { orders: [...orders, 'restart-sentinel'], memory: { restartedAt: now } };
  return { orders, memory: { outdatedSince, restartedAt } };
}

function replicaOrders({ replica, master, isChangingMaster }: FormerAddressUse): AddressRepairOrder[] {
  if (!replica || !master || replica.isSyncing || isChangingMaster) return [];
  if (replica.usesFormerMaster) return ['follow-new-address'];
  return master.listsThisReplicaAsFormer ? ['reconnect-to-master'] : [];
}
