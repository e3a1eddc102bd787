// The safety rules of the failover protocol.
//
// Invariant: the master of an epoch has every write that was acknowledged in an earlier epoch.
//
// An acknowledged write is on a majority of the servers. A new master needs promises from a majority, so one server is in
// both. That server confirmed the write before it promised, because it is sealed afterwards. Its position therefore
// includes the write, and the new master's position covers that position.

import { ancestryOf, inheritOrigin } from './ancestry.js';
import { type RunningServer, syncedId } from './local-position.js';
import { isMajority, mergeMemberships, sizesInForce } from './membership.js';
import { covers, distrustTornFile, hasLongestFile, type Position, stillHolds } from './position.js';
import {
  type Ballot,
  type Choice,
  type EpochRecord,
  isSameBallot,
  NO_BALLOT,
  type Report,
  type Role,
  type Term,
} from './state.js';

/** One agent's view of the protocol. */
export interface Member {
  readonly ordinal: number;
  /** The number of servers in this pod's configuration. */
  readonly size: number;
  readonly record: EpochRecord;
  /** The highest ballot that the agent has seen. It may not be on disk yet. */
  readonly ballot: Ballot;
  readonly choice?: Choice;
  /** The latest report of each other agent. */
  readonly peers: readonly Report[];
}

/** A running server that is sealed in the member's ballot. */
export interface SealedServer extends RunningServer {
  readonly position: Position;
}

/** Returns the ballot with the highest epoch. `own` wins a tie, so an agent promises only one ballot in each epoch. */
export function highestBallot(own: Ballot, peers: readonly Report[]): Ballot {
  let highest = own;
  for (const { ballot } of peers) if (ballot.epoch > highest.epoch) highest = ballot;
  return highest;
}

/** Rule 2: returns the record that promises the member's ballot, or undefined if the volume already has it. */
export function promise({ record, ballot }: Member): EpochRecord | undefined {
  if (record.promised.epoch >= ballot.epoch) return undefined;
  const proposed = ballot.sizes.map((size) => ({ size, epoch: ballot.epoch }));
  return { ...record, promised: ballot, membership: mergeMemberships([record.membership, { proposed }]) };
}

/** Rule 2: whether the agent may report its sealed server's position. */
export function hasPromised({ record, ballot }: Member): boolean {
  return isSameBallot(record.promised, ballot);
}

/**
 * Rules 1, 2 and 5: returns the role that the agent must give its server.
 * @param run the ID of the running server process
 */
export function requiredRole({ ordinal, record, ballot }: Member, run: string | undefined): Role {
  const { epoch, master, isWritable } = record.term;
  const sealed: Role = { kind: 'sealed', epoch: ballot.epoch, staysMaster: false };
  if (epoch < ballot.epoch || master === undefined) return sealed;
  if (master !== ordinal) return { kind: 'follower', epoch, master };
  // A master that has restarted may have lost data, so it needs a new election like any other server.
  return run !== undefined && run === record.joinedWith?.run ? { kind: 'leader', epoch, isWritable } : sealed;
}

/** Rule 11: returns a name of the record's term, or undefined if the agent has promised a later ballot. */
export function termInForce({ promised, term }: EpochRecord): string | undefined {
  return promised.epoch === term.epoch && term.master !== undefined
    ? `${term.epoch}/${term.id}/${term.master}`
    : undefined;
}

/** Returns the reports that are promises for `ballot`. */
export function promisesFor<R extends Report>(ballot: Ballot, reports: readonly R[]): (R & { position: Position })[] {
  return reports.filter(
    (report): report is R & { position: Position } =>
      report.position !== undefined && isSameBallot(report.ballot, ballot),
  );
}

/**
 * Rules 3, 8 and 9: whether `candidate` provably has every acknowledged write that still exists.
 *
 * The end of a repaired file is no upper bound while a server is missing, because that server may have the lost writes.
 */
export function isElectable(
  candidate: Report & { position: Position },
  promises: readonly (Report & { position: Position })[],
): boolean {
  if (!candidate.ballot.sizes.includes(candidate.size)) return false;
  const sizes = sizesInForce(promises.map(({ membership }) => membership));
  const hasAll = sizes.every((size) => promises.filter(({ ordinal }) => ordinal < size).length === size);
  const positions = promises.map(({ position }) => position);
  const hasDamage = positions.some(({ repair, isUnreadable }) => repair === 'shortened' || isUnreadable);
  if (hasAll && hasDamage && hasLongestFile(candidate.position, positions)) return true;
  const bound = (position: Position) => (hasAll ? position : distrustTornFile(position));
  const covered = promises
    .filter(({ position }) => covers(bound(candidate.position), bound(position)))
    .map(({ ordinal }) => ordinal);
  return sizes.every((size) => isMajority(covered, size));
}

/** Whether the coordinator has chosen this member, and the member has not yet acted on that choice. */
export function isChosen({ ordinal, record, ballot, choice }: Member): boolean {
  return choice?.master === ordinal && record.term.epoch < ballot.epoch;
}

/**
 * Rules 3 and 4: returns the record with which a chosen server begins its term, or undefined if it may not yet.
 * @param needsDisk whether the server's data must be on disk, because it will claim all writes after a restart
 */
export function beginTerm(member: Member, server: SealedServer, needsDisk: boolean): EpochRecord | undefined {
  const { ordinal, size, record, ballot, choice, peers } = member;
  if (!choice || !isChosen(member) || !stillHolds(server.position, choice.position)) return undefined;
  if (needsDisk && !server.info.isOnDisk) return undefined;
  const { epoch, isWritable, coordinator } = ballot;
  const lineage = record.term.lineage ?? commonLineage(peers) ?? coordinator;
  const forcedIn = choice.isForced || skipsLastMaster(member, choice) ? epoch : record.term.forcedIn;
  const term = {
    epoch,
    id: coordinator,
    master: ordinal,
    isWritable,
    startOffset: server.info.streamOffset ?? 0,
    lineage,
    forcedIn,
  };
  const data = { term: record.term, position: server.position };
  const promised = promisesFor(ballot, peers).map(({ position }) => position);
  const origin = inheritOrigin(data, epoch, promised);
  const joined = join(member, server, { ...term, origin, ancestry: ancestryOf(data) });
  return joined && choice.isForced ? { ...joined, membership: { settled: { size, epoch }, proposed: [] } } : joined;
}

/** Whether the topology is becoming read-only with a head that may lack the writes of the last master. */
function skipsLastMaster({ ordinal, record, ballot, peers }: Member, { position }: Choice): boolean {
  const { master, isWritable } = record.term;
  if (ballot.isWritable || !isWritable || master === undefined) return false;
  const hasSeenBallot = peers.some((peer) => peer.ordinal === master && peer.ballot.epoch === ballot.epoch);
  return position.epoch === 0 || (master !== ordinal && !hasSeenBallot);
}

/** Returns the term of the member's ballot, or undefined if no master is known to have begun it. */
export function currentTerm({ record, ballot, peers }: Member): Term | undefined {
  const isCurrent = ({ epoch, master }: Term) => epoch === ballot.epoch && master !== undefined;
  if (isCurrent(record.term)) return record.term;
  const hasLeft = (peer: Report) => peer.term.master === peer.ordinal && !peer.isLeading && !peer.isPreparing;
  return peers.find((peer) => isCurrent(peer.term) && !hasLeft(peer))?.term;
}

/** Rules 4 and 5: returns the record with which a sealed server follows the current master, if there is one. */
export function joinTerm(member: Member, server: SealedServer): EpochRecord | undefined {
  const term = currentTerm(member);
  return term && term.master !== member.ordinal ? join(member, server, term) : undefined;
}

function join(member: Member, { run, info, position }: SealedServer, term: Term): EpochRecord | undefined {
  // A former master is demoted first. Its replication ID then changes only by a sync or a promotion.
  if (!hasPromised(member) || info.role !== 'replica') return undefined;
  const membership = mergeMemberships([member.record, ...member.peers].map((one) => one.membership));
  const replicationId = term.master === member.ordinal ? info.replicationId : syncedId(info);
  return { ...member.record, term, membership, joinedWith: { run, replicationId, position } };
}

/** Rule 8: returns a record that drops the sizes of earlier terms, or undefined if they are still needed or gone. */
export function settle({ ordinal, size, record, peers }: Member): EpochRecord | undefined {
  const { epoch, master } = record.term;
  if (record.membership.settled?.epoch === epoch) return undefined;
  const caughtUp = peers.filter(({ term, hasCaughtUp }) => hasCaughtUp && term.epoch === epoch);
  const settled =
    master === ordinal && isMajority([ordinal, ...caughtUp.map((peer) => peer.ordinal)], size)
      ? { size, epoch }
      : peers.find(({ membership }) => membership.settled?.epoch === epoch)?.membership.settled;
  return settled && { ...record, membership: mergeMemberships([record.membership, { settled, proposed: [] }]) };
}

/**
 * Rule 7: returns the ordinals whose reports an agent without a record still needs.
 *
 * A majority is not enough. The forgotten promise may be known only to a coordinator that is still collecting others.
 */
export function missingForRecovery(ordinal: number, size: number, peers: readonly Report[]): number[] {
  const length = Math.max(size, ...sizesInForce(ofCommonLineage(peers).map(({ membership }) => membership)));
  const all = Array.from({ length }, (_, other) => other);
  return all.filter((other) => other !== ordinal && !peers.some((peer) => peer.ordinal === other));
}

/**
 * Rule 7: returns a record that assumes the worst about a forgotten one. The agent may have promised every ballot that
 * its peers have seen, and its server may have confirmed writes in every term. In a new topology, both epochs are 0.
 * @param knownEpoch the highest epoch that has had a master, according to sources other than the peers
 */
export function recover(reports: readonly Report[], knownEpoch: number): EpochRecord {
  const peers = ofCommonLineage(reports);
  const epoch = Math.max(knownEpoch, ...peers.map(({ term }) => term.epoch));
  const { epoch: promised, isWritable } = highestBallot({ ...NO_BALLOT, epoch }, peers);
  const proposed = peers.flatMap(({ ballot }) => ballot.sizes.map((size) => ({ size, epoch: ballot.epoch })));
  return {
    // The forgotten promise may have gone to another coordinator, so the agent does not vote in this epoch.
    promised: { ...NO_BALLOT, epoch: promised, isWritable },
    term: { epoch, isWritable, startOffset: 0, lineage: commonLineage(peers) },
    membership: mergeMemberships([{ proposed }, ...peers.map(({ membership }) => membership)]),
  };
}

/** Whether a peer's epochs are comparable with those of `lineage`. They are not if its volume is from another topology. */
export function isRelated({ term }: Report, lineage: string | undefined): boolean {
  return lineage === undefined || term.lineage === undefined || term.lineage === lineage;
}

/**
 * Whether this volume is left over from another topology: a majority of the servers has a master of another lineage.
 * @param own whether this server is a master itself, or has no data
 */
export function isForeign({ term }: EpochRecord, peers: readonly Report[], own?: 'leading' | 'empty'): boolean {
  const leader = peers.find((peer) => peer.isLeading && !isRelated(peer, term.lineage));
  if (!leader) return false;
  // An empty server has only guessed its lineage, and one of two servers is never a majority.
  if (own === 'empty' || (leader.size === 2 && own !== 'leading')) return true;
  const ordinals = peers.filter((peer) => peer.term.lineage === leader.term.lineage).map(({ ordinal }) => ordinal);
  return isMajority(ordinals, leader.size);
}

function ofCommonLineage(peers: readonly Report[]): Report[] {
  const lineage = commonLineage(peers);
  return peers.filter((peer) => isRelated(peer, lineage));
}

/** Returns the lineage of the current master, or else the lineage that most peers have. */
function commonLineage(peers: readonly Report[]): string | undefined {
  const count = ({ term }: Report) => peers.filter((peer) => peer.term.lineage === term.lineage).length;
  const joined = peers.filter(({ term }) => term.lineage !== undefined);
  joined.sort((one, other) => Number(other.isLeading) - Number(one.isLeading) || count(other) - count(one));
  return joined[0]?.term.lineage;
}
