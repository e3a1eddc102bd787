// Failure detection. It decides only when an election starts. A wrong verdict costs a short outage, but no confirmed
// write.

import type { Member } from '../../protocol/rules.js';
import { NO_COORDINATOR, type Term } from '../../protocol/state.js';
import type { AgentReport, MasterView, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { addressOf, HEARTBEAT_MS, isWritable, ordinalOf, peerReports, recentReport } from '../../state/reports.js';
import {
  describeSentinelShortage,
  freshInfo,
  freshView,
  isOpaque,
  majority,
  otherServers,
  REPLY_MAX_AGE_MS,
  receivesFromMaster,
  reportedMaster,
  runningInfo,
} from '../../state/views.js';
import { isSuspectedByMajority } from './suspicion.js';

/** How long the Sentinels may report another member before the master's agent corrects them. */
const WRONG_MASTER_TIMEOUT_MS = 5000;
/** How much longer than `downAfter` a master that the Sentinels cannot reach has for its own, lossless switchover. */
const OWN_SWITCHOVER_MS = 3000;
/** A replica acknowledges every second, and INFO rounds the age of that acknowledgement to seconds. */
const FRESH_ACK_MS = 2000;
/** How long the master of a demoted site waits for its replicas to receive its last writes. */
const DRAIN_TIMEOUT_MS = 1000;

export type ElectionReason =
  | 'first-start'
  | 'server-exited'
  | 'master-down'
  | 'no-progress'
  | 'master-disputed'
  | 'winner-not-ready'
  | 'switchover'
  | 'phase-changed'
  | 'sentinels-report-wrong-master'
  | 'election-stalled'
  | 'manual-promotion';

/** A reason to elect a master. */
export interface Trigger {
  readonly reason: ElectionReason;
  /** The server to choose among equally up-to-date ones. */
  readonly preferred?: number;
  /** The servers to choose only if no other can be. */
  readonly suspects?: readonly number[];
  /** How long the reason must persist before the election starts, in milliseconds. */
  readonly afterMs?: number;
  /** Whether this agent starts the election without giving the other agents a turn first. */
  readonly isOwn?: boolean;
  /** Whether the agent only gets the Sentinels' votes for now, and does not open the ballot yet. */
  readonly isHeld?: boolean;
}

/**
 * Decides whether the master of the current term must be replaced or confirmed. The first matching row applies.
 *
 * | Condition | Reason for the election |
 * |---|---|
 * | The master's process has exited or restarted, according to its agent | `server-exited` |
 * | The topology has become writable or read-only | `phase-changed` |
 * | This server is master, and a Sentinel reports another that cannot have been promoted | `sentinels-report-wrong-master` |
 * | This server is master, and a Sentinel reports another that may have been promoted | `master-disputed` |
 * | A majority of the agents reports the master as suspect | `no-progress`, or `master-down` if its agent reports no responsive server |
 * | The master's agent reports a responsive server, and its node is not declared lost | `no-progress`, once a quorum of the Sentinels has considered it down for `downAfter` plus 3 s |
 * | The topology is read-only, and the head or its agent has not replied for `downAfter` | `master-down` |
 * | A quorum of the Sentinels considers the master down | `master-down` |
 */
export function detectFailure(
  observed: ObservedState,
  member: Member,
  term: Term,
  own: AgentReport,
  isNodeLost: boolean,
): Step<Trigger | undefined> {
  const { plan } = observed;
  const isOwn = term.master === member.ordinal;
  const master = isOwn ? own : recentReport(observed, term.master, 1.2 * HEARTBEAT_MS);
  if (master && hasLeftTerm(master, term, isOwn)) {
    return idle({ reason: 'server-exited', isOwn }, "the master's process has exited");
  }
  // A volume that was restored from a snapshot may have forgotten the term. The delay lets a late report be replaced.
  if (master?.server === 'stopped' && !master.isPreparing)
    return idle({ reason: 'server-exited', isOwn, afterMs: plan.downAfter }, "the master's process is not running");
  if (term.isWritable !== isWritable(observed)) {
    const afterMs = term.isWritable && !(isOwn && haveReplicasDrained(observed)) ? DRAIN_TIMEOUT_MS : 0;
    const needs = { own: 20, servers: 20, reconnect: 10 };
    return idle({ reason: 'phase-changed', preferred: term.master, isOwn, afterMs }, 'the phase has changed', needs);
  }
  if (isOwn) return term.isWritable ? checkSentinels(observed, term) : MASTER_IS_UP;
  const claimsHealth = master !== undefined && master.server !== 'unresponsive' && !isNodeLost;
  if (!term.isWritable)
    return claimsHealth
      ? MASTER_IS_UP
      : idle({ reason: 'master-down', afterMs: plan.downAfter }, 'the head does not reply');
  // A master that replies to its own agent also promises, and has the most data, so it would win its own replacement.
  const trigger: Trigger = claimsHealth
    ? { reason: 'no-progress', suspects: [master.ordinal] }
    : { reason: 'master-down' };
  if (isSuspectedByMajority(observed, own))
    return idle(trigger, 'a majority of the servers receives nothing from the master');
  const afterMs = claimsHealth ? plan.downAfter + OWN_SWITCHOVER_MS : undefined;
  return askSentinels(observed, term, { ...trigger, afterMs }, isNodeLost);
}

/** Returns `trigger` if a quorum of the Sentinels considers the master down. They are polled only if that is likely. */
function askSentinels(
  observed: ObservedState,
  term: Term,
  trigger: Trigger,
  isNodeLost: boolean,
): Step<Trigger | undefined> {
  const { plan, now } = observed;
  const info = runningInfo(observed);
  const isReplicating = info !== undefined && receivesFromMaster(info) && !isNodeLost;
  const isSuspected =
    (!isReplicating && trigger.reason === 'master-down') ||
    freshView(observed.sentinels.get(plan.nearest), now - REPLY_MAX_AGE_MS)?.subjectivelyDown;
  if (!isSuspected) return MASTER_IS_UP;
  const needs = { sentinels: 100, servers: 500 };
  // After a certificate has expired, only the existing connections work. A new master would have no replicas.
  const isRejected = isReplicating && isOpaque(observed.servers.get(addressOf(observed, term.master) ?? ''));
  if (isRejected || !isConsideredDown(observed, term.epoch)) {
    const { answered } = reportedMaster(observed, now - REPLY_MAX_AGE_MS);
    const hasShortage = answered < majority(plan.sentinels.length);
    const why = hasShortage ? describeSentinelShortage(observed, answered) : 'Waiting for the Sentinels to agree';
    return idle(undefined, `the master, server ${term.master}, does not reply. ${why}`, needs);
  }
  return idle(trigger, 'a quorum of the Sentinels considers the master down', needs);
}

/**
 * Whether a report shows that the master of `term` has exited. A peer's report from before the term began shows nothing.
 * The agent's own report is never late: if it lacks the term, the volume was restored and has forgotten it.
 */
function hasLeftTerm(master: AgentReport, { epoch }: Term, isOwn: boolean): boolean {
  if (master.server === 'recovering') return true;
  // A ballot without a coordinator comes from a replaced record, which may have forgotten the term.
  const hasBegun = isOwn || master.term.epoch === epoch || master.ballot.coordinator === NO_COORDINATOR;
  return master.ballot.epoch === epoch && hasBegun && !master.isLeading && !master.isPreparing;
}

const MASTER_IS_UP = idle(undefined, 'the master is up');

/** Whether a quorum of the Sentinels considers the master of `epoch`, or of a later epoch, down. */
export function isConsideredDown({ sentinels, plan, now }: ObservedState, epoch: number): boolean {
  let down = 0;
  for (const seen of sentinels.values()) {
    const view = freshView(seen, now - REPLY_MAX_AGE_MS);
    if (view?.subjectivelyDown && view.epoch >= epoch) down++;
  }
  return down >= plan.quorum;
}

/**
 * Whether the Sentinels' replies since the time `since` show `address` as a working master. A Sentinel that has just
 * started considers no master down, so a reply counts only once that Sentinel has reached the master.
 */
export function isConsideredUp(observed: ObservedState, address: string | undefined, since: number): boolean {
  const { master, epoch } = reportedMaster(observed, since);
  if (master !== address || isConsideredDown(observed, epoch)) return false;
  const views = [...observed.sentinels.values()].flatMap((seen) => freshView(seen, since) ?? []);
  return views.some((view) => view.master === master && view.met && !view.subjectivelyDown);
}

/** Only a higher epoch corrects a Sentinel that has accepted a forged hello message, or was reconfigured by hand. */
function checkSentinels(observed: ObservedState, term: Term): Step<Trigger | undefined> {
  const { plan, now } = observed;
  for (const seen of observed.sentinels.values()) {
    const view = freshView(seen, now - REPLY_MAX_AGE_MS);
    if (!view || view.epoch < term.epoch || view.master === plan.me) continue;
    // A member may really have been promoted, in which case this agent is about to learn of its term.
    const afterMs = ordinalOf(observed, view.master) === undefined ? 0 : WRONG_MASTER_TIMEOUT_MS;
    const reason = mayBeReplaced(observed, term) ? 'master-disputed' : 'sentinels-report-wrong-master';
    const trigger = { reason, preferred: plan.ordinal, isOwn: true, afterMs } as const;
    return idle(trigger, `a Sentinel reports ${view.master} as master`, { sentinels: 200 });
  }
  return MASTER_IS_UP;
}

/**
 * Whether the Sentinels may have promoted another server since `term` began. If so, this master must not announce itself,
 * because the other servers would copy its old data. It can return only through an election, which compares the data.
 */
function mayBeReplaced(observed: ObservedState, term: Term): boolean {
  const { plan, now, sentinels } = observed;
  if (plan.isDurable) return false;
  if (peerReports(observed).some((peer) => peer.term.epoch > term.epoch && peer.term.master !== plan.ordinal))
    return true;
  const since = now - REPLY_MAX_AGE_MS;
  const replicas = freshInfo(observed.servers.get(plan.me), since)?.replicas ?? [];
  const mayNameSuccessor = ({ master, epoch }: MasterView) =>
    epoch > term.epoch &&
    (ordinalOf(observed, master) ?? plan.ordinal) !== plan.ordinal &&
    !replicas.some(({ address, online, lagMs }) => address === master && online && lagMs <= FRESH_ACK_MS);
  return [...sentinels.values()].flatMap((seen) => freshView(seen, since) ?? []).some(mayNameSuccessor);
}

function haveReplicasDrained(observed: ObservedState): boolean {
  const own = runningInfo(observed);
  if (own?.role !== 'replica') return false;
  return otherServers(observed).every((address) => {
    const info = freshInfo(observed.servers.get(address), observed.now - REPLY_MAX_AGE_MS);
    return info?.replicationId === own.replicationId && info.streamOffset === own.streamOffset;
  });
}
