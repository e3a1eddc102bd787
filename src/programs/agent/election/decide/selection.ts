import { isRestoring } from '../../../../contract/receiving.js';
import { hasSickDisk, hasSlowDisk } from '../../health/decide/disk-health.js';
import { forkOffset } from '../../protocol/ancestry.js';
import { FIRST_EPOCH } from '../../protocol/local-position.js';
import { sizesInForce } from '../../protocol/membership.js';
import { compareFiles, type Position, type ReceivedPosition } from '../../protocol/position.js';
import { isElectable } from '../../protocol/rules.js';
import type { Term } from '../../protocol/state.js';
import { withLastWrites } from '../../replication/decide/replication-hints.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { isWritable, MANUAL_PROMOTION, nameServers } from '../../state/reports.js';
import { selectBestEffort } from './best-effort.js';
import { chosenByOperator, mayForce } from './forced-promotion.js';
import { whyWaitAfterOutage } from './full-outage.js';
import {
  choiceOf,
  conditionOf,
  type Promised,
  reportOf,
  type Selection,
  type SelectionInput,
  type Tally,
  waitFor,
  waitForSalvage,
  wasInSync,
} from './tally.js';

/** How long an election waits for the promise of a running server whose agent is reachable. */
const PROMISE_WAIT_MS = 2000;

/**
 * Chooses the master among the servers that have promised. `durable` chooses a server only if it provably
 * has every confirmed write. A server that the election is meant to replace ranks last, and is not waited for.
 * The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | An operator has chosen a server with `recover` | Choose that server, or wait for its agent to do so |
 * | Not `durable`: the master has stopped after a failed switchover, and no other server has its last writes | Wait up to 2 min for that master to return, and up to 2 more for its promise |
 * | A running server has not promised yet, although its agent is reachable | Wait up to 2 s |
 * | All servers have restarted, and the [rule for a full outage](#after-a-full-outage) requires a wait | Wait |
 * | A server provably has every confirmed write | Choose the most up-to-date such server |
 * | `durable` | Wait |
 * | Not `cache`: a volume has recorded a master whose writes no candidate has | Wait up to 2 min for the servers that may have them |
 * | A server that has not promised is master, or may have newer data | Wait |
 * | A server that has not promised does not reply | Wait for 3 s, and then while the Sentinels report it as a working master |
 * | A server's files cannot be read, and no server has their data | Wait |
 * | The best files have lost their ends, and one has no stamp left | Wait for an operator |
 * | The most up-to-date server is a running replica or the last master, or a majority has promised | Choose that server, if it has data |
 * | `cache`: no server has data | Choose an empty server once all have promised, or else after 30 s, unless a silent server's Sentinel replies |
 */
export function selectMaster(observed: ObservedState, input: SelectionInput): Selection {
  const { plan } = observed;
  const { promises, own } = input;
  const usable = rank(input);
  const requested = selectRequested(observed, own, usable);
  if (requested) return requested;
  const ranked = awaitsLastWrites(observed, input) ? withLastWrites(usable, [own, ...promises]) : usable;

  const length = Math.max(plan.servers.length, ...sizesInForce([own, ...promises].map(({ membership }) => membership)));
  const missing = [...Array(length).keys()].filter((ordinal) => !promises.some((one) => one.ordinal === ordinal));
  const lastTerm = promises.reduce((last, { term }) => (term.epoch > last.epoch ? term : last), own.term);
  const [best] = ranked;
  if (!best) return waitFor(missing);
  const expected = missing.filter((ordinal) => !(wasInSync(best) && isPassedOver(observed, input, ordinal, best)));
  const tally: Tally = { ...input, ranked, best, missing, expected, lastTerm };
  const wait = waitForPromises(observed, tally);
  if (wait) return wait;
  const needsProof = requiresProof(observed, tally);
  const waitsFor = wasInSync(best) ? undefined : whyWaitAfterOutage(observed, tally, needsProof);
  if (waitsFor) return { waitsFor };
  return needsProof ? selectWithProof(tally) : selectBestEffort(observed, tally);
}

/**
 * Whether a candidate needs the last writes of a master that has stopped without a switchover.
 *
 * Invariant: the timeout gives up only on a master that is absent or cannot write a promise. A master that has returned
 * gets the whole timeout again. Without that second deadline, an agent that never promises would block all elections.
 */
function awaitsLastWrites(observed: ObservedState, { own, since }: SelectionInput): boolean {
  const master = reportOf(observed, own, own.term.master);
  const canPromise = master !== undefined && master.server !== 'recovering' && !hasSickDisk(master);
  return observed.now - since < observed.plan.whenAbandonedAfter * (canPromise ? 2 : 1);
}

/** The safety check of `durable` (rule 3). It depends on no timer, and not on the order of the ranking. */
function selectWithProof({ ranked, promises, best, missing }: Tally): Selection {
  const proven = ranked.find((candidate) => isElectable(candidate, promises));
  return proven ? { choice: choiceOf(proven), isCertain: true } : waitForProof(promises, best, missing);
}

/** Returns the reason to wait if a reachable agent is about to promise. */
function waitForPromises(observed: ObservedState, tally: Tally): Selection | undefined {
  const { best, own, missing, expected, lastTerm, since } = tally;
  const lost = lostMaster(observed, lastTerm, since);
  const awaited = expected.filter((ordinal) => {
    const condition = conditionOf(observed, own, ordinal);
    return ordinal !== lost && (condition === 'running' || (condition === 'stopped' && !wasInSync(best)));
  });
  if (awaited.length > 0 && awaitsPromises(observed, best, since)) return waitFor(awaited);
  // The Sentinels of a new topology start with server 0 as master.
  const awaitsFirst = lastTerm.epoch === 0 && missing.includes(0) && conditionOf(observed, own, 0) !== undefined;
  return awaitsFirst ? waitFor([0]) : undefined;
}

function selectRequested(
  observed: ObservedState,
  own: AgentReport,
  usable: readonly Promised[],
): Selection | undefined {
  const forced = mayForce(observed, own) && usable.find(({ ordinal }) => ordinal === observed.plan.ordinal);
  if (forced) return { choice: { ...choiceOf(forced), isForced: true }, isCertain: false };
  const chosen = chosenByOperator(observed);
  return chosen === undefined ? undefined : { waitsFor: `an operator has chosen server ${chosen}` };
}

/** Returns the candidates, best first. A suspect keeps its rank unless a server with current data can replace it. */
function rank(input: SelectionInput): Promised[] {
  const { promises, suspects = [] } = input;
  const usable = promises.filter(({ server }) => server !== 'incompatible');
  const isOutdated = (one: Promised) => Number(usable.some((other) => hasOlderSnapshot(one, other.position)));
  const ranked = [...usable].sort((a, b) => isOutdated(a) - isOutdated(b) || compare(b, a, input));
  const others = ranked.filter(({ ordinal }) => !suspects.includes(ordinal));
  const [next] = others;
  const isLastMaster = next?.position.wasMaster && next.position.epoch === ranked[0]?.position.epoch;
  const hasJoinedLastTerm = next !== undefined && next.term.epoch >= (ranked[0]?.position.epoch ?? 0);
  if (hasJoinedLastTerm && (wasInSync(next) || isLastMaster)) return [...new Set([...others, ...ranked])];
  if (next === ranked[0]) return ranked;
  // A replaced master that cannot sync from the suspect stays ahead of the replicas, and must not hide them.
  const proven = others.filter((other) => wasInSync(other) && isElectable(other, promises));
  // If no server has lost its data or is missing, the best of the others has every write that the suspect has replicated.
  const isComplete = promises.length >= input.own.size && promises.every(({ position }) => position.epoch > 0);
  const running = isComplete && next?.position.stream ? [next] : [];
  return [...new Set([...proven, ...running, ...ranked])];
}

/** Whether the election stops waiting for a server's promise, because that server would be a worse master than `best`. */
function isPassedOver(
  observed: ObservedState,
  { own, suspects, since }: SelectionInput,
  ordinal: number,
  best: Promised,
): boolean {
  const report = reportOf(observed, own, ordinal);
  // An agent that has seen the ballot seals its server, even if it cannot write the promise.
  if (!report || report.ballot.epoch < best.ballot.epoch || !isWritable(observed)) return false;
  if (suspects?.includes(ordinal) || report.disk?.hasFailed) return true;
  return hasSickDisk(report) && !hasSickDisk(best) && observed.now - since >= PROMISE_WAIT_MS;
}

/** A restore dumps the head's data, so an empty server never becomes its head while a running one may have data. */
function awaitsPromises({ now, incarnation }: ObservedState, best: Promised, since: number): boolean {
  return now - since < PROMISE_WAIT_MS || (isRestoring(incarnation?.record) && best.position.epoch === 0);
}

/** Whether the successor of a master must provably have every confirmed write. A restore gives up those writes anyway. */
function requiresProof({ plan, incarnation }: ObservedState, { lastTerm }: Tally): boolean {
  return plan.isDurable && lastTerm.isWritable && !isRestoring(incarnation?.record);
}

/** Returns the master of `term` if the election is about its failure, and its agent has been silent since the time `since`. */
function lostMaster(observed: ObservedState, term: Term, since: number): number | undefined {
  const { master } = term;
  if (master === undefined || master === observed.plan.ordinal || term.isWritable !== isWritable(observed))
    return undefined;
  return (observed.agents.get(master)?.receivedAt ?? 0) < since ? master : undefined;
}

function waitForProof(promises: readonly Promised[], best: Promised, missing: readonly number[]): Selection {
  const unreadable = waitForSalvage(promises, best, missing);
  if (unreadable) return unreadable;
  const cause =
    missing.length > 0 ? `Waiting for ${nameServers(missing)}` : 'Data has been lost on at least one server';
  return { waitsFor: `no reachable server provably has every confirmed write. ${cause}. ${MANUAL_PROMOTION}` };
}

/** Returns a positive number if `one` is the better master. The lowest ordinal wins a tie, because a rolling update replaces it last. */
function compare(one: Promised, other: Promised, { preferred, prompt }: SelectionInput): number {
  const by = (holds: (report: Promised) => boolean | undefined) => Number(holds(one) ?? 0) - Number(holds(other) ?? 0);
  return (
    compareCopies(one, other) ||
    by(({ ordinal }) => ordinal === preferred) ||
    // A new topology always starts with server 0, even if its pod is the slowest.
    by(({ canServe, ballot }) => ballot.epoch > FIRST_EPOCH && canServe) ||
    by(({ skipped }) => !skipped) ||
    by(({ position }) => position.wasMaster) ||
    by((report) => report.term.epoch > 0 && !hasSlowDisk(report) && !report.disk?.isFull) ||
    by(({ position }) => !position.mayHaveLostWrites) ||
    by(({ ordinal, term }) => term.epoch > 0 && prompt?.includes(ordinal)) ||
    other.ordinal - one.ordinal
  );
}

/** Returns a positive number if `one` probably has newer data than `other`. */
function compareCopies(one: Promised, other: Promised): number {
  const [first, second] = [one.position, other.position];
  if (!(first.received || second.received) || first.epoch === 0 || second.epoch === 0)
    return compareData(first, second);
  const [a, b] = [asReceived(one), asReceived(other)];
  if (a.id === b.id && a.sourceMark && b.sourceMark) return compareFiles(a.sourceMark, b.sourceMark);
  if (a.id === b.id) return a.offset - b.offset || Number(!first.received) - Number(!second.received);
  return a.epoch - b.epoch || a.since - b.since;
}

/** Expresses any position in the terms of received data, which outranks the data that it has replaced. */
function asReceived({ position, term }: Promised): ReceivedPosition {
  const { received, stream, file, epoch, maxEpoch } = position;
  if (stream) return { ...stream, epoch: stream.offset > 0 ? epoch : 0, since: Infinity };
  return received ?? { epoch: file?.epoch ?? (term.isWritable ? maxEpoch : epoch), id: '', offset: 0, since: 0 };
}

/** Estimates which server has more data. Unlike `covers`, the result proves nothing. */
function compareData(one: Position, other: Position): number {
  if (one.stream && one.stream.id === other.stream?.id) return one.stream.offset - other.stream.offset;
  if (one.epoch !== other.epoch) return one.epoch - other.epoch;
  const byRole = Number(one.wasMaster ?? 0) - Number(other.wasMaster ?? 0);
  if (one.stream && other.stream) return one.stream.offset - other.stream.offset;
  if (!one.stream && !other.stream) {
    const extent = ({ estimate }: Position) => estimate ?? Number.MAX_SAFE_INTEGER;
    return one.file && other.file ? compareFiles(one.file, other.file) : byRole || extent(one) - extent(other);
  }
  // A running server needs no time to load, so it wins unless the file has a stamp that the running server has missed.
  const offsetOf = ({ stream, file, epoch }: Position) => stream?.offset ?? (file?.epoch === epoch ? file.offset : 0);
  return offsetOf(one) - offsetOf(other) || (one.stream ? 1 : -1);
}

/**
 * Whether `master` has a snapshot with fewer writes than `other`, which is running, or has joined a later master.
 *
 * Invariant: a snapshot does not rank by its volume's term, because it can predate that term and even the first write.
 */
function hasOlderSnapshot(master: Promised, other: Position): boolean {
  const { isSnapshot, wasMaster, received, epoch, estimate = 0 } = master.position;
  if (!isSnapshot || !wasMaster || received || other.received || other.epoch === 0) return false;
  if (other.stream) return Math.min(other.stream.offset, forkOffset(master.term, other.stream.id)) > estimate;
  return other.isSnapshot === true && other.maxEpoch > epoch && Number(other.estimate) > estimate;
}
