import type { Position } from '../../../src/programs/agent/protocol/position.js';
import type { Ballot, EpochRecord, Term } from '../../../src/programs/agent/protocol/state.js';
import type { AgentReport } from '../../../src/programs/agent/state/observed-state.js';

/** The ID of the server process that has joined the term of `recordOf()`. */
export const RUN = 'run-1';

export function ballotOf(epoch: number, changes: Partial<Ballot> = {}): Ballot {
  return { epoch, coordinator: 'coordinator', isWritable: true, sizes: [3], ...changes };
}

export function termOf(epoch: number, master: number | undefined, changes: Partial<Term> = {}): Term {
  return { epoch, master, isWritable: true, startOffset: 0, lineage: 'lineage', ...changes };
}

/** Returns the position of a running server that is in sync with the master of `epoch`. */
export function streamAt(epoch: number, offset: number, changes: Partial<Position> = {}): Position {
  return { epoch, maxEpoch: epoch, stream: { id: `stream-${epoch}`, offset }, ...changes };
}

/** Returns the position of a restarted server whose last stamp is from `epoch`. */
export function fileAt(epoch: number, offset: number, changes: Partial<Position> = {}): Position {
  return { epoch, maxEpoch: epoch, file: { epoch, offset, bytes: 0 }, ...changes };
}

/** Returns the record of a server that has joined a term with which a majority has caught up. */
export function recordOf(epoch: number, master: number, size = 3): EpochRecord {
  return {
    promised: ballotOf(epoch, { sizes: [size] }),
    term: termOf(epoch, master),
    joinedWith: { run: RUN, replicationId: `stream-${epoch - 1}`, position: streamAt(epoch - 1, 0) },
    membership: { settled: { size, epoch }, proposed: [] },
  };
}

/** Returns the report of a healthy server that has `record`. Its address is `s` followed by its ordinal. */
export function reportOf(ordinal: number, record: EpochRecord, changes: Partial<AgentReport> = {}): AgentReport {
  const { promised: ballot, term, membership } = record;
  const isInTerm = ballot.epoch === term.epoch && term.master !== undefined;
  return {
    ordinal,
    size: membership.settled?.size ?? 3,
    address: `s${ordinal}`,
    ballot,
    term,
    membership,
    server: 'running',
    isLeading: isInTerm && term.master === ordinal,
    hasCaughtUp: isInTerm && term.master !== ordinal,
    isPreparing: false,
    canServe: true,
    ...changes,
  };
}
