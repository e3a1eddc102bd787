import { hasSickDisk, hasSlowDisk } from '../../health/decide/disk-health.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { recentReports } from '../../state/reports.js';

/** How many times faster a replica's disk must be. A smaller difference may be due to the master's own load. */
const FASTER_FACTOR = 5;
/** How long the difference must last. A short burst, such as the end of an AOF rewrite, is no reason to move. */
const SLOW_FOR_MS = 20_000;
/** The shortest interval between two such switchovers in one topology, in case the slowness follows the master's role. */
const COOLDOWN_MS = 600_000;

export interface SlowMasterMemory {
  /** The time since which a replica's disk has been far faster than this master's. */
  readonly since?: number;
  /** The replicas to switch over to. Set for one pass only. */
  readonly successors?: readonly number[];
  /** The time at which this agent last asked for such a switchover, until the cooldown ends. */
  readonly askedAt?: number;
}

/**
 * Asks for a switchover if the master's disk stays far slower than a replica's. The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | `switchOverOnSlowDisk` is off, or the master's fsync takes less than 100 ms | None |
 * | Another server has given up the master's role for this reason in the last 10 min | None |
 * | For 20 s, a replica in sync has had a disk that is five times as fast | Switch over to such a replica |
 */
export function decideSlowMaster(
  observed: ObservedState,
  memory: SlowMasterMemory,
  own: AgentReport | undefined,
): Step<SlowMasterMemory> {
  const { plan, now } = observed;
  const askedAt = now - (memory.askedAt ?? -Infinity) < COOLDOWN_MS ? memory.askedAt : undefined;
  if (!plan.switchOverOnSlowDisk || !own?.isLeading || !hasSlowDisk(own)) return idle({ askedAt }, 'nothing to move');
  const peers = recentReports(observed);
  if (peers.some(({ hasLeftSlowDisk }) => hasLeftSlowDisk))
    return idle({ askedAt }, 'the master has recently moved because of a slow disk');
  const limitMs = (own.disk?.latencyMs ?? 0) / FASTER_FACTOR;
  const faster = peers.filter(
    (peer) => peer.hasCaughtUp && peer.canServe && peer.disk && peer.disk.latencyMs <= limitMs,
  );
  if (faster.length === 0) return idle({ askedAt }, 'no replica has a much faster disk');
  const { since = now } = memory;
  const successors = faster.filter((peer) => !hasSickDisk(peer)).map(({ ordinal }) => ordinal);
  if (now - since < SLOW_FOR_MS || successors.length === 0) return idle({ since, askedAt }, 'the disk is slow');
  return idle({ successors: successors.sort((one, other) => one - other), askedAt: now }, 'moving to a faster disk');
}
