import { includesPosition, type SitePosition } from '../../../contract/site.js';

/**
 * The other site's replication position at one point in time. `position` includes every write that the other site had
 * accepted when it was polled at `askedAt` (ms since 1970).
 */
export interface LagSample {
  readonly askedAt: number;
  readonly position: SitePosition;
}

/**
 * The state from which the standby's lag is computed. All times are from this site's clock, so the lag does not depend
 * on the other site's clock.
 */
export interface LagMemory {
  /** This site has every write that was accepted before this time, in ms since 1970. */
  readonly syncedAt?: number;
  /** The samples of the other site's replication position that this site has not reached yet, oldest first. */
  readonly pending: readonly LagSample[];
}

const MAX_SAMPLES = 256;

export function withSample({ syncedAt, pending }: LagMemory, sample: LagSample): LagMemory {
  // Dropping a sample can only overstate the lag.
  const kept = pending.length < MAX_SAMPLES ? pending : pending.filter((_, index) => index % 2 === 0);
  return { syncedAt, pending: [...kept, sample] };
}

/**
 * Updates the lag after this site has replicated up to `position`. Removes the samples that this site has reached from
 * `pending`, and sets `syncedAt` to the time of the newest removed sample.
 */
export function withPosition(memory: LagMemory, position: SitePosition | undefined): LagMemory {
  const reached = memory.pending.findLastIndex((sample) => includesPosition(position, sample.position));
  if (reached < 0) return memory;
  return { syncedAt: memory.pending[reached]?.askedAt, pending: memory.pending.slice(reached + 1) };
}
