// @module-tag long

import { describe, expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Auth, Persistence, type RedisSentinelProps, SentinelAuth, Sentinels } from '../../../src/index.js';
import { ask } from '../../../src/redis/connection.js';
import { crashAll } from './support/all-stopped.js';
import { ALL, fill, kept } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';

/** Returns the distinct outcomes of a login with this password, for servers and for Sentinels. */
async function answers(
  { endpoints }: Rehearsal,
  password?: string,
): Promise<{ servers: string[]; sentinels: string[] }> {
  const to = (pods: readonly string[], port: number) =>
    Promise.all(
      pods.map(async (pod) => (await ask({ host: endpoints.addressOf(pod), port, password }, ['INFO', 'server'])).kind),
    );
  return {
    servers: [...new Set(await to(endpoints.servers, endpoints.redisPort))],
    sentinels: [...new Set(await to(endpoints.sentinels, endpoints.sentinelPort))],
  };
}

const LITERAL = { allowInsecureAuth: true } as const;
const TOPOLOGIES: Record<string, { props: RedisSentinelProps; without: object; said: RegExp }> = {
  'no password at all': {
    props: { auth: Auth.none() },
    without: { servers: ['reply'], sentinels: ['reply'] },
    said: /all 6 servers and Sentinels have no password, as configured/,
  },
  'Sentinels without a password': {
    props: { ...LITERAL, auth: Auth.literal('a "password"', { sentinels: SentinelAuth.none() }) },
    without: { servers: ['denied'], sentinels: ['reply'] },
    said: /refused on 3; 3 servers and Sentinels have no password, as configured/,
  },
  'Sentinels with a password of their own': {
    props: {
      ...LITERAL,
      profile: Profile.ASYNC,
      sentinels: Sentinels.separate({ count: 3 }),
      auth: Auth.literal('a "password"', { sentinels: SentinelAuth.fromSecret('others') }),
    },
    without: { servers: ['denied'], sentinels: ['denied'] },
    said: /refused on all 6 servers and Sentinels/,
  },
};

describe.each(Object.entries(TOPOLOGIES))('%s', (_, { props, without, said }) => {
  it('starts, switches over, and passes the verification with its authentication settings', async () => {
    const { rehearsal, master } = await healthyRehearsal(props);
    expect(await answers(rehearsal)).toEqual(without);
    await rehearsal.replacePod(master);
    await rehearsal.healthy();
    const report = await rehearsal.verify();
    expect(report?.output).toMatch(said);
    expect(report?.code, report?.output).toBe(0);
    expect(await answers(rehearsal)).toEqual(without);
  });
});

it('with snapshots only, the last snapshot survives a full outage', async () => {
  const { rehearsal, master } = await healthyRehearsal({
    profile: Profile.ASYNC,
    persistence: Persistence.of({ snapshots: { save: ['3600 1'] } }),
  });
  await fill(rehearsal, master);
  await rehearsal.view.redis(master, 'SAVE');
  await crashAll(rehearsal);
  rehearsal.start();
  expect(await rehearsal.healthy()).toBe(master);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});

it('the server and Sentinel passwords can both be rotated without downtime', async () => {
  const { rehearsal } = await healthyRehearsal({
    auth: Auth.fromSecret(undefined, { sentinels: SentinelAuth.fromSecret('others') }),
  });
  const before = { servers: rehearsal.endpoints.password, sentinels: rehearsal.endpoints.sentinelPassword };
  expect(before.servers).not.toBe(before.sentinels);
  rehearsal.changePassword('another');
  for (const pod of rehearsal.servers) rehearsal.refreshSecret(pod);
  await rehearsal.until(
    async () => rehearsal.servers.every((pod) => rehearsal.log(pod, 'agent').includes('"event":"password-used"')),
    'not all use the new internal password',
  );
  expect(await answers(rehearsal, 'another')).toEqual({ servers: ['reply'], sentinels: ['reply'] });
  for (const pod of [...rehearsal.servers].reverse()) {
    await rehearsal.replacePod(pod);
    await rehearsal.healthy();
  }
  expect((await answers(rehearsal, before.servers)).servers).toEqual(['denied']);
  expect((await answers(rehearsal, before.sentinels)).sentinels).toEqual(['denied']);
  expect((await rehearsal.verify())?.code).toBe(0);
}, 150_000);
