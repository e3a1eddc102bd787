import { compareFiles, type Position } from '../../protocol/position.js';
import type { Choice, Term } from '../../protocol/state.js';
import type { AgentReport, ObservedState, ServerCondition } from '../../state/observed-state.js';
import { nameServers, recentReport } from '../../state/reports.js';

export type Promised = AgentReport & { readonly position: Position };

export interface SelectionInput {
  readonly promises: readonly Promised[];
  /** This agent's own report. */
  readonly own: AgentReport;
  /** The server to choose among equally up-to-date ones. */
  readonly preferred?: number;
  /** See `Ballot.suspects`. */
  readonly suspects?: readonly number[];
  /** The servers that promised much sooner than the others. They win a tie, because a slow server is a poor master. */
  readonly prompt?: readonly number[];
  /** The time since which the servers have been sealed. */
  readonly since: number;
}

/** The promises so far, of which at least one is from a candidate. */
export interface Tally extends SelectionInput {
  /** The candidates, best first. */
  readonly ranked: readonly Promised[];
  readonly best: Promised;
  /** The servers that have not promised. */
  readonly missing: readonly number[];
  /** The missing servers that the election has not passed over. */
  readonly expected: readonly number[];
  readonly lastTerm: Term;
}

/** A choice, or the reason why the election must wait. */
export type Selection = { readonly choice: Choice; readonly isCertain: boolean } | { readonly waitsFor: string };

/** Returns the report of this agent, or of another agent that is reachable. */
export function reportOf(
  observed: ObservedState,
  own: AgentReport,
  ordinal: number | undefined,
): AgentReport | undefined {
  return ordinal === own.ordinal ? own : recentReport(observed, ordinal);
}

export function conditionOf(observed: ObservedState, own: AgentReport, ordinal: number): ServerCondition | undefined {
  return reportOf(observed, own, ordinal)?.server;
}

/** Whether the server is running with data that has been current: it has synced since its start or its last demotion. */
export function wasInSync({ position, term }: Promised): boolean {
  return position.stream !== undefined && !(position.wasMaster && position.epoch < term.epoch);
}

/** Returns the reason to wait if a server's unreadable files may hold data that `best` lacks. */
export function waitForSalvage(
  promises: readonly Promised[],
  { position: best }: Promised,
  missing: readonly number[],
): Selection | undefined {
  const endsLater = ({ ordinal, term, position: { file, estimate = 0 } }: Promised) => {
    if (!file) return best.estimate !== undefined && estimate > best.estimate;
    // Only a master's stamps count, because it can encode the commands after a stamp differently from its replicas.
    const end = term.master === ordinal ? { ...file, bytes: 0 } : file;
    return !(best.file && compareFiles(best.file, end) >= 0);
  };
  const hasAllWritesOf = ({ position }: Promised) =>
    best.wasMaster && best.repair !== 'shortened' && best.epoch >= position.maxEpoch;
  const isAhead = (promised: Promised) => best.epoch === 0 || (!hasAllWritesOf(promised) && endsLater(promised));
  const ahead = promises.filter((promised) => promised.position.isUnreadable && isAhead(promised));
  if (ahead.length === 0) return undefined;
  const servers = nameServers(ahead.map(({ ordinal }) => ordinal).sort());
  const cause = missing.length > 0 ? ` Waiting for ${nameServers(missing)}.` : '';
  return {
    waitsFor: `the data files of ${servers} cannot be read, and no reachable server has their data.${cause} See the runbook 'A damaged data file'`,
  };
}

export function waitFor(ordinals: readonly number[]): Selection {
  if (ordinals.length === 0) return { waitsFor: 'no server can load its data files' };
  return { waitsFor: `the election is waiting for ${nameServers(ordinals)}, which may have the newest data` };
}

export function choiceOf({ ordinal, position }: Promised): Choice {
  return { master: ordinal, position };
}
