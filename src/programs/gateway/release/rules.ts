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

/**
 * Whether the master may have written between two markers of one tenure, given its `fileVersion` before each. The file
 * records every change of the data, including expiry, eviction and the writes of clients that bypass the relay.
 */
export function hasWritten(earlier: string | undefined, later: string | undefined): boolean {
  return later === undefined || later !== earlier;
}

/**
 * Returns the command with which to wait next, and its number of replicas. Undefined if the reply may be released,
 * and `flush` if only the master's fsync is missing.
 * @param needsFsync false if the master has not written since a marker that a majority has confirmed on disk
 * @param isFlushed whether the relay has fsynced the master's file up to `offset`
 */
export function nextWait(
  { replicas, fsynced }: WaitResult,
  { peers, required }: RelayAccess,
  offset: number,
  needsFsync: boolean,
  isFlushed: boolean,
): [WaitCommand, number] | 'flush' | undefined {
  const ahead = replicas.filter((replica) => replica.state === 'online' && isAhead(replica, offset));
  // The archiver and the mover announce no port. They report no fsync, so WAITAOF never counts them.
  const servers = ahead.filter(({ port }) => port !== 0);
  const own = peers.filter((peer) => servers.some(({ host }) => host === peer)).length;
  // A replica reports its fsynced offset before it fsyncs the writes that arrived with the request, and then not for a
  // second. WAITAOF is therefore sent only after WAIT has shown that the peers have processed the writes.
  if (own < required) return ['WAIT', ahead.length + required - own];
  if (!needsFsync || !fsynced) return undefined;
  // WAITAOF does not report which replicas it counted, so assume that it counted every foreign server.
  const needed = required + servers.length - own;
  if (fsynced.replicas < needed) return ['WAITAOF', needed];
  // An election trusts a restarted master to have every acknowledged write, even if a majority has it without that master.
  // The master's own report does not count, because Redis reports an fsync as soon as a rewrite has opened an empty file.
  return isFlushed ? undefined : 'flush';
}

/**
 * Whether no later term had begun when the peers were asked for their `terms`, if the pod's own agent was in `term` too.
 * An election needs the promises of a majority, and an agent leaves its term before it promises.
 */
export function isStillInTerm(terms: readonly (string | undefined)[], term: string, required: number): boolean {
  return terms.filter((reported) => reported === term).length >= required;
}

/** Whether a new master, whose own data is confirmed, has everything on which a reply of the old master depends. */
export function inherits({ previous }: ReplicationView, replicationId: string, offset: number): boolean {
  return previous?.replicationId === replicationId && isAhead(previous, offset);
}

/** Like `inherits`, for the offset just after a write. The write itself proves that no later master existed before it. */
export function inheritsWrite({ previous }: ReplicationView, replicationId: string, offset: number): boolean {
  return previous?.replicationId === replicationId && previous.offset >= offset;
}
