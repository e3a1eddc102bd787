import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { CertificateAuthority, type CertificateOptions } from '../../../src/cli/rehearse/certificates.js';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile, Tls } from '../../../src/index.js';
import { prepareCliLogin } from '../../../src/programs/agent/commands/cli-login.js';
import { readSettings } from '../../../src/programs/agent/config/agent-settings.js';
import { hasOpenssl } from '../../support/openssl.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';

/** Runs the redis-cli on the PATH as `cdkrs cli` does, with the commands on standard input. */
function session(rehearsal: Rehearsal, pod: string, part: 'redis' | 'sentinel', input: string): string {
  const { options, passwordFile } = prepareCliLogin(readSettings(rehearsal.container(pod, 'agent').plan.env), [part]);
  const env = { ...process.env, REDISCLI_AUTH: readFileSync(passwordFile, 'utf8').trimEnd() };
  const { stdout, stderr } = spawnSync('redis-cli', options, { input, env, encoding: 'utf8', timeout: 20_000 });
  return `${stdout}${stderr}`.trim();
}

class NamesOnlyAuthority extends CertificateAuthority {
  override issue({ names }: CertificateOptions) {
    return super.issue({ names: names.filter((name) => name.startsWith('DNS:')) });
  }
}

// Only redis-cli 8.12 and newer check the name.
it.runIf(hasOpenssl())('a session with TLS needs no IP address in the certificate', async () => {
  const rehearsal = await rehearsed({ tls: Tls.fromSecret() }, { named: true });
  rehearsal.renewCertificate(new NamesOnlyAuthority());
  rehearsal.start();
  // The rehearsal's own health check dials IP addresses.
  for (const part of ['redis', 'sentinel'] as const) {
    await expect
      .poll(() => session(rehearsal, 'cache-0', part, 'PING'), { timeout: 45_000, interval: 1000 })
      .toBe('PONG');
  }
});

it('a session cannot start a failover that loses writes', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.ASYNC });
  expect(session(rehearsal, master, 'sentinel', 'sentinel failover mymaster')).toContain('NOPERM');
});
