import type { ServerInfo } from '../../../contract/agent-status.js';

/**
 * Counts the topology's replicas (`peers`) that have acknowledged data beyond `offset`. `offset` is the master's offset
 * at the start of the wait.
 *
 * `WAIT`'s own count is not enough, because it includes the archiver, the mover and any other replica that a failover
 * never promotes. An acknowledgement strictly beyond `offset` proves that the replica still followed this master after
 * the wait began. In that case no other master had been elected, so earlier reads were not stale.
 */
export function confirmingPeers({ replicas }: ServerInfo, peers: readonly string[], offset: number): number {
  return peers.filter((peer) => replicas.some((one) => one.address === peer && one.online && one.offset > offset))
    .length;
}
