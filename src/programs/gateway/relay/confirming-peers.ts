import type { ServerInfo } from '../../../contract/agent-status.js';

/**
 * Counts the topology's replicas (`peers`) that have acknowledged data beyond `offset`, the master's offset at the
 * start of the wait. The count from `WAIT` cannot be used, because it includes replicas that a failover never promotes,
 * such as the archiver and the mover.
 *
 * A replica that acknowledges data beyond `offset` was still replicating from this master after the wait began. This
 * shows that no other master had been elected by then, so earlier reads were not stale.
 */
export function confirmingPeers({ replicas }: ServerInfo, peers: readonly string[], offset: number): number {
  return peers.filter((peer) => replicas.some((one) => one.address === peer && one.online && one.offset > offset))
    .length;
}
