import type { Random } from './random.js';

/**
 * The interval at which the kubelet checks for exited containers. A restart then takes `RESTART_DELAY_MS`. On a real
 * cluster, detection and restart together took 1.2 to 2.2 s (bench/records/simulated-and-measured.md).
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
