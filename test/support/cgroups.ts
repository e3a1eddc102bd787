import { accessSync, constants } from 'node:fs';
import { parentFor } from '../../src/cli/rehearse/cgroup.js';

/** Whether this process may create cgroups with memory and CPU limits. That usually needs root. */
export function canEnforceLimits(): boolean {
  try {
    for (const controller of ['memory', 'cpu'] as const) accessSync(parentFor(controller), constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
