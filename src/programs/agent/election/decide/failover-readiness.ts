// Checks on the master whether the other pods could replace it now. Only reports use the result.

import type { Condition } from '../../../../contract/agent-status.js';
import { PEER_PORT } from '../../../../contract/ports.js';
import { hasSickDisk } from '../../health/decide/disk-health.js';
import type { LagMemory } from '../../replication/decide/lag.js';
import { event } from '../../state/events.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { nameServers, recentReport, recentReports } from '../../state/reports.js';
import { freshView, MAX_OBSERVATION_AGE_MS, majority, runningInfo } from '../../state/views.js';

/** An obstacle is logged once it has lasted this long, which the replacement of a pod usually does not. */
const LOG_AFTER_MS = 30_000;
const CHECK_INTERVAL_MS = 5000;

/** Returns the reason why the loss of the local master's pod would not lead to a failover, if there is one. */
export function whyNoFailover(observed: ObservedState, lag: LagMemory): Omit<Condition, 'type'> | undefined {
  const { plan } = observed;
  // With one server, there is nothing to repair. Synthesis and `status` report that it has no failover.
  if (plan.servers.length === 1) return undefined;
  const sick = recentReports(observed)
    .filter(hasSickDisk)
    .map(({ ordinal }) => ordinal);
  if (!lag.replicas.some(({ ordinal, isAcknowledging }) => isAcknowledging && !sick.includes(ordinal))) {
    return { reason: 'NoReplica', message: 'No replica with a working disk is connected to the master.' };
  }
  if (!hasEnoughSentinels(observed)) {
    return { reason: 'TooFewSentinels', message: "Too few Sentinels outside the master's pod reply." };
  }
  const needed = majority(plan.servers.length);
  if (!plan.isDurable || largestElectorate(observed) >= needed) return undefined;
  const message = `An election needs the agents of ${needed} replicas with working disks, connected to each other on port ${PEER_PORT}.`;
  return { reason: 'TooFewAgents', message };
}

function hasEnoughSentinels({ plan, sentinels, now }: ObservedState): boolean {
  const replying = plan.sentinels.filter((one) => freshView(sentinels.get(one), now - MAX_OBSERVATION_AGE_MS));
  const survivors = replying.filter((one) => !plan.hasSentinel || one !== plan.nearest);
  return replying.length >= plan.quorum && survivors.length >= majority(plan.sentinels.length);
}

/** Returns the highest number of promises that a replica's agent could collect without this pod. */
function largestElectorate(observed: ObservedState): number {
  const voters = recentReports(observed).filter((report) => report.server !== 'recovering' && !hasSickDisk(report));
  const votersOf = ({ ordinal, peers }: AgentReport) =>
    voters.filter((one) => one.ordinal === ordinal || (peers?.includes(one.ordinal) ?? true)).length;
  return Math.max(0, ...voters.map(votersOf));
}

/** Names the servers that replicate from the local master, but whose agents are unreachable. Undefined if there are none. */
export function serversWithoutAgent(observed: ObservedState, { replicas }: LagMemory): string | undefined {
  const found = replicas.filter(({ ordinal, isAcknowledging }) => isAcknowledging && !recentReport(observed, ordinal));
  return found.length > 0 ? nameServers(found.map(({ ordinal }) => ordinal).sort()) : undefined;
}

export interface FailoverReadinessMemory {
  readonly checkedAt?: number;
  /** The time since which no failover has been possible. */
  readonly since?: number;
  readonly isLogged?: boolean;
}

/** Logs that no failover is possible, and that a failover is possible again. */
export function logFailoverReadiness(
  observed: ObservedState,
  before: FailoverReadinessMemory,
  lag: LagMemory,
): Step<FailoverReadinessMemory> {
  const { now } = observed;
  const { checkedAt = -Infinity, since = now } = before;
  if (runningInfo(observed)?.role !== 'master') return NOT_MASTER;
  if (now - checkedAt < CHECK_INTERVAL_MS) return idle(before, 'checked recently');
  const obstacle = whyNoFailover(observed, lag);
  if (!obstacle) {
    const log = before.isLogged ? [event('failover-possible')] : [];
    return { ...idle({ checkedAt: now }, 'a failover is possible'), log };
  }
  const { reason, message } = obstacle;
  const isLogged = now - since >= LOG_AFTER_MS;
  const log = isLogged && !before.isLogged ? [event('failover-impossible', { reason }, message)] : [];
  return { ...idle({ checkedAt: now, since, isLogged }, message), log };
}

const NOT_MASTER = idle({}, 'not master');
