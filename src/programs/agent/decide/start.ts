import { event } from '../common/events.js';
import { currentTerm, isChosen, type Member } from '../protocol/rules.js';
import type { ObservedState } from './observed-state.js';
import { idle, type Order, type Step, type Substitute } from './orders.js';
import { hasData } from './position.js';
import { addressOf, isWritable, recentReport } from './reports.js';
import { chooseSubstitute } from './restart.js';
import { freshInfo } from './views.js';

/** If the server is still not running this long after the agent ordered its start, the agent repeats the order. */
const START_TIMEOUT_MS = 5000;
const INFO_MAX_AGE_MS = 1500;
/** How long a start waits for the master's INFO, which shows whether a snapshot is worth loading. */
const INFO_WAIT_MS = 500;

export interface StartMemory {
  /** The time at which the agent ordered the server to start. */
  readonly startedAt?: number;
  /** The data that this order makes the server load instead of its AOF. */
  readonly substitute?: Substitute;
}

/**
 * Decides when the local server starts. A server always starts sealed, as a replica without a master. Only an election
 * can promote it, so a master that restarts empty cannot wipe its replicas. The start is delayed only to keep clients
 * from reading old data.
 *
 * | Condition | Action |
 * |---|---|
 * | The data file is from a newer or different engine | Do not start. The file is intact and stays in place |
 * | An election has chosen this server, and its files have not failed to load since | Start |
 * | Another server is the master of the current epoch | Start |
 * | The topology is read-only | Start |
 * | Otherwise | Wait |
 *
 * A server with a damaged file moves the file aside when it starts, and keeps it.
 */
export function decideStart(
  observed: ObservedState,
  memory: StartMemory,
  member: Member | undefined,
): Step<StartMemory> {
  const { server, now, data } = observed;
  if (server.state !== 'waiting') return idle(NOT_STARTING, 'the server is not waiting to start');
  const { startedAt = -Infinity } = memory;
  if (startedAt >= server.since && now - startedAt < START_TIMEOUT_MS) {
    return { ...idle(memory, 'start requested'), again: 100 };
  }
  if (data.there && data.foreign) return idle(NOT_STARTING, `${data.fault}`);
  const master = member && runningMaster(observed, member);
  // If the files have failed to load since the election chose them, the server would start empty.
  const hasLostChosenData = data.there && data.fault !== undefined && member?.choice?.position.epoch !== 0;
  if (!member || !((isChosen(member) && !hasLostChosenData) || master !== undefined || !isWritable(observed))) {
    return { ...idle(NOT_STARTING, AWAITS_MASTER, { servers: 200, sentinels: 200 }), again: 200 };
  }
  const masterInfo = freshInfo(observed.servers.get(master ?? ''), now - INFO_MAX_AGE_MS);
  if (master !== undefined && data.snapshot && !masterInfo && now - server.since < INFO_WAIT_MS)
    return { ...idle(NOT_STARTING, 'querying the master', { servers: 200 }), again: 100 };
  const { substitute, whyFullSync } = master === undefined ? {} : chooseSubstitute(observed, masterInfo);
  const orders: Order[] = hasData(observed) ? [] : [{ do: 'set-fact', fact: 'incomplete', holds: true }];
  orders.push({ do: 'start-server', setAside: data.fault !== undefined, substitute });
  const fields = {
    epoch: member.ballot.epoch,
    loads: substitute,
    movedAside: data.fault && `damaged-file (${data.fault})`,
  };
  const log = [isChosen(member) ? event('start-master', fields) : event('start-replica', { master, ...fields })];
  if (whyFullSync !== undefined) log.push(event('full-sync-needed', {}, whyFullSync));
  return { ...idle({ startedAt: now, substitute }, 'starting the server'), orders, log };
}

/** The reason that `decideStart` gives if only an election keeps the server from starting. */
export const AWAITS_MASTER = 'there is no master yet';

const NOT_STARTING: StartMemory = {};

function runningMaster(observed: ObservedState, member: Member): string | undefined {
  const master = currentTerm(member)?.master;
  const address = addressOf(observed, master);
  if (address === undefined || master === member.ordinal) return undefined;
  const info = freshInfo(observed.servers.get(address), observed.now - INFO_MAX_AGE_MS);
  return recentReport(observed, master)?.isLeading || info?.role === 'master' ? address : undefined;
}
