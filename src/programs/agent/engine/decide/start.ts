import { currentTerm, isChosen, type Member } from '../../protocol/rules.js';
import { event } from '../../state/events.js';
import type { AgentReport, ObservedState, ServerInfo } from '../../state/observed-state.js';
import { idle, type Order, PROCESS_ORDER_RETRY_MS, type Step, type Substitute } from '../../state/orders.js';
import { hasData, hasDiscardedData } from '../../state/position.js';
import { activeOverride, addressOf, isWritable, recentReport, recentReports } from '../../state/reports.js';
import type { RestartMemory } from '../../state/saved-memory.js';
import { freshInfo, REPLY_MAX_AGE_MS, runningInfo } from '../../state/views.js';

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
  if (startedAt >= server.since && now - startedAt < PROCESS_ORDER_RETRY_MS) {
    return { ...idle(memory, 'start requested'), again: 100 };
  }
  if (data.there && data.foreign) return idle(NOT_STARTING, `${data.fault}`);
  // A server that an operator has chosen must not sync from the master that it is about to replace.
  const master = member && !activeOverride(observed) ? runningMaster(observed, member) : undefined;
  // If the files have failed to load since the election chose them, the server would start empty.
  const hasLostChosenData = data.there && data.fault !== undefined && member?.choice?.position.epoch !== 0;
  if (!member || !((isChosen(member) && !hasLostChosenData) || master !== undefined || !isWritable(observed))) {
    return { ...idle(NOT_STARTING, AWAITS_MASTER, { servers: 200, sentinels: 200 }), again: 200 };
  }
  const masterInfo = freshInfo(observed.servers.get(master ?? ''), now - REPLY_MAX_AGE_MS);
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
  const info = freshInfo(observed.servers.get(address), observed.now - REPLY_MAX_AGE_MS);
  return recentReport(observed, master)?.isLeading || info?.role === 'master' ? address : undefined;
}

// Restarts that avoid needless work. An AOF has no replication ID, so a server that loads its AOF and then follows a master
// discards that data in a full sync. Such a server therefore starts without its AOF: from a snapshot that it saved when it
// stopped, which allows a partial resync, or else empty.
//
// Invariant: the AOF remains the volume's data. It is not changed until the server has synced, and a server is never
// promoted without it. The snapshot is only an optimization, which is valid for one start.

/** The delay before an order to enable the AOF is repeated. */
const ENABLE_RETRY_MS = 1000;
/** How often a server without an AOF is polled. Once it has synced, its writes are not on disk until the agent notices. */
const SYNC_POLL_MS = 50;

/** The reason against a snapshot of a replica whose data may differ from its master's. */
export const SKIPPED_COMMAND = 'the replica had skipped a replicated command';

/** Returns why the stopping server should not save a snapshot for its next start, or undefined if it should. */
export function whyNoSnapshot(observed: ObservedState, own?: AgentReport): string | undefined {
  const info = runningInfo(observed);
  if (!isWritable(observed)) return 'the topology was read-only';
  if (info?.role === 'master') return 'the server stopped as the master';
  if (!info?.isOnDisk || info.loading || info.syncing || info.streamOffset === undefined)
    return 'the server stopped before it had synced and written its AOF, or its AOF was disabled';
  if (observed.divergedRun === observed.server.run) return 'a client had made the replica writable';
  if (own?.skipped) return SKIPPED_COMMAND;
  const staysUp = recentReports(observed).some(({ server, canServe }) => server === 'running' && canServe);
  return staysUp ? undefined : 'no other server kept running';
}

/**
 * Chooses what a server loads if it starts while another server is the master.
 *
 * | Condition | The server loads |
 * |---|---|
 * | The topology is read-only, or the volume has no usable AOF | Its files |
 * | The last stop saved a snapshot, and the master's backlog reaches back to it | The snapshot |
 * | The AOF is large | Nothing |
 * | Otherwise | Its AOF |
 *
 * @param master the master's INFO. Without it, the master itself decides whether the snapshot is recent enough.
 */
function chooseSubstitute(
  observed: ObservedState,
  master: ServerInfo | undefined,
): { readonly substitute?: Substitute; readonly whyFullSync?: string } {
  const { snapshot, whyNoSnapshot, isLarge } = observed.data;
  if (!isWritable(observed) || !hasData(observed)) return {};
  let whyFullSync = whyNoSnapshot;
  if (snapshot && master) {
    if (![master.replicationId, master.previousId].includes(snapshot.replicationId))
      whyFullSync = 'the master has restarted, or has changed more than once, since the snapshot';
    else if (snapshot.offset + 1 < (master.backlogStart ?? Infinity))
      whyFullSync = "the master's backlog no longer has the missed writes. Raise replicationBacklog";
  }
  if (snapshot && whyFullSync === undefined) return { substitute: 'snapshot' };
  return { substitute: isLarge ? 'nothing' : undefined, whyFullSync };
}

/**
 * Whether the server started without its AOF, and has never been connected to a master. It has then confirmed nothing since
 * its start, so its position is that of the AOF.
 */
export function awaitsFirstSync(observed: ObservedState, restart: RestartMemory | undefined): boolean {
  return restart !== undefined && hasDiscardedData(observed) && runningInfo(observed)?.linkDownMs === Infinity;
}

/** Whether a client has enabled the AOF of a server that started empty. The volume's file is then empty too. */
export function hasOverwrittenFile(observed: ObservedState, restart: RestartMemory | undefined): boolean {
  const info = runningInfo(observed);
  const isUnsynced = restart?.substitute === 'nothing' && restart.enabledAt === undefined;
  return isUnsynced && info?.hasStoppedAof === false && info.streamOffset === undefined;
}

/** Enables the AOF of a server that started without it, once the server has synced. The server then rewrites the file. */
export function decideRestart(
  observed: ObservedState,
  before: RestartMemory | undefined,
): Step<RestartMemory | undefined> {
  const info = runningInfo(observed);
  if (!before || !info) return idle(before, 'no AOF is waiting to be enabled');
  if (hasOverwrittenFile(observed, before)) {
    const orders: Order[] = [{ do: 'set-fact', fact: 'outdated', holds: true }];
    return { ...idle(before, 'a client has overwritten the AOF'), orders };
  }
  if (!info.hasStoppedAof) return idle(undefined, 'the AOF is enabled');
  const { substitute, enabledAt = -Infinity } = before;
  if (info.syncing && substitute === 'snapshot') {
    const log = [event('full-sync-needed', {}, 'the master has refused a partial resync. Its log has the reason')];
    return { ...idle<RestartMemory>({ substitute: 'nothing' }, 'receiving a full sync'), log };
  }
  if (info.loading || info.streamOffset === undefined)
    return idle(before, 'waiting for the first sync', { own: SYNC_POLL_MS });
  const isDue = observed.now - enabledAt >= ENABLE_RETRY_MS;
  const orders: Order[] = isDue ? [{ do: 'enable-aof' }] : [];
  const memory = isDue ? { substitute, enabledAt: observed.now } : before;
  return { ...idle(memory, 'enabling the AOF', { own: SYNC_POLL_MS }), orders };
}
