import type { ServerInfo } from '../../../contract/agent-status.js';

/**
 * Counts the topology's replicas (`peers`) that have acknowledged data beyond `offset`. That is the master's offset at
 * the time when the relay began to wait for them.
 *
 * `WAIT`'s own count is not enough, because it includes the archiver, the mover and any other replica that a failover
 * never promotes. The acknowledgement must be strictly beyond `offset`. This proves that the replica still followed
 * this master after the wait began. So no other master had been elected, and a read was not stale.
 */
export function confirmingPeers({ replicas }: ServerInfo, peers: readonly string[], offset: number): number {
  return peers.filter((peer) => replicas.some((one) => one.address === peer && one.online && one.offset > offset))
    .length;
}
