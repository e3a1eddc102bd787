// The choice of a master if the election needs no proof that the server has every confirmed write.

import { isMajority } from '../../protocol/membership.js';
import { isElectable } from '../../protocol/rules.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { hasReplicated } from '../../state/position.js';
import { addressOf, isWritable, MANUAL_PROMOTION, nameServers, peerReports } from '../../state/reports.js';
import { freshInfo, freshView, isOpaque, isSilent, REPLY_MAX_AGE_MS } from '../../state/views.js';
import { isConsideredUp } from './detection.js';
import { isIntactLastMaster, protectsData, withTimeout } from './full-outage.js';
import {
  choiceOf,
  conditionOf,
  type Promised,
  reportOf,
  type Selection,
  type Tally,
  waitFor,
  waitForSalvage,
  wasInSync,
} from './tally.js';

/** How long an election that may lose data waits for a server that does not reply at all. */
const SILENT_SERVER_WAIT_MS = 3000;

/** Chooses the best candidate, unless a server that has not promised is worth waiting for. */
export function selectBestEffort(observed: ObservedState, tally: Tally): Selection {
  const { best, promises, own, expected, lastTerm, since } = tally;
  const selection = { choice: choiceOf(best), isCertain: isElectable(best, promises) };
  const newer = serversWithLaterTerm(observed, tally);
  if (newer.length > 0) return { waitsFor: withTimeout(observed, `${nameServers(newer)} may have newer data`) };
  if (selection.isCertain && wasInSync(best)) return selection;
  const isLoading = (ordinal: number) => !wasInSync(best) && conditionOf(observed, own, ordinal) === 'loading';
  const rivals = expected.filter((one) => isLoading(one) || mayBeAhead(observed, one, best, lastTerm.master, since));
  return rivals.length > 0 ? waitFor(rivals) : (whyNotBest(observed, tally) ?? selection);
}

/**
 * Returns the missing servers that may have the writes of a term which every candidate has missed.
 *
 * Invariant: a volume's record of a later term outranks both the Sentinels and a running server, because either may have
 * been partitioned or stopped during that term.
 */
function serversWithLaterTerm(observed: ObservedState, tally: Tally): readonly number[] {
  const { own, best, ranked, promises, missing, expected, since } = tally;
  const hasTimedOut = observed.now - since >= observed.plan.whenAbandonedAfter;
  if (hasTimedOut || !protectsData(observed) || best.position.epoch === 0) return [];
  // A new volume has only guessed its term, so its promise proves nothing here.
  const hasJoined = ({ term }: AgentReport) => term.master !== undefined;
  if (wasInSync(best) && isElectable(best, promises.filter(hasJoined))) return [];

  // A snapshot that has lost to older data lacks the writes of its own term.
  const isLaterSnapshot = ({ term, position }: Promised) =>
    term.isWritable && position.isSnapshot && position.epoch > best.position.epoch;
  if (ranked.some(isLaterSnapshot)) return missing;
  // A read-only term may not have received any data, so it is enough to have joined that term.
  const epochOf = ({ term, position }: Promised) => (term.isWritable || position.epoch === 0 ? position : term).epoch;
  const newest = Math.max(...ranked.map(epochOf));
  const later = [own, ...peerReports(observed)].filter((report) => hasJoined(report) && report.term.epoch > newest);
  if (later.some(({ term }) => term.epoch > best.term.epoch)) return missing;
  // A server that has joined the last term is only a lagging replica, and does not wait for a lost node.
  return expected.filter((ordinal) => later.some((report) => report === reportOf(observed, own, ordinal)));
}

/** Whether a server that has not promised may be a better master than `best`. */
function mayBeAhead(
  observed: ObservedState,
  ordinal: number,
  best: Promised,
  lastMaster: number | undefined,
  since: number,
): boolean {
  const { now } = observed;
  const address = addressOf(observed, ordinal);
  const seen = observed.servers.get(address ?? '');
  const info = freshInfo(seen, Math.max(since, now - REPLY_MAX_AGE_MS));
  const isLive = wasInSync(best);
  const { isSnapshot, estimate = 0 } = best.position;
  const hasMore = info !== undefined && hasReplicated(info) && info.offset > estimate;
  // Even a replica that no Sentinel may promote is worth waiting for, because a snapshot can be hours older.
  if (isSnapshot && hasMore && protectsData(observed)) return true;
  if (info)
    return (
      info.role === 'master' ||
      (info.priority > 0 && (!isLive || (isWritable(observed) && info.offset > (best.position.stream?.offset ?? 0))))
    );
  if (!seen || (isLive && ordinal === lastMaster)) return false;
  if (seen.askedAt >= since && !isSilent(seen, now)) return isOpaque(seen) && !isLive;
  // The silence may be this pod's own isolation, during which the other servers have elected a master.
  return now - since < SILENT_SERVER_WAIT_MS || isConsideredUp(observed, address, since);
}

/** Returns why the most up-to-date server cannot be chosen without proof, or undefined if it can. */
function whyNotBest(observed: ObservedState, { promises, since, best, missing }: Tally): Selection | undefined {
  const { plan, now } = observed;
  const hasMajority = isMajority(
    promises.map(({ ordinal }) => ordinal),
    plan.servers.length,
  );
  // A read-only topology has no Sentinels, so only a majority of promises makes the choice unique.
  if (!hasMajority && (plan.isDurable || !isWritable(observed))) return waitFor(missing);
  if (!isWritable(observed)) return undefined;
  if (wasInSync(best) || promises.every(({ position }) => position.maxEpoch === 0)) return undefined;
  const unreadable = waitForSalvage(promises, best, missing);
  if (unreadable) return unreadable;
  if (hasUnrankedRival(promises, best)) return { waitsFor: UNRANKED };
  if (best.position.epoch > 0) return hasMajority || isIntactLastMaster(observed, best) ? undefined : waitFor(missing);
  if (plan.whenEmpty !== 'start') {
    const remedy =
      missing.length > 0
        ? `Waiting for ${nameServers(missing)}`
        : 'All servers are empty. Restore a backup, or run cdkrs recover to start without data';
    return { waitsFor: `no reachable server has data. ${remedy}. ${MANUAL_PROMOTION}` };
  }
  const hidden = missing.filter((ordinal) => isHidden(observed, ordinal));
  if (hidden.length > 0) return waitFor(hidden);
  if (missing.length === 0 || now - since >= plan.whenEmptyAfter) return undefined;
  return { waitsFor: `no reachable server has data. An empty master starts after ${plan.whenEmptyAfter / 1000} s` };
}

const UNRANKED =
  "the data files have lost their ends, so their positions cannot be read. See the runbook 'A damaged data file'";

/** Each server rewrites its AOF at another time, so the size of a file without a stamp is not comparable. */
function hasUnrankedRival(promises: readonly Promised[], { position: best }: Promised): boolean {
  const others = promises.map(({ position }) => position).filter((other) => other !== best && other.epoch > 0);
  return (
    best.repair === 'shortened' && others.some(({ file, repair }) => !best.file || (!file && repair === 'shortened'))
  );
}

/** Whether a server is silent although its pod's Sentinel replies. That server is probably running, and has its data. */
function isHidden({ plan, now, servers, sentinels }: ObservedState, ordinal: number): boolean {
  const sentinel = plan.hasSentinel ? sentinels.get(plan.sentinels[ordinal] ?? '') : undefined;
  const isPodUp = freshView(sentinel, now - REPLY_MAX_AGE_MS) !== undefined;
  return isPodUp && isSilent(servers.get(plan.servers[ordinal] ?? ''), now);
}
