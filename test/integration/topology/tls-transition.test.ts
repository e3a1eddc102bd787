// @module-tag long

import { isIP } from 'node:net';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Tls } from '../../../src/index.js';
import { ask } from '../../../src/redis/connection.js';
import { derivedPassword } from '../../../src/redis/internal-users.js';
import { isList } from '../../../src/redis/outcome.js';
import { fieldsOf } from '../../../src/redis/sentinel.js';
import { hasOpenssl } from '../../support/openssl.js';
import { timesLogged, untilLogged } from './support/agent.js';
import { fastRenewalAgent } from './support/fast-agent.js';
import { acknowledged } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { enter, hangs } from './support/tls-transition.js';

/** Counts the servers and Sentinels that accept plaintext connections, and those that accept TLS. */
async function admitting({ endpoints }: Rehearsal): Promise<{ plain: number; tls: number }> {
  const { password } = endpoints;
  const doors = endpoints.servers.flatMap((pod) =>
    [endpoints.redisPort, endpoints.sentinelPort].map((port) => ({ host: endpoints.addressOf(pod), port, password })),
  );
  const count = async (tls: typeof endpoints.tls) => {
    const outcomes = await Promise.all(doors.map((door) => ask({ ...door, tls }, ['PING'])));
    return outcomes.filter(({ kind }) => kind === 'reply').length;
  };
  return { plain: await count(undefined), tls: await count(endpoints.tls ?? {}) };
}

/** Returns whether the Sentinels report IP addresses, hostnames or both. */
async function forms({ view, endpoints }: Rehearsal): Promise<string[]> {
  const told = await Promise.all(
    endpoints.sentinels.map(async (pod) => {
      const master = await view.sentinel(pod, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', endpoints.masterName);
      const replicas = await view.sentinel(pod, 'SENTINEL', 'REPLICAS', endpoints.masterName);
      const all = isList(replicas) ? replicas.map((one) => fieldsOf(one).get('ip')) : [];
      return [isList(master) ? String(master[0]) : '', ...all.map(String)];
    }),
  );
  return [...new Set(told.flat().map((host) => (isIP(host) ? 'address' : 'name')))].sort();
}

it.skipIf(!hasOpenssl())(
  'async turns TLS on and off under load, and loses no write',
  async () => {
    const props = { profile: Profile.ASYNC };
    const { rehearsal } = await healthyRehearsal(props, { named: true });
    expect([await admitting(rehearsal), await forms(rehearsal)]).toEqual([{ plain: 6, tls: 0 }, ['address']]);
    const plain = rehearsal.writer({ tls: false });
    await acknowledged(rehearsal, plain, 50);

    await enter(rehearsal, 'accept', props);
    expect([await admitting(rehearsal), await forms(rehearsal)]).toEqual([{ plain: 6, tls: 6 }, ['address']]);
    const secure = rehearsal.writer({ tls: true, keys: 'secure:' });
    await acknowledged(rehearsal, secure, 50);
    await acknowledged(rehearsal, plain, 50);

    await enter(rehearsal, 'prefer', props);
    await rehearsal.until(async () => `${await forms(rehearsal)}` === 'name', 'clients are told addresses', {
      timeoutMs: 120_000,
    });
    expect(await admitting(rehearsal)).toEqual({ plain: 6, tls: 6 });
    await acknowledged(rehearsal, secure, 50);
    await acknowledged(rehearsal, plain, 50);
    expect(await plain.report()).toMatchObject({ lost: 0 });

    await enter(rehearsal, 'only', props);
    expect([await admitting(rehearsal), await forms(rehearsal)]).toEqual([{ plain: 0, tls: 6 }, ['name']]);
    await acknowledged(rehearsal, secure, 50);

    await enter(rehearsal, 'prefer', props);
    const back = rehearsal.writer({ tls: false, keys: 'back:' });
    await acknowledged(rehearsal, back, 50);
    expect(await secure.report()).toMatchObject({ lost: 0 });
    await enter(rehearsal, 'accept', props);
    expect(await forms(rehearsal)).toEqual(['address']);
    await enter(rehearsal, 'none', props);
    expect([await admitting(rehearsal), await forms(rehearsal)]).toEqual([{ plain: 6, tls: 0 }, ['address']]);
    expect(await back.report()).toMatchObject({ lost: 0 });
    expect(hangs(rehearsal)).toEqual([]);
  },
  600_000,
);

it.skipIf(!hasOpenssl())(
  'durable turns TLS on and off in three applies each, and loses no write',
  async () => {
    const props = { profile: Profile.DURABLE };
    const { rehearsal } = await healthyRehearsal(props, { named: true });
    const plain = rehearsal.writer({ tls: false, perSecond: 10 });
    await enter(rehearsal, 'accept', props);
    const { sentinels, addressOf, password, tls, masterName } = rehearsal.endpoints;
    const sentinel = { host: addressOf(sentinels[0] as string), port: 26379, password };
    const askMaster = (options: typeof tls) =>
      ask({ ...sentinel, tls: options }, ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', masterName]);
    // Only a hostname lets a client verify the certificate.
    expect(await askMaster(tls)).toMatchObject({ reply: [expect.stringMatching(/[a-z]/), '6379'] });
    expect(await askMaster(undefined)).toMatchObject({ reply: [expect.stringMatching(/^[\d.]+$/), '6379'] });
    const secure = rehearsal.writer({ tls: true, keys: 'secure:', perSecond: 10 });
    await enter(rehearsal, 'prefer', props);
    await acknowledged(rehearsal, plain, 20);
    expect(await plain.report()).toMatchObject({ lost: 0 });
    await enter(rehearsal, 'only', props);
    expect(await admitting(rehearsal)).toEqual({ plain: 0, tls: 6 });
    for (const stage of ['prefer', 'accept'] as const) await enter(rehearsal, stage, props);
    await acknowledged(rehearsal, secure, 20);
    expect(await secure.report()).toMatchObject({ lost: 0 });
    await enter(rehearsal, 'none', props);
    expect(await admitting(rehearsal)).toEqual({ plain: 6, tls: 0 });
  },
  450_000,
);

it.skipIf(!hasOpenssl()).each(['accept', 'prefer'] as const)(
  'in the stage %s of async, a killed master is replaced immediately, and restarted agents forward connections again',
  async (transition) => {
    const tls = Tls.fromSecret(undefined, { transition });
    const { rehearsal, master: first } = await healthyRehearsal({ tls, profile: Profile.ASYNC }, { named: true });
    const writers = [true, false].map((tls) => rehearsal.writer({ tls, confirm: true, keys: `${tls}:` }));
    const go = () => Promise.all(writers.map((writer) => acknowledged(rehearsal, writer, 100)));
    await go();

    rehearsal.killServer(first);
    const second = await rehearsal.masterOtherThan(first);
    expect(await rehearsal.healthy()).toBe(second);
    // The master's agent detects the kill immediately, and does not wait for the Sentinels' down-after.
    await untilLogged(rehearsal, 'reason=server-exited', [first]);
    expect(timesLogged(rehearsal, first, 'failover-completed')).toBe(1);
    await go();

    await Promise.all(rehearsal.servers.map((pod) => rehearsal.container(pod, 'agent').terminate(0)));
    expect(await admitting(rehearsal)).toEqual({ plain: 0, tls: 0 });
    for (const pod of rehearsal.servers) rehearsal.container(pod, 'agent').start();
    await rehearsal.healthy();
    await go();
    const restarts = rehearsal.pods.map((pod) => rehearsal.container(pod, 'redis').restarts);
    expect(restarts, 'the killed one alone').toEqual(rehearsal.pods.map((pod) => (pod === first ? 1 : 0)));
    for (const writer of writers) expect(await writer.report()).toMatchObject({ lostConfirmed: 0 });
  },
  240_000,
);

it.skipIf(!hasOpenssl())(
  'only a Sentinel that returns an IP address instead of a hostname is restarted',
  async () => {
    const tls = Tls.fromSecret(undefined, { transition: 'prefer' });
    const { rehearsal, master } = await healthyRehearsal({ tls }, { named: true, agent: await fastRenewalAgent() });
    const [pod = ''] = rehearsal.servers;
    const { masterName, internalPassword, redisPort } = rehearsal.endpoints;
    const tell = (...command: string[]) => rehearsal.view.sentinel(pod, 'SENTINEL', ...command);
    await tell('REMOVE', masterName);
    await tell('MONITOR', masterName, rehearsal.endpoints.addressOf(master), String(redisPort), '2');
    await tell('SET', masterName, 'auth-user', 'sentinel', 'auth-pass', derivedPassword(internalPassword, 'sentinel'));
    expect(await forms(rehearsal)).toEqual(['address', 'name']);

    await untilLogged(rehearsal, 'sentinel-killed reason=announces-ip-addresses', [pod]);
    expect(await rehearsal.healthy()).toBe(master);
    expect(await forms(rehearsal)).toEqual(['name']);
    const restarts = rehearsal.pods.map((one) => rehearsal.container(one, 'sentinel').restarts);
    expect(restarts).toEqual(rehearsal.pods.map((one) => (one === pod ? 1 : 0)));
  },
  120_000,
);
