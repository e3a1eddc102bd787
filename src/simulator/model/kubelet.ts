import type { Random } from './random.js';

/**
 * The kubelet looks once a second whether a container has ended, and takes so long to restart it (1.2 to 2.2 s in all, on the
 * cluster of docs/simulated-and-measured.md); the first time without a pause, then it backs off.
 */
const NOTICED_MS = 1000;
const RESTARTED_MS = [700, 1200] as const;
const BACK_OFF_MS = 10_000;
const LONGEST_BACK_OFF_MS = 300_000;

/** How long a container that has ended is away. @param restarts how often it was restarted before */
export function backOff(random: Random, restarts: number): number {
  const min = random.between(0, NOTICED_MS) + random.between(...RESTARTED_MS);
  return restarts === 0 ? min : min + Math.min(BACK_OFF_MS * 2 ** (restarts - 1), LONGEST_BACK_OFF_MS);
}
