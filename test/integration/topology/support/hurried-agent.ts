import { changedAgent } from '../../../support/changed-agent.js';

const source = 'decide/renewal.ts';

/**
 * An agent for which the renewal of a certificate takes a tenth of the time: its looks, and how long all Sentinels must have
 * been healthy before the next one is restarted. What these periods are good for is tried in test/unit/programs/agent/decide/renewal.test.ts; a
 * renewal takes its real time in test/e2e/cluster/encrypted.test.ts.
 */
export function hurriedAgent(): Promise<string> {
  made ??= changedAgent(
    { source, from: 'RENEWAL_LOOK_MS = 5000;', to: 'RENEWAL_LOOK_MS = 500;' },
    { source, from: 'STEADY_MS = 10_000;', to: 'STEADY_MS = 1000;' },
  );
  return made;
}

let made: Promise<string> | undefined;
