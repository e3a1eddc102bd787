import type { MemberAddress, ObservedState } from './observed-state.js';
import { freshInfo, isSilent } from './views.js';

/**
 * A replica that does not reply within this time counts as slow. Among replicas with equal offsets, a slow one is
 * promoted last.
 */
const SLOW_REPLY_MS = 400;
/**
 * The maximum age of the INFO replies that are used to choose a replica for promotion. An older reply could hide that
 * the replica has exited or been promoted.
 */
const INFO_MAX_AGE_MS = 2000;

export type ReplicaSelection =
  /** The promotable replica with the highest offset. */
  | { readonly kind: 'found'; readonly address: MemberAddress; readonly offset: number }
  /** No replica is promotable. */
  | { readonly kind: 'none' }
  /** The choice needs more replies. */
  | { readonly kind: 'wait'; readonly why: string; readonly slow: readonly MemberAddress[] };

export interface SelectionCriteria {
  readonly among: readonly MemberAddress[];
  /** Only replies to requests sent at or after this time count. */
  readonly since: number;
  /**
   * Whether a replica may be chosen while its replication link to the old master is still up. Pass false after a crash,
   * because a replica's offset is final only once the link has closed. Pass true after a node loss, because the link
   * stays open in that case.
   */
  readonly linked: boolean;
  readonly slow: readonly MemberAddress[];
  /**
   * How long after `since` the nearest Sentinel's report that a replica is down is ignored, in milliseconds. If this
   * pod was just isolated, its Sentinel still reports all other servers as down for a moment.
   * @default 0
   */
  readonly downAfterMs?: number;
}

/**
 * Chooses the promotable replica with the highest offset. A silent replica may be the only one that has confirmed a
 * write. The choice therefore waits until that replica replies, refuses connections, or is considered down by a
 * Sentinel.
 */
export function selectBestReplica(
  observed: ObservedState,
  { among, since, linked, slow, downAfterMs = 0 }: SelectionCriteria,
): ReplicaSelection {
  const slowNow = new Set(slow);
  const recentSince = Math.max(since, observed.now - INFO_MAX_AGE_MS);
  let waiting: string | undefined;
  let best: { address: MemberAddress; offset: number } | undefined;
  for (const address of among) {
    const seen = observed.servers.get(address);
    const info = freshInfo(seen, recentSince);
    if (!info) {
      if (observed.now - since >= SLOW_REPLY_MS && isSilent(seen, observed.now, SLOW_REPLY_MS)) slowNow.add(address);
      if (isDown(observed, address, recentSince, observed.now - since >= downAfterMs)) continue;
      waiting ??= `no reply from ${address} yet`;
      continue;
    }
    if (info.role !== 'replica' || info.priority === 0) continue;
    if (!linked && info.linkUp) {
      waiting ??= `${address} still replicates from the old master`;
      continue;
    }
    const better = !best || info.offset > best.offset;
    const quicker = best && info.offset === best.offset && slowNow.has(best.address) && !slowNow.has(address);
    if (better || quicker) best = { address, offset: info.offset };
  }
  if (waiting !== undefined) return { kind: 'wait', why: waiting, slow: [...slowNow] };
  return best ? { kind: 'found', ...best } : { kind: 'none' };
}

/**
 * Whether the server refuses connections. If `bySentinel` is true, it is also enough that the nearest Sentinel (this
 * pod's, if it has one) considers the server down.
 */
function isDown(observed: ObservedState, address: MemberAddress, since: number, bySentinel: boolean): boolean {
  const seen = observed.servers.get(address);
  if (seen?.contact === 'refused' && seen.askedAt >= since) return true;
  const nearest = observed.sentinels.get(observed.plan.nearest);
  return (
    bySentinel &&
    nearest !== undefined &&
    nearest.replicasAt >= since &&
    (nearest.replicas?.get(address) ?? '').includes('down')
  );
}
