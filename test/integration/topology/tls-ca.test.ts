// @module-tag long
import { expect, it } from 'vitest';
import { CertificateAuthority } from '../../../src/cli/rehearse/certificates.js';
import { Engine, Tls } from '../../../src/index.js';
import { hasEngine } from '../../support/agent/engine.js';
import { hasOpenssl } from '../../support/openssl.js';
import { fastRenewalAgent } from './support/fast-agent.js';
import { epochOf } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { refusesOthers, renew } from './support/tls-renewal.js';

it.skipIf(!hasOpenssl())(
  'a three-step CA rotation under load loses no write, restarts no server, and removes the old CA',
  async () => {
    const { rehearsal, master } = await healthyRehearsal(
      {
        tls: Tls.fromSecret(undefined, { clients: 'required' }),
        engine: hasEngine('valkey') ? Engine.valkey() : Engine.redis(),
      },
      { agent: await fastRenewalAgent() },
    );
    await refusesOthers(rehearsal, master);
    const old = rehearsal.authority;
    const next = new CertificateAuthority('next');
    const epoch = await epochOf(rehearsal, master);
    const writer = rehearsal.writer();
    await rehearsal.until(() => writer.acks.length > 50, 'no writes');

    await renew(rehearsal, () => rehearsal.renewCertificate(old, [old, next]));
    await renew(rehearsal, () => rehearsal.renewCertificate(next, [old, next]));
    await renew(rehearsal, () => rehearsal.renewCertificate(next, [next]));

    expect(await rehearsal.healthy()).toBe(master);
    const restarts = (part: string) => rehearsal.pods.map((pod) => rehearsal.container(pod, part).restarts);
    expect(restarts('redis')).toEqual([0, 0, 0]);
    expect(restarts('sentinel'), 'once in each step').toEqual([3, 3, 3]);
    const { lost, gapMs } = await writer.report();
    expect(lost).toBe(0);
    // There was no failover, so any gap is caused by the machine's load.
    expect(gapMs).toBeLessThan(10_000);
    expect(await epochOf(rehearsal, master)).toBe(epoch);
    expect((await rehearsal.verify())?.output).toContain('ok    certificates');
    const trust = rehearsal.endpoints.tls?.ca;
    expect(trust).toBe(next.certificate);
  },
  120_000,
);
