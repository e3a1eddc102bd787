import { patchedAgent } from '../../../support/patched-agent.js';

const source = 'tls/decide/renewal.ts';

/**
 * Builds an agent that renews certificates ten times faster: it polls more often, and waits less between Sentinel
 * restarts. test/unit/programs/agent/tls/decide/renewal.test.ts tests these intervals, and
 * test/e2e/cluster/encrypted.test.ts uses the real ones.
 */
export function fastRenewalAgent(): Promise<string> {
  made ??= patchedAgent(
    { source, from: 'CERTIFICATE_POLL_MS = 5000;', to: 'CERTIFICATE_POLL_MS = 500;' },
    { source, from: 'HEALTHY_BEFORE_RESTART_MS = 10_000;', to: 'HEALTHY_BEFORE_RESTART_MS = 1000;' },
  );
  return made;
}

let made: Promise<string> | undefined;
