import { isRelated } from '../protocol/rules.js';
import type { AgentReport, MemberAddress, ObservedState, Override } from './observed-state.js';

/** The interval at which an agent shows its peers that it is alive. */
export const HEARTBEAT_MS = 1000;
/** The heartbeat interval of a `durable` master's agent. The other agents detect a lost node by a late heartbeat. */
export const MASTER_HEARTBEAT_MS = HEARTBEAT_MS / 2;
/** An agent counts as reachable until it has missed two heartbeats. */
const REACHABLE_MS = 2.5 * HEARTBEAT_MS;

/** The advice for a wait that only a person can end. It names no command, because each may lose data. */
export const MANUAL_PROMOTION = "See the runbook 'Manual promotion'";

/** Returns the latest reports of the other agents, except those whose volume is from another topology. */
export function peerReports({ agents, epochRecord }: ObservedState): AgentReport[] {
  const reports: AgentReport[] = [];
  for (const { report } of agents.values()) if (isRelated(report, epochRecord?.term.lineage)) reports.push(report);
  return reports;
}

/** Returns the report of the agent with this ordinal, if that agent has sent a message in the last `withinMs`. */
export function recentReport(
  { agents, epochRecord, now }: ObservedState,
  ordinal: number | undefined,
  withinMs = REACHABLE_MS,
): AgentReport | undefined {
  const seen = ordinal === undefined ? undefined : agents.get(ordinal);
  if (!seen || now - seen.receivedAt >= withinMs) return undefined;
  return isRelated(seen.report, epochRecord?.term.lineage) ? seen.report : undefined;
}

/** Returns the reports of the other agents that are reachable now. */
export function recentReports(observed: ObservedState): AgentReport[] {
  return [...observed.agents.keys()].flatMap((ordinal) => recentReport(observed, ordinal) ?? []);
}

/** Returns a server's address. A server that a scale-up has added is known only from its agent's report. */
export function addressOf({ plan, agents }: ObservedState, ordinal: number | undefined): MemberAddress | undefined {
  return ordinal === undefined ? undefined : (plan.servers[ordinal] ?? agents.get(ordinal)?.report.address);
}

/** Returns the ordinal of the server at `address`, or undefined if the address is not that of a member. */
export function ordinalOf(observed: ObservedState, address: MemberAddress | undefined): number | undefined {
  const ordinal = observed.plan.servers.indexOf(address ?? '');
  return ordinal >= 0 ? ordinal : peerReports(observed).find((report) => report.address === address)?.ordinal;
}

/** Formats ordinals for a message, such as `servers 0 and 2`. */
export function nameServers(ordinals: readonly number[]): string {
  const last = ordinals.at(-1);
  return ordinals.length === 1 ? `server ${last}` : `servers ${ordinals.slice(0, -1).join(', ')} and ${last}`;
}

/** Whether the topology is meant to accept writes. It is not while it imports data or is a standby. */
export function isWritable({ incarnation }: ObservedState): boolean {
  const phase = incarnation?.record?.phase;
  return phase !== 'receiving' && phase !== 'promoting';
}

/** Returns the operator's choice of the local server, unless the topology is still read-only. */
export function activeOverride(observed: ObservedState): Override | undefined {
  return observed.override && isWritable(observed) ? observed.override : undefined;
}
