// Every way in which a server's reply may leave the relay. docs/relay.md explains them, and what they assume of the engine.
//
// Invariant: a client never gets an acknowledgement or a value that a failover or a power cut can undo.
// Each rule returns `hold` unless all of its evidence is present. No rule reads a clock or does I/O.

import type { RelayAccess } from '../../../contract/relay.js';
import type { ReplicationView, WaitCommand, WaitResult } from './host.js';

export type Verdict =
  | 'hold'
  /** The connection has sent no command that touches data. */
  | 'not-admitted'
  /** The reply acknowledges no write and shows no data, as with `PING`, `QUEUED` or `BUSY`. */
  | 'no-data'
  /** The reply depends only on keys without an unconfirmed change, and the server was still the master. */
  | 'clean-read'
  /** A majority, including the master, has everything that preceded the reply on disk. */
  | 'confirmed'
  /** The reply comes from a replica that is connected to a master. Such a read may be stale, or be lost. */
  | 'linked-replica'
  /** The reply's master has failed, but its successor has confirmed everything that preceded the reply. */
  | 'inherited';

type HoldOr<Way extends Verdict> = 'hold' | Way;

/** The first rule for every reply. A session sends no command that touches data before it is admitted. */
export function onArrival(isAdmitted: boolean, hasData: boolean): HoldOr<'not-admitted' | 'no-data'> {
  if (!isAdmitted) return 'not-admitted';
  return hasData ? 'hold' : 'no-data';
}

/** The results of a check that began after a read's reply had arrived. */
export interface ReadEvidence {
  /** Whether the server has reported every key that it changed before the reply. */
  readonly isReported: boolean;
  /** Whether the pod's own agent was still in the master's term. */
  readonly isOwnTerm: boolean;
  /** Whether `isStillInTerm` holds for the replies to requests that this check has sent. */
  readonly isWitnessed: boolean;
  /** Whether it holds for requests that are younger than `maxReadStaleness`. Never true by default. */
  readonly isWitnessedRecently: boolean;
}

/** @param hasChangedKey whether one of the read's keys has a reported change that no majority has confirmed */
export function afterCheck(evidence: ReadEvidence, hasChangedKey: boolean): HoldOr<'clean-read'> {
  const cannotBeLost = evidence.isReported && !hasChangedKey;
  const isCurrent = evidence.isOwnTerm && (evidence.isWitnessed || evidence.isWitnessedRecently);
  return cannotBeLost && isCurrent ? 'clean-read' : 'hold';
}

/**
 * Whether no later term had begun when the peers were asked for their `terms`, if the pod's own agent was in `term` too.
 * An election needs the promises of a majority, and an agent leaves its term before it promises.
 */
export function isStillInTerm(terms: readonly (string | undefined)[], term: string, required: number): boolean {
  return terms.filter((reported) => reported === term).length >= required;
}

/** A marker that the relay has added to the replication stream after some replies had arrived. */
export interface MarkerEvidence {
  /** The master's offset just before the marker. */
  readonly offset: number;
  /** `hasWritten` since the last confirmed marker. If false, the data is already on the disks of a majority. */
  readonly needsFsync: boolean;
  /** Whether the relay has fsynced the master's file up to `offset`. */
  readonly isFlushed: boolean;
}

/** A verdict of `hold` names the missing evidence: a wait for some replicas, or the relay's fsync. */
export type WaitVerdict =
  | { readonly verdict: 'confirmed' }
  | { readonly verdict: 'hold'; readonly needs: WaitCommand; readonly replicas: number }
  | { readonly verdict: 'hold'; readonly needs: 'flush' };

/** The rule for all replies that arrived before a marker, given the master's state in the same tenure. */
export function afterWait(
  { replicas, fsynced }: WaitResult,
  { peers, required }: RelayAccess,
  { offset, needsFsync, isFlushed }: MarkerEvidence,
): WaitVerdict {
  const ahead = replicas.filter((replica) => replica.state === 'online' && isAhead(replica, offset));
  // The archiver and the mover announce no port. They report no fsync, so WAITAOF never counts them.
  const servers = ahead.filter(({ port }) => port !== 0);
  const own = peers.filter((peer) => servers.some(({ host }) => host === peer)).length;
  // A replica reports its fsynced offset before it fsyncs the writes that arrived with the request, and then not for a
  // second. WAITAOF is therefore sent only after WAIT has shown that the peers have processed the writes.
  if (!(own >= required)) return { verdict: 'hold', needs: 'WAIT', replicas: ahead.length + required - own };
  if (!needsFsync) return { verdict: 'confirmed' };
  // WAITAOF does not report which replicas it counted, so assume that it counted every foreign server.
  const needed = required + servers.length - own;
  if (!(fsynced && fsynced.replicas >= needed)) return { verdict: 'hold', needs: 'WAITAOF', replicas: needed };
  // An election trusts a restarted master to have every acknowledged write, even if a majority has it without that master.
  // The master's own report does not count, because Redis reports an fsync as soon as a rewrite has opened an empty file.
  return isFlushed ? { verdict: 'confirmed' } : { verdict: 'hold', needs: 'flush' };
}

/**
 * Whether the master may have written between two markers of one tenure, given its `fileVersion` before each. The file
 * records every change of the data, including expiry, eviction and the writes of clients that bypass the relay.
 */
export function hasWritten(earlier: string | undefined, later: string | undefined): boolean {
  return later === undefined || later !== earlier;
}

/** The rule for the replies that arrived before an `INFO` of the same tenure. A replica acknowledges no write. */
export function afterInfo({ role, linkUp }: ReplicationView): HoldOr<'linked-replica'> {
  return role === 'replica' && linkUp ? 'linked-replica' : 'hold';
}

/** A position in a former master's stream, which is behind everything on which a reply depends. */
export interface OrphanEvidence {
  readonly replicationId: string;
  readonly offset: number;
  /** Whether the reply's own write ends at `offset`. That write then replaces the marker. */
  readonly endsWithWrite: boolean;
}

/** @param master the view of a later master, from a reply that was itself `confirmed` */
export function afterFailover({ role, previous }: ReplicationView, reply: OrphanEvidence): HoldOr<'inherited'> {
  if (role !== 'master' || previous?.replicationId !== reply.replicationId) return 'hold';
  const hasAll = reply.endsWithWrite ? previous.offset >= reply.offset : isAhead(previous, reply.offset);
  return hasAll ? 'inherited' : 'hold';
}

/**
 * An equal offset would prove that a replica has the data. Only a higher offset also proves that the replica still
 * followed this master after the reply. This prevents stale reads.
 */
function isAhead(replica: { readonly offset: number }, offset: number): boolean {
  return replica.offset > offset;
}
