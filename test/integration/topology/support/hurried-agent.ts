import { changedAgent } from '../../../support/changed-agent.js';

const source = 'decide/renewal.ts';

/**
 * Builds an agent that renews certificates ten times faster: it polls more often, and waits less between Sentinel
 * restarts. test/unit/programs/agent/decide/renewal.test.ts tests these intervals, and
 * test/e2e/cluster/encrypted.test.ts uses the real ones.
 */
export function hurriedAgent(): Promise<string> {
  made ??= changedAgent(
    { source, from: 'RENEWAL_LOOK_MS = 5000;', to: 'RENEWAL_LOOK_MS = 500;' },
    { source, from: 'STEADY_MS = 10_000;', to: 'STEADY_MS = 1000;' },
  );
  return made;
}

let made: Promise<string> | undefined;
