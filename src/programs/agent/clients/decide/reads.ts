import type { ObservedState } from '../../state/observed-state.js';
import { hasDiscardedData } from '../../state/position.js';
import { isWritable } from '../../state/reports.js';
import { runningInfo } from '../../state/views.js';

/**
 * Returns whether the local server may serve reads while it has no link to a master, or undefined if that is not known.
 *
 * Invariant: a server that lacks the topology's data replies MASTERDOWN, and never reports an existing key as missing.
 * A replica that has synced keeps serving reads during a failover.
 *
 * @param isElected whether the server is the master or the head. Its data is then the topology's data, even if it is empty.
 */
export function mayServeReads(observed: ObservedState, isElected: boolean): boolean | undefined {
  const info = runningInfo(observed);
  if (!info) return undefined;
  if (hasDiscardedData(observed)) return false;
  // A loading head must reply LOADING to its replicas. After MASTERDOWN, they would fall back to SYNC, which Valkey
  // allows, and which leaves them with a wrong offset.
  if (isElected) return true;
  // A full sync that fails to load leaves the server empty.
  if (info.loading) return false;
  const hasSynced = info.streamOffset !== undefined;
  if (isWritable(observed)) return hasSynced && !info.syncing;
  // A standby cannot sync while the other site is down, so it serves the data that it has loaded from its volume.
  return hasSynced || (info.keys ?? 0) > 0;
}
