import type { CheckReport } from '../../../src/contract/verification.js';
import type { DrillSettings } from '../../../src/programs/verify/job-settings.js';
import { overall, verify } from '../../../src/programs/verify/verification.js';
import { BASIC_CHECKS } from './basic-checks.js';
import type { LiveTopology } from './live-topology.js';

/**
 * Runs the verification in this process, and injects a fault after the check named `when`. For `drill`, the fault is
 * injected once the writers are running.
 */
export async function verifyLive(
  live: LiveTopology,
  when: string,
  fault: () => void,
  stop: AbortSignal = new AbortController().signal,
  drill?: DrillSettings,
) {
  const checks: CheckReport[] = [];
  const said: string[] = [];
  let made = false;
  const make = () => {
    if (!made) fault();
    made = true;
  };
  const listener = {
    waiting: (text: string, name?: string) => {
      said.push(text);
      if (name === when && text.includes('writers are running')) make();
    },
    checked: (check: CheckReport) => {
      checks.push(check);
      if (check.name === when) make();
    },
  };
  await verify({ ...live.settings, drill }, BASIC_CHECKS, listener, stop);
  const of = (name: string) => checks.find((check) => check.name === name);
  return { verdict: overall(checks), of, checks, said };
}
