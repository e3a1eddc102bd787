// Runs the failover protocol for this pod. The rules are in ../protocol. This file feeds them with observations, and
// turns their results into orders and into the report for the other agents.

import { memoryPosition, storedPosition } from '../../protocol/local-position.js';
import { NO_MEMBERSHIP } from '../../protocol/membership.js';
import { type Position, stillHolds } from '../../protocol/position.js';
import {
  beginTerm,
  currentTerm,
  hasPromised,
  highestBallot,
  isChosen,
  isForeign,
  joinTerm,
  type Member,
  promise,
  requiredRole,
  settle,
} from '../../protocol/rules.js';
import {
  type Ballot,
  type Choice,
  type EpochRecord,
  isSameBallot,
  NO_BALLOT,
  NO_COORDINATOR,
  type Role,
} from '../../protocol/state.js';
import { withRestoredData } from '../../receiving/decide/restore.js';
import { skipsRejected } from '../../replication/decide/rejected-commands.js';
import { type AgentEvent, event } from '../../state/events.js';
import type { AgentReport, ObservedState, ServerCondition } from '../../state/observed-state.js';
import { idle, type Order, type Step } from '../../state/orders.js';
import { aofIdOf, hasDiscardedData, storedData } from '../../state/position.js';
import { addressOf, isWritable, peerReports } from '../../state/reports.js';
import type { Round } from '../../state/round.js';
import {
  infoAt,
  isBusyWithScript,
  isDetached,
  isServerDown,
  isSilent,
  localServer,
  majority,
  REPLY_MAX_AGE_MS,
  reportedMaster,
  runningInfo,
} from '../../state/views.js';
import { adoptSentinelFailover, decideRecovery, epochOnVolume, withUnrecordedTerm } from './recovery.js';
import { decideRole, hasTakenRole, infoInRole, type RoleMemory } from './role.js';

/** How long a replaced master keeps its clients while the Sentinels do not report the new master yet. */
const ANNOUNCEMENT_WAIT_MS = 100;

/** The facts that `decideMember` needs from the other decisions. */
export interface MemberInput extends Pick<AgentReport, 'replication'> {
  /** The time at which the server confirmed the current pause of writes. */
  readonly pausedAt?: number;
  readonly isStopping: boolean;
  /** Whether the preStop hook has been released, so that other servers can no longer rely on this one. */
  readonly isExiting: boolean;
  /** Whether the server started without its AOF, and has not synced yet. */
  readonly isUnloaded?: boolean;
  /** Whether the file that such a server skipped no longer has its data. */
  readonly hasLostFile?: boolean;
  /** Whether the replica must wait before it requests another full sync. */
  readonly isSyncHeld?: boolean;
  /** See `SavedMemory.skipsRejectedIn`. */
  readonly skipsRejectedIn?: number;
  readonly health?: Pick<
    AgentReport,
    'disk' | 'suspectedEpoch' | 'hasLeftSlowDisk' | 'engine' | 'skipped' | 'rejections' | 'repairs'
  >;
}

/** Returns this agent's view of the protocol, or undefined if its volume has no valid record. */
export function memberOf(observed: ObservedState, memory: Pick<MemberMemory, 'ballot' | 'choice'>): Member | undefined {
  const { plan, agents, epochRecord: record } = observed;
  if (!record) return undefined;
  const peers = peerReports(observed);
  if (peers.length < agents.size && hasForeignVolume(observed, record)) return undefined;
  const own = memory.ballot.epoch > record.promised.epoch ? memory.ballot : record.promised;
  // If the Sentinels may promote, a ballot without a coordinator stands for their failover. Sealing the server for such
  // a ballot would depose the new master, so each agent adopts that failover directly from the Sentinels.
  const opened = plan.isDurable ? peers : peers.filter(({ ballot }) => ballot.coordinator !== NO_COORDINATOR);
  const ballot = highestBallot(own, opened);
  const hasChoice = (one: Pick<MemberMemory, 'ballot' | 'choice'>) => one.choice && isSameBallot(one.ballot, ballot);
  const choice = hasChoice(memory) ? memory.choice : peers.find(hasChoice)?.choice;
  return { ordinal: plan.ordinal, size: plan.servers.length, record, ballot, choice, peers };
}

function hasForeignVolume(observed: ObservedState, record: EpochRecord): boolean {
  const { plan, agents, server } = observed;
  const reports = [...agents.values()].map(({ report }) => report);
  if (record.term.master === plan.ordinal && record.joinedWith?.run === server.run)
    return isForeign(record, reports, 'leading');
  const isEmpty = !storedData(observed) && (server.state === 'waiting' || runningInfo(observed)?.keys === 0);
  return isForeign(record, reports, isEmpty ? 'empty' : undefined);
}

/** Advances the protocol by one step: writes the next record, sets the server's role, and updates the report. */
export function decideMember(
  observed: ObservedState,
  before: MemberMemory,
  member: Member | undefined,
  input: MemberInput,
  round: Round,
): MemberMemory {
  if (!member) return withoutRecord(observed, before, round);
  const { ballot, choice, record } = member;
  const required = roleOf(observed, member, input);
  const isDeposed = required.kind === 'sealed' && runningInfo(observed)?.role === 'master';
  const handover = isDeposed ? round.add('demotion', decideDemotion(observed, member, before.replaced)) : undefined;
  const role = required.kind === 'sealed' && handover?.staysMaster ? { ...required, staysMaster: true } : required;
  const roleMemory = round.add('role', decideRole(observed, before.role, role, input.pausedAt, round.nextNumber));

  let position = role.kind === 'sealed' ? sealedPosition(observed, member, roleMemory, role, input) : undefined;
  const scan = position?.stream && round.add('scan', decideScan(observed, member, before.scan, roleMemory, round));
  if (position && scan?.isDone)
    position = { ...position, hasReadFile: true, file: storedPosition(record, -1, storedData(observed)).file };

  const adopted = round.add('adoption', adoptSentinelFailover(observed, member));
  const next = observed.isSavingRecord ? undefined : (adopted ?? nextRecord(observed, member, role, position));
  if (next) round.add('record', saveRecord(observed, record, next));

  const server = conditionOf(observed);
  const isAlive = server !== 'down' && server !== 'unresponsive';
  const isLeading = role.kind === 'leader' && server !== 'down' && hasTakenRole(roleMemory, role);
  const isChoiceValid =
    choice !== undefined && isChosen(member) && (!position || stillHolds(position, choice.position));
  const report: AgentReport = {
    ordinal: member.ordinal,
    size: member.size,
    address: observed.plan.me,
    server,
    canServe: canServe(observed, input),
    isStopping: input.isStopping,
    ...input.health,
    hasOverride: observed.override && true,
    ballot,
    position: hasPromised(member) && isInPhase(observed, ballot) ? position : undefined,
    choice,
    term: record.term,
    membership: record.membership,
    peers: member.peers.map(({ ordinal }) => ordinal),
    replication: input.replication,
    isLeading,
    isPreparing: isChoiceValid ? isAlive : role.kind === 'leader' && server !== 'down' && !isLeading,
    ...syncStateOf(observed, record, role.kind === 'follower' && !input.isExiting),
  };
  const { replaced } = handover ?? {};
  // Stepping down needs no disk: the higher ballot seals a replaced master even if its record cannot be written.
  const isReplaced = adopted && record.term.master === member.ordinal && adopted.term.master !== member.ordinal;
  const highest = isReplaced ? { ballot: adopted.promised } : { ballot, choice };
  return { ...highest, role: roleMemory, scan, replaced, isDeposed, report: unlessEqual(report, before.report) };
}

/** Whether the pod's phase lets it vote on `ballot`. A head that has begun a promotion must not help to elect another. */
function isInPhase(observed: ObservedState, ballot: Ballot): boolean {
  // The record that is being written may be a promotion.
  if (!ballot.isWritable && observed.incarnation?.isSaving) return false;
  return ballot.isWritable === isWritable(observed) && observed.incarnation?.record?.phase !== 'promoting';
}

function withoutRecord(observed: ObservedState, before: MemberMemory, round: Round): MemberMemory {
  // Until the volume is inspected, a report could make the other agents mistake the topology for a new one.
  if (observed.server.state === 'absent') return before;
  round.add('recovery', decideRecovery(observed, round.nextNumber));
  const epoch = observed.epochRecord ? 0 : epochOnVolume(observed);
  const isSame = before.report?.ballot === NO_BALLOT && before.report.term.epoch === epoch;
  const report: AgentReport = {
    ordinal: observed.plan.ordinal,
    size: observed.plan.servers.length,
    address: observed.plan.me,
    server: 'recovering',
    canServe: false,
    ballot: NO_BALLOT,
    term: isSame ? before.report.term : { epoch, isWritable: true, startOffset: 0 },
    membership: NO_MEMBERSHIP,
    isLeading: false,
    isPreparing: false,
    hasCaughtUp: false,
  };
  return { ballot: NO_BALLOT, role: {}, report: unlessEqual(report, before.report) };
}

/** Returns the role that the protocol requires, unless the server has lost the right to accept writes in another way. */
function roleOf(observed: ObservedState, member: Member, { isSyncHeld, skipsRejectedIn }: MemberInput): Role {
  const role = requiredRole(member, observed.server.run);
  if (role.kind === 'follower')
    return {
      ...role,
      isHeld: isSyncHeld || undefined,
      skipsRejected: skipsRejected(observed, role, skipsRejectedIn) || undefined,
    };
  if (role.kind !== 'leader' || !role.isWritable) return role;
  // The master of a demoted site keeps its replicas, so that they receive its last writes.
  if (!isWritable(observed)) return { ...role, isWritable: false };
  const info = runningInfo(observed);
  if (info?.role !== 'replica') return role;
  const awaitsPromotion =
    isDetached(info, observed.plan.me) && info.replicationId === member.record.joinedWith?.replicationId;
  return awaitsPromotion ? role : { kind: 'sealed', epoch: role.epoch, staysMaster: false };
}

/**
 * Decides when a sealed master becomes a replica. Its clients wait in the pause of writes until they can find the new
 * master. If they were disconnected earlier, they would come back and get READONLY errors.
 */
function decideDemotion(
  observed: ObservedState,
  member: Member,
  before: MemberMemory['replaced'],
): Step<{ readonly staysMaster: boolean; readonly replaced?: MemberMemory['replaced'] }> {
  const { now, plan } = observed;
  if (isChosen(member) || !isWritable(observed)) return idle({ staysMaster: false }, 'demoting the server');
  const term = currentTerm(member);
  // A master reports no replica priority, so the Sentinels could promote a replaced master that still has that role.
  const { term: own } = member.record;
  const hadSuccessor = own.master === plan.ordinal && member.peers.some((peer) => peer.term.epoch > own.epoch);
  if (!term && (hadSuccessor || hasMissedElection(observed, member)))
    return idle({ staysMaster: false }, 'demoting the replaced master');
  if (!term || term.master === plan.ordinal) return idle({ staysMaster: true }, 'waiting for the next master');
  const replaced = before ?? { at: now };
  const { epoch, votes } = reportedMaster(observed, replaced.at);
  const isAnnounced = epoch >= term.epoch && votes >= majority(plan.sentinels.length);
  const waited = now - replaced.at;
  if (!isAnnounced && waited < ANNOUNCEMENT_WAIT_MS && !replaced.hasRedirected) {
    // The nearest Sentinel's event wakes the agent. Until then, fast polls would only slow the Sentinels down.
    const needs = { sentinels: epoch >= term.epoch ? 0 : 20 };
    return { ...idle({ staysMaster: true, replaced }, 'waiting for the announcement', needs), again: 20 };
  }
  const redirected = { staysMaster: false, replaced: { ...replaced, hasRedirected: true } };
  return { ...idle(redirected, 'redirecting the clients'), again: 10 };
}

/** Whether the Sentinels report another master from a later ballot, whose reports have not reached this agent. */
function hasMissedElection(observed: ObservedState, { ballot }: Member): boolean {
  const { now, plan } = observed;
  const { epoch, master, votes } = reportedMaster(observed, now - REPLY_MAX_AGE_MS);
  return epoch > ballot.epoch && master !== plan.me && votes >= majority(plan.sentinels.length);
}

/** Returns the server's position once it can no longer change. A server that has not started is sealed by nature. */
function sealedPosition(
  observed: ObservedState,
  member: Member,
  memory: RoleMemory,
  role: Role,
  { isUnloaded, hasLostFile }: MemberInput,
): Position | undefined {
  const { record, ordinal } = member;
  const { state, run } = observed.server;
  const stored = storedPosition(withUnrecordedTerm(observed, record), ordinal, storedData(observed));
  if (state === 'waiting') return withRestoredData(observed, stored);
  const info = infoInRole(observed, memory, role);
  if (!info || run === undefined || hasLostFile || (hasDiscardedData(observed) && !isUnloaded)) return undefined;
  return withRestoredData(observed, memoryPosition(record, ordinal, { run, info }) ?? stored);
}

/** Reads the running server's AOF if another server has restarted. Their positions are comparable only as files. */
function decideScan(
  observed: ObservedState,
  { peers }: Member,
  scan: MemberMemory['scan'],
  { since: sealedAt }: RoleMemory,
  round: Round,
): Step<MemberMemory['scan']> {
  if (scan && scan.sealedAt === sealedAt) {
    return idle({ ...scan, isDone: scan.isDone || observed.results.get(scan.number) === 'done' }, 'reading the AOF');
  }
  const isNeeded = peers.some(({ position }) => (position?.wasMaster ? !position.stream : position?.file));
  if (!isNeeded || !observed.plan.syncsWrites || !runningInfo(observed)?.isOnDisk) return idle(undefined, 'not needed');
  const number = round.nextNumber();
  return { ...idle({ number, sealedAt }, 'reading the AOF'), orders: [{ do: 'read-position', number }] };
}

function nextRecord(
  observed: ObservedState,
  member: Member,
  role: Role,
  position: Position | undefined,
): EpochRecord | undefined {
  if (role.kind !== 'sealed') return settle(member);
  const { plan, server } = observed;
  const info = runningInfo(observed);
  const promised = promise(member);
  if (promised || !position || !info || server.run === undefined) return promised;
  const sealed = { run: server.run, info, position };
  // The position is that of a file which the server has not loaded. If the server is chosen, hang.ts restarts it.
  if (hasDiscardedData(observed)) return joinTerm(member, sealed);
  return beginTerm(member, sealed, plan.isDurable) ?? joinTerm(member, sealed);
}

function saveRecord(observed: ObservedState, before: EpochRecord, record: EpochRecord): Step<undefined> {
  const { plan, incarnation } = observed;
  const { epoch, master } = record.term;
  const orders: Order[] = [];
  const log: AgentEvent[] = [];
  if (record.term !== before.term && master !== plan.ordinal) {
    const name =
      before.term.master === plan.ordinal && before.joinedWith?.run === observed.server.run ? 'demote' : 'follow';
    log.push(event(name, { newMaster: addressOf(observed, master), epoch }));
  } else if (record.term !== before.term) {
    log.push(event('elected', { epoch }));
    if (record.term.isWritable && runningInfo(observed)?.isOnDisk) {
      for (const fact of ['incomplete', 'outdated'] as const) orders.push({ do: 'set-fact', fact, holds: false });
    }
    // An empty master gets a new incarnation, which keeps its backups separate from those of the lost data.
    const isEmpty = record.joinedWith?.position.epoch === 0 && record.promised.coordinator !== NO_COORDINATOR;
    if (incarnation && record.term.isWritable && isEmpty) {
      const { unusedId: id, record: old } = incarnation;
      orders.push({ do: 'save-incarnation', record: { phase: 'active', id, writer: old?.writer } });
    }
  }
  return { ...idle(undefined, 'writing to the volume'), orders: [...orders, { do: 'save-record', record }], log };
}

function syncStateOf(observed: ObservedState, record: EpochRecord, isFollowing: boolean) {
  const isInSync = isFollowing && hasCaughtUp(observed, record);
  return { hasCaughtUp: isInSync, aofId: isInSync ? aofIdOf(observed) : undefined };
}

function hasCaughtUp(observed: ObservedState, record: EpochRecord): boolean {
  const [info, { run }] = [runningInfo(observed), observed.server];
  if (!info?.linkUp || run === undefined) return false;
  return memoryPosition(record, observed.plan.ordinal, { run, info })?.epoch === record.term.epoch;
}

function conditionOf(observed: ObservedState): ServerCondition {
  const { server, now, data } = observed;
  if (server.state === 'waiting') return data.there && data.foreign ? 'incompatible' : 'stopped';
  if (server.state === 'absent') return 'down';
  // A process that has just been started refuses connections until it has opened its port.
  if (isServerDown(observed)) return infoAt(observed) < server.since ? 'loading' : 'down';
  if (observed.busySince !== undefined) return isBusyWithScript(observed) ? 'busy' : 'unresponsive';
  if (isSilent(localServer(observed), now)) return 'unresponsive';
  return runningInfo(observed)?.loading === false ? 'running' : 'loading';
}

function canServe(observed: ObservedState, { isStopping, health }: MemberInput): boolean {
  const awaitsDisk = observed.plan.isDurable && runningInfo(observed)?.isOnDisk === false;
  return !isStopping && !awaitsDisk && !health?.disk?.hasFailed && !observed.isGatewayDown;
}

/** Returns `before` if `report` has the same content, because the driver sends each new report object to all peers. */
function unlessEqual(report: AgentReport, before: AgentReport | undefined): AgentReport {
  if (!before) return report;
  for (const name in report) {
    const key = name as keyof AgentReport;
    if (report[key] !== before[key] && JSON.stringify(report[key]) !== JSON.stringify(before[key])) return report;
  }
  return before;
}

export interface MemberMemory {
  /** The highest ballot that this agent has seen or opened, and the choice for that ballot. */
  readonly ballot: Ballot;
  readonly choice?: Choice;
  readonly role: RoleMemory;
  /** The order that reads the AOF of the sealed server, and the time at which that server was sealed. */
  readonly scan?: { readonly number: number; readonly sealedAt?: number; readonly isDone?: boolean };
  /** The time at which this master's agent learned of the next master, and whether it has disconnected the clients. */
  readonly replaced?: { readonly at: number; readonly hasRedirected?: boolean };
  /** Whether the server is a master that must not accept writes, because a later ballot exists. */
  readonly isDeposed?: boolean;
  /** The report for the other agents. Undefined until the volume has been inspected. */
  readonly report?: AgentReport;
}
