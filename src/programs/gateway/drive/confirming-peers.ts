// The relay's safety rules. In each, `offset` is the master's offset at some moment after it sent a reply.

import type { RelayAccess } from '../../../contract/relay.js';
import type { ReplicationView, WaitCommand, WaitResult } from './host.js';

/**
 * An equal offset would prove that a replica has the data. Only a higher offset also proves that the replica still
 * followed this master after the reply. This prevents stale reads.
 */
function isAhead(replica: { readonly offset: number }, offset: number): boolean {
  return replica.offset > offset;
}

/** Returns the command with which to wait next, and its number of replicas. Undefined if the reply may be released. */
export function nextWait(
  { replicas, fsynced }: WaitResult,
  { peers, required }: RelayAccess,
  offset: number,
): [WaitCommand, number] | undefined {
  const ahead = replicas.filter((replica) => replica.state === 'online' && isAhead(replica, offset));
  // The archiver and the mover announce no port. They report no fsync, so WAITAOF never counts them.
  const servers = ahead.filter(({ port }) => port !== 0);
  const own = peers.filter((peer) => servers.some(({ host }) => host === peer)).length;
  // A replica reports its fsynced offset before it fsyncs the writes that arrived with the request, and then not for a
  // second. WAITAOF is therefore sent only after WAIT has shown that the peers have processed the writes.
  if (own < required) return ['WAIT', ahead.length + required - own];
  // WAITAOF does not report which replicas it counted, so assume that it counted every foreign server.
  const needed = required + servers.length - own;
  return !fsynced || (fsynced.locally && fsynced.replicas >= needed) ? undefined : ['WAITAOF', needed];
}

/** Whether a new master, whose own data is confirmed, has everything on which a reply of the old master depends. */
export function inherits({ previous }: ReplicationView, replicationId: string, offset: number): boolean {
  return previous?.replicationId === replicationId && isAhead(previous, offset);
}
