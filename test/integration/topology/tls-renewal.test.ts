// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Tls } from '../../../src/index.js';
import { hasOpenssl } from '../../support/openssl.js';
import { fastRenewalAgent } from './support/fast-agent.js';
import { epochOf } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { refusesOthers, renew } from './support/tls-renewal.js';

it.skipIf(!hasOpenssl())(
  'mutual TLS rejects clients without TLS or a certificate, survives a crash, and supports renewal under load',
  async () => {
    const tls = Tls.fromSecret(undefined, { clients: 'required' });
    const { rehearsal, master } = await healthyRehearsal({ tls }, { agent: await fastRenewalAgent() });
    await refusesOthers(rehearsal, master);
    expect((await rehearsal.verify())?.output).toContain('ok    certificates');

    rehearsal.killServer(master);
    await rehearsal.masterOtherThan(master);
    const heir = await rehearsal.healthy();

    const epoch = await epochOf(rehearsal, heir);
    const writer = rehearsal.writer();
    await rehearsal.until(() => writer.acks.length > 50, 'no writes');
    await renew(rehearsal);
    const restarts = (part: string) => rehearsal.pods.map((pod) => rehearsal.container(pod, part).restarts);
    expect(restarts('sentinel'), 'each once').toEqual([1, 1, 1]);
    expect(restarts('redis'), 'the killed one alone').toEqual(rehearsal.pods.map((pod) => (pod === master ? 1 : 0)));
    const { lost, gapMs } = await writer.report();
    expect(lost).toBe(0);
    // There was no failover, so any gap is caused by the machine's load.
    expect(gapMs).toBeLessThan(10_000);
    expect(await rehearsal.healthy()).toBe(heir);
    expect(await epochOf(rehearsal, heir)).toBe(epoch);
    for (const pod of rehearsal.pods) {
      expect(readFileSync(join(rehearsal.folder, pod, 'volumes/run/redis.conf'), 'utf8')).toMatch(/^port 0$/m);
    }
  },
  120_000,
);
