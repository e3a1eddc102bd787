import type { ListedReplica } from '../../../redis/info.js';

/**
 * Counts the replicas that have acknowledged more than `offset`, the master's offset when the confirmation began. Only
 * a higher offset proves that a replica still followed this master after that moment. This prevents stale reads.
 *
 * `own` counts the replicas in `peers`. `foreign` counts the other servers, which a failover never promotes. `WAITAOF`
 * does not report which replicas it counted, so its count must be reduced by `foreign`. The archiver and the mover are
 * in neither group. They announce no port, and `WAITAOF` never counts them, because they report no fsync.
 */
export function confirmingPeers(replicas: readonly ListedReplica[], peers: readonly string[], offset: number) {
  const ahead = replicas.filter((one) => one.state === 'online' && one.port !== 0 && one.offset > offset);
  const own = peers.filter((peer) => ahead.some(({ host }) => host === peer)).length;
  return { own, foreign: ahead.length - own };
}
