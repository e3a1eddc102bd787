import type { Random } from './random.js';

/**
 * The kubelet checks for exited containers once per second, and then takes `RESTART_DELAY_MS` to restart one. The total
 * measured on a cluster is 1.2 to 2.2 s (docs/simulated-and-measured.md).
 */
const EXIT_DETECTION_MS = 1000;
const RESTART_DELAY_MS = [700, 1200] as const;
const BACK_OFF_MS = 10_000;
const MAX_BACK_OFF_MS = 300_000;

/**
 * Returns the delay until the kubelet restarts a container, in milliseconds. CrashLoopBackOff applies from the second
 * restart.
 */
export function backOff(random: Random, restarts: number): number {
  const min = random.between(0, EXIT_DETECTION_MS) + random.between(...RESTART_DELAY_MS);
  return restarts === 0 ? min : min + Math.min(BACK_OFF_MS * 2 ** (restarts - 1), MAX_BACK_OFF_MS);
}
