import { spawnSync } from 'node:child_process';
import { median } from '../../test/e2e/cluster/support/figures.js';

const ROUNDS = 9;
/**
 * A machine counts as slow if starting Node.js takes more CPU time than this, in milliseconds. The limits in the tests
 * were chosen on a machine that takes 55 ms, and fail on one that takes 100 ms.
 */
export const SLOW_MS = 75;
/** Prints the CPU time that its own startup used, in milliseconds. */
const PROGRAM = 'const { user, system } = process.cpuUsage(); console.log((user + system) / 1000)';

/** Measures the speed of this machine as the median CPU time of starting Node.js, in milliseconds. */
export function baselineCpuMs(): number {
  const taken = Array.from({ length: ROUNDS }, () => {
    const { stdout, status, stderr } = spawnSync(process.execPath, ['-e', PROGRAM], { encoding: 'utf8' });
    if (status !== 0) throw new Error(`node does not start: ${stderr}`);
    return Number(stdout);
  });
  return median(taken);
}
