import { hasSickDisk } from '../../health/decide/disk-health.js';
import { FIRST_EPOCH } from '../../protocol/local-position.js';
import { isMajority, majority } from '../../protocol/membership.js';
import { currentTerm, hasPromised, type Member, promisesFor } from '../../protocol/rules.js';
import { type Ballot, type Choice, NO_COORDINATOR, type Term } from '../../protocol/state.js';
import type { VoteRequest } from '../../sentinel/decide/sentinel-votes.js';
import { requestVotes } from '../../sentinel/decide/sentinel-votes.js';
import { type AgentEvent, event } from '../../state/events.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, type PollNeeds, type Step } from '../../state/orders.js';
import { addressOf, isWritable, nameServers, peerReports, recentReport, recentReports } from '../../state/reports.js';
import type { Round } from '../../state/round.js';
import { freshInfo, isSilent, reportedMaster } from '../../state/views.js';
import type { ElectionReason } from './detection.js';
import { detectFailure, isConsideredUp, type Trigger } from './detection.js';
import { isPromotionRequested } from './forced-promotion.js';
import { selectMaster } from './selection.js';
import type { Promised, Selection } from './tally.js';

/** Each agent waits this much longer than the one before it, so that usually only one starts an election. */
const TURN_MS = 300;
/** How long the other agents wait for a coordinator that could choose, or for a chosen server that does nothing. */
const STALLED_ELECTION_MS = 1500;
/** How long a chosen server may take to begin its term if another could: once it runs, to start, and to load its data. */
const WINNER_TIMEOUT_MS = { running: 3000, stopped: 30_000, loading: 600_000 };
/** A server that takes longer than this to promise may be overloaded. */
const PROMPT_PROMISE_MS = 200;
/** How long the other servers get to prove their positions before a suspect is chosen. It is below `STALLED_ELECTION_MS`. */
const SUSPECT_WAIT_MS = 1200;
const VOTE_RETRY_MS = 300;
/** How long the Sentinels' votes stay valid if the Sentinels may promote. It is the shortest `failoverTimeout`. */
const VOTES_VALID_MS = 3000;
const ELECTION_NEEDS: PollNeeds = { servers: 200, sentinels: 500 };
/** Most elections end within this time. Until then, only the coordinator polls, so that the others reply sooner. */
const BYSTANDER_MS = 100;

export interface FailoverState {
  readonly failover: FailoverMemory;
  /** The ballot that the agent has just opened. */
  readonly ballot?: Ballot;
  /** The choice that the agent has just made. */
  readonly choice?: Choice;
}

export interface FailoverInput {
  readonly member: Member;
  readonly own: AgentReport;
  /** The election that a switchover asks for. */
  readonly switchover?: Trigger;
  readonly isNodeLost: boolean;
}

/**
 * Starts and coordinates elections. A first start, a crash, a lost node, a switchover, a start after a full outage and the
 * choice of a read-only topology's head all take these steps:
 *
 * | Step | Action |
 * |---|---|
 * | 1 | Wait until the reason has persisted, and the agents with lower ordinals have had their turn |
 * | 2 | Get the Sentinels' votes for a new epoch, unless the topology is new or read-only |
 * | 3 | Open a ballot. Each agent seals its server and reports its position |
 * | 4 | Choose the master. Its own agent promotes it, and the other agents follow |
 *
 * If the coordinator or the chosen server fails, another agent starts an election in a higher epoch. The same applies if
 * the chosen server does not begin its term in time, and another server can be chosen.
 */
export function decideFailover(
  observed: ObservedState,
  before: FailoverMemory,
  input: FailoverInput,
  round: Round,
): Step<FailoverState> {
  const { member, own, switchover, isNodeLost } = input;
  const term = currentTerm(member);
  if (!term) {
    const { sealedSince = observed.now } = before;
    const isSlow = observed.now - sealedSince >= PROMPT_PROMISE_MS;
    const election = isSlow ? withPromptServers(observed, before.election, input) : before.election;
    return withoutMaster(observed, { ...before, sealedSince, election }, input, round);
  }
  const isNew = before.sealedSince !== undefined || before.election !== undefined;
  const memory = isNew ? round.add('election', conclude(observed, before, term)) : before;
  const detection = detectFailure(observed, member, term, own, isNodeLost);
  const trigger = round.add('detection', detection) ?? switchover ?? manualTrigger(observed, term, own);
  if (trigger) return startElection(observed, memory, input, trigger, round.nextNumber);
  return idle({ failover: memory.attempt ? { ...memory, attempt: undefined } : memory }, detection.why);
}

function withPromptServers(
  observed: ObservedState,
  election: Election | undefined,
  { member, own }: FailoverInput,
): Election | undefined {
  if (!election || election.prompt?.length) return election;
  const running = promisesFor(member.ballot, [own, ...peerReports(observed)]).filter(({ position }) => position.stream);
  return { ...election, prompt: running.map(({ ordinal }) => ordinal) };
}

function manualTrigger(observed: ObservedState, term: Term, own: AgentReport): Trigger | undefined {
  const master = term.master === own.ordinal ? own : recentReport(observed, term.master);
  const hasMaster = master?.isLeading || master?.isPreparing || own.hasCaughtUp;
  const mayReplace = !hasMaster || (isWritable(observed) && observed.override?.loadsCopy);
  return isPromotionRequested(observed) && mayReplace ? { reason: 'manual-promotion', isOwn: true } : undefined;
}

function conclude(
  observed: ObservedState,
  { election, lastCrashMs }: FailoverMemory,
  term: Term,
): Step<FailoverMemory> {
  const { epoch, master } = term;
  const hasMoved = election?.epoch === epoch && election.oldMaster !== undefined && election.oldMaster !== master;
  if (!hasMoved || election.reason === 'switchover' || !term.isWritable) return idle({ lastCrashMs }, 'finished');
  const { reason } = election;
  const afterMs = Math.round(observed.now - election.since);
  const [to, oldMaster] = [addressOf(observed, master), addressOf(observed, election.oldMaster)];
  return {
    ...idle({ lastCrashMs: reason === 'server-exited' ? afterMs : lastCrashMs }, 'finished'),
    log: [event('failover-completed', { to, epoch, offset: term.startOffset, reason, oldMaster, afterMs })],
  };
}

/** Handles a ballot that has no master yet: chooses one, waits, or supersedes the ballot. */
function withoutMaster(
  observed: ObservedState,
  memory: FailoverMemory & { readonly sealedSince: number },
  input: FailoverInput,
  round: Round,
): Step<FailoverState> {
  const { plan } = observed;
  const { member, own } = input;
  const { ballot, choice } = member;
  const start = (trigger: Trigger) => startElection(observed, memory, input, trigger, round.nextNumber);
  const wait = (why: string) => idle({ failover: { ...memory, attempt: undefined } }, why);
  const needs = electionNeeds(observed.now - memory.sealedSince, memory.election !== undefined);
  round.add('election', { ...idle(undefined, `epoch ${ballot.epoch} has no master`, needs), again: 100 });
  if (ballot.epoch === 0) {
    const trigger = firstStartTrigger(observed, memory.sealedSince);
    return trigger ? start(trigger) : wait('waiting for server 0 to start the new topology');
  }
  if (ballot.isWritable !== isWritable(observed))
    return start({ reason: 'phase-changed', afterMs: STALLED_ELECTION_MS });
  const chosen = choice?.master === plan.ordinal ? own : recentReport(observed, choice?.master);
  if (chosen?.isPreparing) {
    const why = `server ${chosen.ordinal} has been elected, and is starting`;
    const trigger = slowWinnerTrigger(observed, input, chosen, memory.sealedSince);
    return trigger ? { ...start(trigger), why } : wait(why);
  }
  // Rule 7: a peer that loses its volume must be able to learn of the ballot from its coordinator, even after a restart.
  if (plan.isDurable && !hasPromised(member)) return wait('writing the promise to the volume');

  const reports = [own, ...peerReports(observed)];
  const election = memory.election?.epoch === ballot.epoch && !choice ? memory.election : undefined;
  const { suspects } = ballot;
  const criteria = {
    own,
    suspects,
    preferred: election?.preferred,
    prompt: election?.prompt,
    since: memory.sealedSince,
  };
  const hasValidVotes = election !== undefined && mayChoose(observed, own, election);
  if (election && ballot.coordinator === observed.agentId && hasValidVotes) {
    const selection = selectMaster(observed, { ...criteria, promises: promisesFor(ballot, reports) });
    if ('choice' in selection) return choose(observed, memory, election, selection);
  }
  // A new ballot is useful only if its coordinator could choose. Until then, this ballot collects the late promises.
  const outlook = selectMaster(observed, { ...criteria, promises: expectedPromises(observed, input) });
  if ('waitsFor' in outlook && mayGetMaster(member, chosen) && !isIgnored(member)) return wait(outlook.waitsFor);
  const isOwn = (election !== undefined && !hasValidVotes) || (isPromotionRequested(observed) && !choice && !election);
  return start({
    reason: election?.reason ?? 'election-stalled',
    suspects,
    isOwn,
    afterMs: isOwn ? 0 : STALLED_ELECTION_MS,
  });
}

/** Whether the votes for this election are still valid, and its epoch is high enough. */
function mayChoose(observed: ObservedState, own: AgentReport, { votedAt, isRaised }: Election): boolean {
  const { plan, realNow } = observed;
  const hasExpired = !plan.isDurable && realNow - (votedAt ?? realNow) >= VOTES_VALID_MS;
  return !hasExpired && (isRaised || !mayMissEpochs(observed, own));
}

/**
 * Whether the ballot has no choice yet, or its chosen server can still begin the term. Such a choice must not be given up
 * for nothing: a server that has restarted to load its file may be unable to prove its position again.
 */
function mayGetMaster({ ballot, choice }: Member, chosen: AgentReport | undefined): boolean {
  return !choice || (chosen !== undefined && chosen.term.epoch < ballot.epoch);
}

/** Whether another agent ignores the ballot because it has no coordinator. That agent's server may not be sealed. */
function isIgnored({ ballot, peers }: Member): boolean {
  return ballot.coordinator === NO_COORDINATOR && peers.some((peer) => peer.ballot.epoch < ballot.epoch);
}

/** Returns the promises that a new ballot would get from the servers that are sealed now. */
function expectedPromises(observed: ObservedState, { member, own }: FailoverInput): Promised[] {
  const ballot = { ...member.ballot, sizes: sizesOf(observed, own) };
  return [own, ...peerReports(observed)].flatMap(({ position, ...report }) =>
    position ? [{ ...report, position, ballot }] : [],
  );
}

/** Returns the reason to pass over a chosen server that is still preparing, if a healthy server could be chosen instead. */
function slowWinnerTrigger(
  observed: ObservedState,
  input: FailoverInput,
  chosen: AgentReport,
  since: number,
): Trigger | undefined {
  const { ballot, choice } = input.member;
  const isEarly = observed.now - since < PROMPT_PROMISE_MS;
  if (isEarly || choice?.isForced || !ballot.isWritable || ballot.epoch === FIRST_EPOCH) return undefined;
  const suspects = [...new Set([...(ballot.suspects ?? []), chosen.ordinal])];
  const promises = expectedPromises(observed, input);
  const outlook = selectMaster(observed, { own: input.own, promises, suspects, since });
  const other = 'choice' in outlook && promises.find(({ ordinal }) => ordinal === outlook.choice.master);
  if (!other || suspects.includes(other.ordinal) || !other.canServe || hasSickDisk(other)) return undefined;
  const { server } = chosen;
  // A server that loads a large file can keep its own disk busy. The reasons differ, so that the timer starts again.
  if (server === 'loading' || (server === 'stopped' && !hasSickDisk(chosen) && !chosen.disk?.isFull))
    return { reason: 'election-stalled', suspects, afterMs: WINNER_TIMEOUT_MS[server] };
  return { reason: 'winner-not-ready', suspects, afterMs: WINNER_TIMEOUT_MS.running };
}

function firstStartTrigger(observed: ObservedState, sealedSince: number): Trigger | undefined {
  const { plan, now } = observed;
  // An agent that writes its first record after the ballot has opened cannot promise, which would stall the election.
  const afterMs = recentReports(observed).some(({ server }) => server === 'recovering') ? STALLED_ELECTION_MS : 0;
  if (plan.ordinal === 0 || isPromotionRequested(observed)) return { reason: 'first-start', isOwn: true, afterMs };
  // A topology without volumes looks new after every full outage, and server 0 may not come back from that outage.
  return plan.whenEmpty === 'start' && now - sealedSince >= plan.whenEmptyAfter ? { reason: 'first-start' } : undefined;
}

function electionNeeds(elapsedMs: number, isCoordinator = false): PollNeeds {
  return isCoordinator || elapsedMs >= BYSTANDER_MS ? ELECTION_NEEDS : {};
}

function choose(
  observed: ObservedState,
  memory: FailoverMemory,
  { epoch, suspects, openedAt }: Election,
  { choice, isCertain }: Extract<Selection, { choice: Choice }>,
): Step<FailoverState> {
  if (suspects?.includes(choice.master) && observed.now - openedAt < SUSPECT_WAIT_MS)
    return idle({ failover: memory }, `waiting for an alternative to server ${choice.master}`);
  const fields = {
    to: addressOf(observed, choice.master),
    epoch,
    loss: isCertain ? undefined : 'writes-only-on-unavailable-servers',
  };
  const log = [
    event('candidate-chosen', { ...fields, reason: choice.isForced ? 'manual-promotion' : 'most-up-to-date' }),
  ];
  return { ...idle({ failover: { ...memory, attempt: undefined }, choice }, 'a master is chosen'), log };
}

function startElection(
  observed: ObservedState,
  memory: FailoverMemory,
  { member, own }: FailoverInput,
  trigger: Trigger,
  nextNumber: () => number,
): Step<FailoverState> {
  const { now } = observed;
  const { reason, preferred } = trigger;
  const after = member.ballot.epoch;
  const isSame = memory.attempt?.after === after && memory.attempt.reason === reason;
  let attempt: Attempt = isSame ? memory.attempt : { reason, after, since: now };
  const pending = (why: string, needs?: PollNeeds) => ({
    ...idle({ failover: { ...memory, attempt } }, why, needs),
    again: 50,
  });
  const obstacle = whyNotYet(observed, member, own, trigger, attempt.since);
  if (obstacle) {
    attempt = { ...attempt, votes: undefined };
    return pending(obstacle, electionNeeds(now - attempt.since, trigger.isOwn));
  }
  // The first ballot after an outage often precedes the other agents' reports. It is repeated if it turns out too low.
  const isEarly = memory.sealedSince === undefined && own.server !== 'running';
  const raised = !isEarly && mayMissEpochs(observed, own) ? epochOfTime(observed) : undefined;
  const lowest = Math.max(after + 1, raised ?? 0);
  if (!attempt.votes) attempt = { ...attempt, isRaised: raised !== undefined };
  if (isWritable(observed) && after >= FIRST_EPOCH && attempt.votes?.outcome !== 'won') {
    const step = collectVotes(observed, attempt, lowest, nextNumber);
    attempt = step.memory;
    if (attempt.votes?.outcome !== 'won' || trigger.isHeld)
      return { ...step, memory: { failover: { ...memory, attempt } } };
  }
  const epoch = attempt.votes?.epoch ?? lowest;
  if (reason === 'sentinels-report-wrong-master') return correctSentinels(observed, memory, attempt, epoch);
  if (trigger.isHeld) return pending('waiting for a replica to catch up');
  const ballot = {
    epoch,
    coordinator: observed.agentId,
    isWritable: isWritable(observed),
    sizes: sizesOf(observed, own),
    suspects: trigger.suspects,
  };
  const election = {
    epoch,
    reason,
    preferred,
    suspects: trigger.suspects,
    openedAt: now,
    oldMaster: member.record.term.master,
    since: attempt.since,
    votedAt: attempt.votedAt,
    isRaised: attempt.isRaised,
  };
  const log: AgentEvent[] = [event('election-started', { epoch, reason })];
  return { ...idle({ failover: { ...memory, attempt: undefined, election }, ballot }, 'a ballot is open'), log };
}

/**
 * Whether a missing server may have higher epochs than this election can learn of, because a volume is new or an operator
 * has chosen the master. On its return, that server would outrank the new master, and discard all writes since.
 */
function mayMissEpochs(observed: ObservedState, own: AgentReport): boolean {
  const { plan } = observed;
  const terms = [own, ...recentReports(observed)].map(({ term }) => term);
  if (terms.length >= plan.servers.length || own.ballot.epoch < FIRST_EPOCH) return false;
  const joined = terms.filter(({ master }) => master !== undefined).length;
  // A Sentinel in a server's pod can vote before its agent reports a new volume.
  const mayHaveNewVoter = plan.hasSentinel || joined < terms.length;
  return (
    isPromotionRequested(observed) ||
    (plan.persistent && mayHaveNewVoter && joined > 0 && joined < majority(plan.servers.length))
  );
}

/** Returns the Unix time in seconds. Elections are rarer than that, so it exceeds every earlier epoch, even a raised one. */
function epochOfTime({ realNow, wallClockOffset = 0 }: ObservedState): number {
  return Math.floor((realNow + wallClockOffset) / 1000);
}

/**
 * Announces the local master in the epoch that the Sentinels have just voted for. No ballot is opened, because sealing the
 * master would disconnect its clients while the Sentinels send them to the wrong address.
 */
function correctSentinels(
  { plan, now }: ObservedState,
  memory: FailoverMemory,
  { reason, after }: Attempt,
  epoch: number,
): Step<FailoverState> {
  const attempt = { reason, after, since: now + VOTE_RETRY_MS };
  return {
    ...idle({ failover: { ...memory, attempt } }, 'correcting the Sentinels', { sentinels: 0 }),
    orders: [{ do: 'announce', master: plan.me, epoch }],
    log: [event('election-started', { epoch, reason })],
  };
}

/** Requests the Sentinels' votes in ever higher epochs, until a request wins. */
function collectVotes(
  observed: ObservedState,
  attempt: Attempt,
  lowest: number,
  nextNumber: () => number,
): Step<Attempt> {
  const { now, realNow, plan } = observed;
  const { votes = { epoch: lowest, since: now }, problem } = attempt;
  if (now < votes.since) return { ...idle(attempt, `${problem}`), again: 50 };
  const step = requestVotes(observed, votes, nextNumber);
  const { epoch, outcome } = step.memory;
  if (outcome === 'failed') {
    // The delays differ, so that two agents do not retry at the same time.
    const since = now + VOTE_RETRY_MS * (1 + plan.ordinal / 2);
    return { ...step, memory: { ...attempt, votes: { epoch, since }, problem: step.why }, again: 50 };
  }
  const next = outcome === 'outvoted' ? { epoch, since: now } : step.memory;
  const votedAt = step.orders.length > 0 ? realNow : attempt.votedAt;
  return { ...step, memory: { ...attempt, votes: next, votedAt }, why: problem ?? step.why, again: step.again ?? 1 };
}

/** Returns why this agent does not start an election yet, or undefined if it does. */
function whyNotYet(
  observed: ObservedState,
  { record }: Member,
  own: AgentReport,
  trigger: Trigger,
  since: number,
): string | undefined {
  const { plan, now } = observed;
  const { master } = record.term;
  const { reason, afterMs = 0 } = trigger;
  const peers = recentReports(observed).filter(({ server }) => server !== 'recovering');
  if (now - since < afterMs + turnOf(own, peers, trigger)) return 'an election is about to start';
  if (isPromotionRequested(observed)) return undefined;
  const reachable = [own, ...peers].map(({ ordinal }) => ordinal);
  const missing = [...plan.servers.keys()].filter((ordinal) => !reachable.includes(ordinal));
  const needsMajority = plan.isDurable || !isWritable(observed) || reason === 'sentinels-report-wrong-master';
  if (needsMajority && !isMajority(reachable, plan.servers.length)) {
    return `an election needs a majority of the agents. Waiting for ${nameServers(missing)}`;
  }
  if (needsMajority) return undefined;
  const isAdopting = own.ballot.coordinator === NO_COORDINATOR && master === plan.ordinal;
  if (mayHaveNewerMaster(observed, isAdopting ? record.term.epoch : own.ballot.epoch, since))
    return 'the Sentinels report a newer master';
  // Only a Sentinel can promote or reconfigure a replica whose agent is down.
  const isFailover = reason === 'server-exited' || reason === 'master-down';
  if (!isFailover || now - since >= plan.downAfter + plan.failoverTimeout) return undefined;
  const unattended = missing.filter((ordinal) => {
    const seen = observed.servers.get(plan.servers[ordinal] as string);
    if (ordinal === master || !seen) return false;
    // If this agent is in a minority, the silence may be its own fault. Its votes would then only block the Sentinels.
    if (isSilent(seen, now)) return !isMajority(reachable, plan.servers.length);
    const info = freshInfo(seen, since);
    return info ? info.priority !== 0 : seen.askedAt < since;
  });
  return unattended.length > 0
    ? `leaving the failover to the Sentinels, because ${nameServers(unattended)} has no agent`
    : undefined;
}

/** Returns how long this agent leaves the election to others. A coordinator with a sick disk would delay it, so it is last. */
function turnOf(own: AgentReport, peers: readonly AgentReport[], { reason, isOwn }: Trigger): number {
  if (hasSickDisk(own) && reason !== 'switchover') return TURN_MS * (peers.length + own.ordinal);
  const isMasterFirst = reason !== 'master-down' && reason !== 'no-progress';
  const isRepeated = reason === 'election-stalled' || reason === 'winner-not-ready';
  const isEarlier = ({ ordinal }: AgentReport) =>
    ordinal === own.term.master && !isRepeated ? isMasterFirst : ordinal < own.ordinal;
  return isOwn ? 0 : TURN_MS * peers.filter((peer) => isEarlier(peer) && !hasSickDisk(peer)).length;
}

/** Whether the Sentinels report a master of a later epoch that may be working. The agent is about to adopt such a master. */
function mayHaveNewerMaster(observed: ObservedState, epoch: number, since: number): boolean {
  const reported = reportedMaster(observed, since);
  const seen = observed.servers.get(reported.master ?? '');
  if (reported.epoch <= epoch || !seen) return false;
  if (isSilent(seen, observed.now)) return isConsideredUp(observed, reported.master, since);
  return seen.askedAt < since || (seen.contact === 'answered' && seen.info?.role === 'master');
}

/** Returns the sizes that the reachable pods are configured with, except those for which too few pods are reachable. */
function sizesOf(observed: ObservedState, own: AgentReport): number[] {
  const reports = [own, ...recentReports(observed)].filter(({ server }) => server !== 'recovering');
  const ordinals = reports.map(({ ordinal }) => ordinal);
  const sizes = [...new Set(reports.map(({ size }) => size))].filter((size) => isMajority(ordinals, size));
  return sizes.length > 0 ? sizes : [own.size];
}

export interface FailoverMemory {
  /** The time since which the agent has had a ballot without a master. */
  readonly sealedSince?: number;
  /** The election that the agent is about to start, to supersede the ballot of the epoch `after`. */
  readonly attempt?: Attempt;
  /** The election that this agent coordinates. */
  readonly election?: Election;
  /** The time from the detection of the last crash until a replica was promoted, in milliseconds. */
  readonly lastCrashMs?: number;
}

export interface Attempt {
  readonly reason: ElectionReason;
  readonly after: number;
  readonly since: number;
  readonly votes?: VoteRequest;
  /** The time of the last vote request, on the `realNow` clock. */
  readonly votedAt?: number;
  /** Whether the epoch is meant to exceed those of missing servers (see `mayMissEpochs`). */
  readonly isRaised?: boolean;
  /** The reason why the last vote request failed. */
  readonly problem?: string;
}

export interface Election extends Pick<Attempt, 'reason' | 'since' | 'votedAt' | 'isRaised'> {
  readonly epoch: number;
  readonly preferred?: number;
  readonly suspects?: readonly number[];
  readonly openedAt: number;
  readonly oldMaster?: number;
  /** The running servers that promised while the election was still waiting for slower ones. */
  readonly prompt?: readonly number[];
}
