// After a full outage, a volume cannot show that its data is still current: the topology may have continued while the pod was
// down. Only the other volumes of the same data set can, and an empty or foreign volume is no such witness.

import { isRestoring } from '../../../../contract/receiving.js';
import type { Position } from '../../protocol/position.js';
import { isRelated } from '../../protocol/rules.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { isWritable, MANUAL_PROMOTION, nameServers } from '../../state/reports.js';
import { majority, REPLY_MAX_AGE_MS, reportedMaster } from '../../state/views.js';

type Candidate = AgentReport & { readonly position: Position };

interface Outage {
  /** This agent's own report. */
  readonly own: AgentReport;
  /** The most up-to-date server. It has restarted. */
  readonly best: Candidate;
  /** The servers that have not promised. */
  readonly missing: readonly number[];
  /** The time since which the servers have been sealed. */
  readonly since: number;
}

/**
 * Returns why restarted servers must not elect a master yet, or undefined if they may. The result depends on the reports
 * and the best candidate, and not on which agent evaluates them. The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | Not `cache`: at least half of the volumes with data are from another topology than the best one | Wait for an operator |
 * | All servers have promised, or 2 min have passed | Continue |
 * | Not `durable`: the last master is missing | Wait, because only that server has the unconfirmed writes |
 * | `durable` | Continue, because the choice needs a proof |
 * | Not `cache`: no majority of the servers reports a volume of this data set. If a volume is new, only promises count | Wait, because a missing server may have been elected |
 * | The best server is not the last master, or its file has lost writes | Wait, because a missing server may have more writes |
 */
export function whyWaitAfterOutage(observed: ObservedState, outage: Outage, needsProof: boolean): string | undefined {
  const { plan, agents, now } = observed;
  const { own, best, missing, since } = outage;
  const reports = [own, ...[...agents.values()].map(({ report }) => report)];
  const joined = reports.filter(({ term }) => term.master !== undefined);
  const witnesses = joined.filter((report) => isRelated(report, best.term.lineage));

  // An empty server's promise counts for whichever lineage it has guessed, so a proof does not settle this.
  const withData = joined.filter(({ position }) => position?.epoch !== 0 || position.isUnreadable);
  const strangers = withData.filter((report) => !witnesses.includes(report)).map(({ ordinal }) => ordinal);
  if (protectsData(observed) && strangers.length > 0 && strangers.length >= withData.length / 2)
    return `the volumes of ${nameServers([best.ordinal, ...strangers].sort())} are from different topologies. ${MANUAL_PROMOTION}`;
  if (missing.length === 0 || now - since >= plan.whenAbandonedAfter) return undefined;

  const wait = (reason: string) => withTimeout(observed, reason);
  const hasData = best.position.epoch > 0;
  const last = witnesses.reduce((latest, { term }) => (term.epoch > latest.epoch ? term : latest), best.term);
  if (hasData && missing.includes(last.master ?? -1) && !(plan.isDurable && last.isWritable))
    return wait(`the last master, server ${last.master}, is not back`);
  if (needsProof) return undefined;
  const mayBeNewer = `${nameServers(missing)} may have newer data`;
  // A Sentinel in a server's pod can vote before its agent reports a new volume. Separate Sentinels are witnesses themselves.
  const required = Math.min(majority(plan.servers.length), plan.hasSentinel ? Infinity : reports.length);
  const hasNewVolume = witnesses.length < reports.length;
  // If the lost volume had the only record of a failover, another volume shows that failover only once its file is read.
  const counted = witnesses.filter(({ ordinal }) => !(hasNewVolume && missing.includes(ordinal)));
  if (protectsData(observed) && reports.some(({ term }) => term.lineage !== undefined) && counted.length < required)
    return wait(hasNewVolume ? `a volume is new, and ${mayBeNewer}` : mayBeNewer);
  // If the topology has just become writable, the election of its head has already waited.
  const needsLastMaster = hasData && isWritable(observed) && best.term.isWritable;
  return needsLastMaster && !isIntactLastMaster(observed, best) ? wait(mayBeNewer) : undefined;
}

/** Whether the data is worth waiting for. It is not in a cache, and a restore gives it up anyway. */
export function protectsData({ plan, incarnation }: ObservedState): boolean {
  return plan.whenEmpty !== 'start' && !isRestoring(incarnation?.record);
}

/** Appends the timeout for a missing server to the reason for a wait. */
export function withTimeout({ plan }: ObservedState, reason: string): string {
  return `${reason}. Another server can be promoted after ${plan.whenAbandonedAfter / 1000} s`;
}

/** Whether the Sentinels report this restarted server as the master, and its file has lost no write. */
export function isIntactLastMaster(observed: ObservedState, { address, position }: Candidate): boolean {
  const { master } = reportedMaster(observed, observed.now - REPLY_MAX_AGE_MS);
  return master === address && position.wasMaster === true && position.repair !== 'shortened';
}
