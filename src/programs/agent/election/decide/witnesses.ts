// After a full outage, a volume cannot show that its data is still current: the topology may have replaced that data while
// the pod was down. Only the other volumes of the same data set can, and an empty or foreign volume is no such witness.

import { isRelated } from '../../protocol/rules.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { MANUAL_PROMOTION, nameServers } from '../../state/reports.js';
import { majority } from '../../state/views.js';

/** Returns why only an operator can tell whether a restarted candidate has this topology's data, if that is so. */
export function whyAmbiguous({ plan, agents }: ObservedState, own: AgentReport, best: AgentReport): string | undefined {
  const withData = [own, ...[...agents.values()].map(({ report }) => report)].filter(
    ({ term, position }) => term.master !== undefined && (position?.epoch !== 0 || position.isUnreadable),
  );
  const strangers = withData.filter((one) => !isRelated(one, best.term.lineage)).map(({ ordinal }) => ordinal);
  if (plan.whenEmpty === 'start' || strangers.length === 0 || strangers.length < withData.length / 2) return undefined;
  return `the volumes of ${nameServers([best.ordinal, ...strangers].sort())} are from different topologies. ${MANUAL_PROMOTION}`;
}

/**
 * Returns why restarted servers must not elect a master yet, or undefined if they may.
 * @param since the time since which the servers have been sealed
 */
export function whyUnwitnessed(observed: ObservedState, own: AgentReport, since: number): string | undefined {
  const { plan, agents, now } = observed;
  if (plan.whenEmpty === 'start' || own.term.lineage === undefined) return undefined;
  const reports = [own, ...[...agents.values()].map(({ report }) => report)];
  const witnesses = reports.filter((one) => one.term.master !== undefined && isRelated(one, own.term.lineage)).length;
  const missing = [...plan.servers.keys()].filter((ordinal) => !reports.some((one) => one.ordinal === ordinal));
  const isWitnessed = witnesses === reports.length || witnesses >= majority(plan.servers.length);
  if (isWitnessed || missing.length === 0 || now - since >= plan.whenAbandonedAfter) return undefined;
  return `a volume is new, and ${nameServers(missing)} may have newer data. Another server can be promoted after ${plan.whenAbandonedAfter / 1000} s`;
}

/**
 * Whether a majority of the Sentinels must include a pod whose agent has not reported. A Sentinel can vote before its
 * agent reports, and its pod's volume may be new. The result is false once the wait for missing servers has expired.
 * @param since the time since which the servers have been sealed
 */
export function hasUnknownVoters({ plan, agents, now }: ObservedState, since: number): boolean {
  if (plan.whenEmpty === 'start' || !plan.hasSentinel || now - since >= plan.whenAbandonedAfter) return false;
  return agents.size + 1 < majority(plan.servers.length);
}
