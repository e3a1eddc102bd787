import { awaitsFirstSync } from '../../engine/decide/start.js';
import { type AgentEvent, event } from '../../state/events.js';
import type { ObservedState, PodConfig, ServerInfo } from '../../state/observed-state.js';
import { IDLE_POLL_MS, idle, type Order, type PollNeeds, type Step } from '../../state/orders.js';
import { aofIdOf } from '../../state/position.js';
import { recentReports } from '../../state/reports.js';
import type { SavedMemory } from '../../state/saved-memory.js';
import { freshView, infoAt, isDetached, runningInfo } from '../../state/views.js';

/** The `replica-priority` of a promotable replica, which is Redis's default. */
const PROMOTABLE_PRIORITY = 100;
/**
 * The polling interval for a replica that is not in sync yet. It is short so that the replica becomes promotable soon.
 */
const CATCH_UP_POLL_MS = 200;
/**
 * The Sentinel polling interval while some Sentinels do not report the new master yet. `/readyz?of=master` waits for
 * their replies.
 */
const PROPAGATION_POLL_MS = 50;
/** How often an idle master writes its epoch and offset into the AOF (see storage/stamps.ts). */
const IDLE_STAMP_MS = 10_000;
/**
 * The amount by which `rdb_changes_since_last_save` increases when the agent writes the epoch and offset into the AOF.
 * The agent makes two changes: it sets a key and deletes it again (see storage/stamps.ts).
 */
export const STAMP_CHANGES = 2;
/**
 * The shortest gap between two regular polls, as a fraction of the polling interval. It is below 1 because regular
 * polls may run early (see common/periodic.ts). A poll that follows sooner is an extra poll, requested by another part
 * of the agent.
 */
const MIN_POLL_GAP_FRACTION = 0.7;
/** The maximum age of a Sentinel's reply that the agent still relies on. */
const VIEW_MAX_AGE_MS = 2500;

export interface MaintenanceMemory {
  readonly role?: 'master' | 'replica';
  /**
   * The state of the data file. Undefined if the server is stopped, or if it is out of sync and no full sync has made
   * the file outdated.
   * - `complete`: the file holds all data, and the volume records that.
   * - `copying`: the server is loading a full sync, and the file still holds the old data.
   * - `outdated`: the file has not been rewritten since the full sync.
   */
  readonly file?: 'complete' | 'copying' | 'outdated';
  /**
   * The agent's last write of the master's epoch and offset into the AOF. `changes` is the server's change counter
   * after that write, and `files` identifies the AOFs that received it.
   */
  readonly stamp?: {
    readonly epoch: number;
    readonly offset: number;
    readonly changes: number;
    readonly files: readonly string[];
    readonly at: number;
  };
  /** The time at which the agent last set the replica priority. */
  readonly prioritySetAt?: number;
}

export interface MaintenanceState {
  readonly maintenance: MaintenanceMemory;
  readonly saved: SavedMemory;
}

/**
 * Performs the routine tasks for a running server:
 * - Sets its `replica-priority`.
 * - Writes position stamps, which record the master's epoch and offset in the AOF (see storage/stamps.ts).
 * - Records on the volume whether the data file is complete and up to date.
 *
 * | Condition | Action |
 * |---|---|
 * | The server has become master | Set its priority to 0, so that it is not promotable after a demotion until it is in sync |
 * | The server is a writable master with persistence and enough replicas | Write a position stamp when the epoch or the data changes, when a server has synced or rewritten its AOF, and at least every 10 s |
 * | `async`: the master reports that this replica is far behind another server | Set its priority to 0 |
 * | The server is a replica in sync | Set its priority to 100 |
 * | The server is a replica with persistence, and is loading a full sync or resuming from a snapshot | Record on the volume that the data file is outdated |
 * | The server is master or in sync, and its data is on disk | Record on the volume that the data file is complete |
 * | The server is a replica that is not in sync | Poll it every 200 ms, and leave its priority unchanged |
 * | The server is master, but some Sentinels do not report that yet | Poll the Sentinels every 50 ms |
 */
export function decideMaintenance(
  observed: ObservedState,
  memory: MaintenanceState,
  writableEpoch: number | undefined,
  isBehind = false,
): Step<MaintenanceState> {
  const info = runningInfo(observed);
  if (!info) {
    const maintenance =
      memory.maintenance.role === undefined
        ? memory.maintenance
        : { ...memory.maintenance, role: undefined, file: undefined };
    return idle({ maintenance, saved: memory.saved }, 'no server is running', { own: CATCH_UP_POLL_MS });
  }
  return info.role === 'master'
    ? maintainMaster(observed, memory, info, writableEpoch)
    : maintainReplica(observed, memory, info, isBehind && !observed.plan.isDurable);
}

function maintainMaster(
  observed: ObservedState,
  { maintenance, saved }: MaintenanceState,
  info: ServerInfo,
  writableEpoch: number | undefined,
): Step<MaintenanceState> {
  const log: AgentEvent[] = [];
  const { orders, holds } = trackDataFile(observed.plan, maintenance, info, true);
  if (maintenance.role !== 'master' && info.priority !== 0) {
    orders.push({ do: 'set-priority', value: 0 });
    log.push(event('priority', { value: 0, reason: 'master' }));
  }
  if (observed.promoteOrdered && writableEpoch !== undefined) orders.push({ do: 'forget-promote' });
  let stamp = maintenance.stamp;
  let why = 'master';
  let isStampUrgent = false;
  if (observed.plan.persistent && writableEpoch !== undefined) {
    const epoch = writableEpoch;
    // Only an INFO from after the last stamp shows whether the data has changed since.
    const hasNewerInfo = stamp && infoAt(observed) - stamp.at >= IDLE_POLL_MS * MIN_POLL_GAP_FRACTION;
    // After a full sync or a rewrite, a file contains no stamp until the next one is written.
    const replicas = info.replicas.filter(({ online }) => online).map(({ address }) => address);
    const reported = recentReports(observed).flatMap(({ aofId }) => aofId ?? []);
    const files = [aofIdOf(observed), ...reported, ...replicas];
    const haveFilesChanged = stamp?.files.length !== files.length || files.some((file) => !stamp?.files.includes(file));
    const idle = stamp && observed.now - stamp.at >= IDLE_STAMP_MS;
    const due =
      !stamp || stamp.epoch !== epoch || haveFilesChanged || (hasNewerInfo && info.changes !== stamp.changes) || idle;
    // The bytes after a stamp are comparable only if no two stamps are equal.
    const isUnique = stamp?.epoch !== epoch || info.offset > stamp.offset;
    if (due && isUnique && replicas.length >= observed.plan.minReplicas) {
      orders.push({ do: 'stamp', epoch, offset: info.offset, id: observed.incarnation?.record?.id });
      stamp = { epoch, offset: info.offset, changes: info.changes + STAMP_CHANGES, files, at: observed.now };
      why = 'master, position stamp written';
    } else isStampUrgent = reported.some((file) => !stamp?.files.includes(file));
  }
  const memory: MaintenanceState = {
    maintenance: { role: 'master', file: holds, stamp },
    saved: saved.seenAsMaster ? saved : { ...saved, seenAsMaster: true },
  };
  const sentinels = isEpochPropagating(observed) ? PROPAGATION_POLL_MS : IDLE_POLL_MS;
  const own =
    isStampUrgent || (stamp?.epoch !== writableEpoch && isFirstStampDue(observed, writableEpoch))
      ? PROPAGATION_POLL_MS
      : IDLE_POLL_MS;
  return { memory, orders, needs: { own, sentinels }, why, log };
}

/** Whether the master's replicas are about to connect. Until their files have a stamp, a restart makes them incomparable. */
function isFirstStampDue(observed: ObservedState, epoch: number | undefined): boolean {
  const { persistent, minReplicas } = observed.plan;
  if (!persistent || epoch === undefined) return false;
  const joined = recentReports(observed).filter(({ term, server }) => term.epoch === epoch && server === 'running');
  return joined.length >= minReplicas;
}

/** Whether the nearest Sentinel reports this server as master while another Sentinel still has an older epoch. */
function isEpochPropagating({ now, plan, sentinels }: ObservedState): boolean {
  const nearest = freshView(sentinels.get(plan.nearest), now - VIEW_MAX_AGE_MS);
  if (nearest?.master !== plan.me) return false;
  return [...sentinels.values()].some((seen) => {
    const view = freshView(seen, now - VIEW_MAX_AGE_MS);
    return view !== undefined && view.epoch < nearest.epoch;
  });
}

function maintainReplica(
  observed: ObservedState,
  { maintenance, saved }: MaintenanceState,
  info: ServerInfo,
  isBehind: boolean,
): Step<MaintenanceState> {
  const log: AgentEvent[] = [];
  const inSync = info.linkUp && !info.syncing && !info.loading;
  const pollMs = inSync ? IDLE_POLL_MS : CATCH_UP_POLL_MS;
  const needs: PollNeeds = { own: pollMs, nearest: IDLE_POLL_MS };
  let { prioritySetAt } = maintenance;
  // The AOF stays up to date until a sync begins. A partial resync begins as soon as the server has a master.
  const mayResume = saved.restart?.substitute === 'snapshot' && !isDetached(info, observed.plan.me);
  const isUnchanged = awaitsFirstSync(observed, saved.restart) && !mayResume;
  const fileInfo = isUnchanged ? { ...info, isOnDisk: true } : info;
  const { orders, holds } = trackDataFile(observed.plan, maintenance, fileInfo, inSync);
  if (inSync && observed.promoteOrdered) orders.push({ do: 'forget-promote' });
  const isWrong = isBehind ? info.priority !== 0 : inSync && info.priority === 0;
  // An INFO from before the last order would still show the old priority.
  if (isWrong && infoAt(observed) - (prioritySetAt ?? -Infinity) >= IDLE_POLL_MS / 2) {
    const [value, reason] = isBehind ? [0, 'lagging'] : [PROMOTABLE_PRIORITY, 'in-sync'];
    orders.push({ do: 'set-priority', value });
    log.push(event('priority', { value, reason }));
    prioritySetAt = observed.now;
  }
  const memory: MaintenanceState = {
    maintenance: {
      role: 'replica',
      file: holds,
      prioritySetAt,
    },
    saved: saved.seenAsMaster ? { ...saved, seenAsMaster: false } : saved,
  };
  return { memory, orders, needs, why: inSync ? 'replica in sync' : 'replica not in sync', log };
}

/**
 * Tracks whether the data file matches the data in memory, and returns the orders that record this on the volume.
 *
 * After a full sync, the file holds the old data until it has been rewritten. A server that restarts before then loads
 * the old data, and so lacks writes that it has confirmed.
 *
 * @param isReady whether the server is a master or in sync
 */
function trackDataFile(
  { persistent }: PodConfig,
  { file }: MaintenanceMemory,
  info: ServerInfo,
  isReady: boolean,
): { orders: Order[]; holds: MaintenanceMemory['file'] } {
  const isLoadingFullSync = info.loading && info.syncing;
  const isOutdated = file === 'copying' || file === 'outdated';
  if (persistent && (isLoadingFullSync || (!info.loading && !info.isOnDisk && !isOutdated))) {
    const orders: Order[] = file === 'copying' ? [] : [{ do: 'set-fact', fact: 'outdated', holds: true }];
    return { orders, holds: isLoadingFullSync ? 'copying' : 'outdated' };
  }
  if (isOutdated && (!isReady || !info.isOnDisk)) return { orders: [], holds: 'outdated' };
  if (!isReady) return { orders: [], holds: undefined };
  if (file === 'complete') return { orders: [], holds: file };
  const facts = ['incomplete', 'outdated'] as const;
  return { orders: facts.map((fact) => ({ do: 'set-fact', fact, holds: false })), holds: 'complete' };
}
