import type { ServerInfo } from '../../../contract/agent-status.js';

/**
 * Counts the replicas in `peers` that have acknowledged more than `offset`, the master's offset when the confirmation
 * began. Only a higher offset proves that a replica still followed this master after that moment. This prevents stale
 * reads.
 *
 * The count that `WAIT` returns is not used, because it includes replicas that a failover never promotes, such as the
 * archiver and the mover.
 */
export function confirmingPeers({ replicas }: ServerInfo, peers: readonly string[], offset: number): number {
  return peers.filter((peer) => replicas.some((one) => one.address === peer && one.online && one.offset > offset))
    .length;
}
