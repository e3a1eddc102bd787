import { expect } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { ask } from '../../../../src/redis/connection.js';

/** Expects a pod's server and Sentinel to require TLS and a client certificate. */
export async function refusesOthers({ endpoints }: Rehearsal, pod: string): Promise<void> {
  const { password, tls } = endpoints;
  for (const port of [endpoints.redisPort, endpoints.sentinelPort]) {
    const at = { host: endpoints.addressOf(pod), port, password };
    expect((await ask(at, ['PING'])).kind, 'without TLS').toMatch(/refused|silent/);
    expect(await ask({ ...at, tls: { ca: tls?.ca } }, ['PING']), 'without a certificate').toMatchObject({
      kind: 'untrusted',
    });
    expect(await ask({ ...at, tls }, ['PING'])).toMatchObject({ kind: 'reply', reply: 'PONG' });
  }
}

/**
 * Updates the TLS Secret, and waits until every pod uses the new certificate.
 * @param change updates the Secret. @default - the same CA issues a new certificate
 */
export async function renew(rehearsal: Rehearsal, change = () => rehearsal.renewCertificate()): Promise<void> {
  const renewals = (pod: string) => [...rehearsal.log(pod, 'agent').matchAll(/certificate-renewed id=(\w+)/g)];
  const before = new Map(rehearsal.pods.map((pod) => [pod, renewals(pod).length]));
  change();
  for (const pod of rehearsal.pods) rehearsal.refreshSecret(pod);
  const uses = (pod: string) => {
    const all = renewals(pod);
    const id = all.at(-1)?.[1];
    return all.length > (before.get(pod) ?? 0) && rehearsal.log(pod, 'agent').includes(`certificate-in-use id=${id}`);
  };
  const missing = () => rehearsal.pods.filter((pod) => !uses(pod));
  await rehearsal.until(
    () => missing().length === 0,
    () => `not in use by ${missing().join(' ')}`,
    { timeoutMs: 90_000 },
  );
  // The last Sentinel has only just been stopped, so wait for its restart.
  await rehearsal.healthy();
}
