// Restarts that avoid needless work. An AOF has no replication ID, so a server that loads its AOF and then follows a master
// discards that data in a full sync. Such a server therefore starts without its AOF: from a snapshot that it saved when it
// stopped, which allows a partial resync, or else empty.
//
// Invariant: the AOF remains the volume's data. It is not changed until the server has synced, and a server is never
// promoted without it. The snapshot is only an optimization, which is valid for one start.

import { event } from '../common/events.js';
import type { ObservedState, ServerInfo } from './observed-state.js';
import { idle, type Order, type Step, type Substitute } from './orders.js';
import { hasData, hasDiscardedData } from './position.js';
import { isWritable, recentReports } from './reports.js';
import { runningInfo } from './views.js';

/** The delay before an order to enable the AOF is repeated. */
const ENABLE_RETRY_MS = 1000;
/** How often a server without an AOF is polled. Once it has synced, its writes are not on disk until the agent notices. */
const SYNC_POLL_MS = 50;
const BACKLOG_TOO_SMALL = "the master's backlog no longer has the missed writes. Raise replicationBacklog";

/** The state of a server that started without its AOF, until the AOF is enabled. */
export interface RestartMemory {
  /** The data that the server has loaded instead. It becomes `nothing` if a full sync replaces the snapshot. */
  readonly substitute: Substitute;
  /** The time at which the agent last ordered the server to enable its AOF. */
  readonly enabledAt?: number;
}

/** Returns why the stopping server should not save a snapshot for its next start, or undefined if it should. */
export function whyNoSnapshot(observed: ObservedState): string | undefined {
  const info = runningInfo(observed);
  if (!isWritable(observed)) return 'the topology was read-only';
  if (info?.role === 'master') return 'the server stopped as the master';
  if (!info?.isOnDisk || info.loading || info.syncing || info.streamOffset === undefined)
    return 'the server stopped before it had synced and written its AOF, or its AOF was disabled';
  if (observed.divergedRun === observed.server.run) return 'a client had made the replica writable';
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
export function chooseSubstitute(
  observed: ObservedState,
  master: ServerInfo | undefined,
): { readonly substitute?: Substitute; readonly whyFullSync?: string } {
  const { snapshot, whyNoSnapshot, isLarge } = observed.data;
  if (!isWritable(observed) || !hasData(observed)) return {};
  let whyFullSync = whyNoSnapshot;
  if (snapshot && master) {
    if (![master.replicationId, master.previousId].includes(snapshot.replicationId))
      whyFullSync = 'the master has restarted, or has changed more than once, since the snapshot';
    else if (snapshot.offset + 1 < (master.backlogStart ?? Infinity)) whyFullSync = BACKLOG_TOO_SMALL;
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
    const log = [event('full-sync-needed', {}, BACKLOG_TOO_SMALL)];
    return { ...idle<RestartMemory>({ substitute: 'nothing' }, 'receiving a full sync'), log };
  }
  if (info.loading || info.streamOffset === undefined)
    return idle(before, 'waiting for the first sync', { own: SYNC_POLL_MS });
  const isDue = observed.now - enabledAt >= ENABLE_RETRY_MS;
  const orders: Order[] = isDue ? [{ do: 'enable-aof' }] : [];
  const memory = isDue ? { substitute, enabledAt: observed.now } : before;
  return { ...idle(memory, 'enabling the AOF', { own: SYNC_POLL_MS }), orders };
}
