import type { ServerInfo } from '../../../contract/agent-status.js';

/**
 * Counts the replicas in `peers` that have acknowledged data beyond `offset`, the master's offset when the confirmation
 * began. Requiring a higher offset prevents stale reads: it proves that the replica still followed this master after
 * the confirmation began.
 *
 * The count that `WAIT` returns is not used, because it includes replicas that a failover never promotes, such as the
 * archiver and the mover.
 */
export function confirmingPeers({ replicas }: ServerInfo, peers: readonly string[], offset: number): number {
  return peers.filter((peer) => replicas.some((one) => one.address === peer && one.online && one.offset > offset))
    .length;
}
