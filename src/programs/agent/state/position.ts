import type { StoredData } from '../protocol/local-position.js';
import type { FilePosition } from '../protocol/position.js';
import type { ObservedState, ServerInfo } from './observed-state.js';
import { runningInfo } from './views.js';

/** The position of a data file that has no stamp. */
export const UNKNOWN_POSITION: FilePosition = { epoch: 0, offset: 0, bytes: 1 };
export const NO_DATA: FilePosition = { epoch: 0, offset: 0, bytes: 0 };

/** Whether the volume holds a usable data file. */
export function hasData({ data }: Pick<ObservedState, 'data'>): boolean {
  return data.there && data.fault === undefined;
}

/** Whether the volume holds data that the server cannot load. Such a volume is not empty. */
function hasUnreadableData({ data }: Pick<ObservedState, 'data'>): boolean {
  return data.there ? data.fault !== undefined : data.isSetAside === true;
}

/** Describes the volume's data for the failover protocol. Returns undefined if the volume has no data. */
export function storedData(observed: ObservedState): StoredData | undefined {
  const { position, outdated: isOutdated = false, repair } = observed.data;
  const isUnreadable = hasUnreadableData(observed);
  if (!hasData(observed) && !isUnreadable) return undefined;
  const file = position.epoch > 0 ? position : undefined;
  const estimate = repair === 'shortened' ? position.bytes : position.offset || undefined;
  return {
    file,
    received: observed.data.received,
    estimate: file ? undefined : estimate,
    isSnapshot: observed.data.isSnapshot,
    isOutdated,
    isSynced: observed.plan.syncsWrites,
    confirmsFromDisk: observed.plan.isDurable,
    repair,
    isUnreadable,
  };
}

/** Whether a running server has been part of a replication stream. A server that never was reports offset 0 or 1. */
export function hasReplicated({ offset }: ServerInfo): boolean {
  return offset > 1;
}

/** Whether the server lacks the data of its AOF, because a full sync has failed to load, or because it started without it. */
export function hasDiscardedData(observed: ObservedState): boolean {
  const info = runningInfo(observed);
  return info?.role === 'replica' && !info.loading && info.streamOffset === undefined && info.hasStoppedAof === true;
}

/** Returns a value that changes with each start of the local server and each rewrite of its AOF. */
export function aofIdOf(observed: ObservedState): string {
  return `${observed.server.run}/${runningInfo(observed)?.fileWrites ?? 0}`;
}
