import { expect, it } from 'vitest';
import { Engine, Profile, type RedisSentinelProps, Tls } from '../../../src/index.js';
import { hasEngine } from '../../support/agent/engine.js';
import { sendOrder } from '../../support/feeder-client.js';
import { hasOpenssl } from '../../support/openssl.js';
import { acknowledged } from './support/master-terms.js';
import { keyCounts, LOADED_KEYS, load, receivingRehearsal, startFeeder } from './support/receiving.js';
import { healthyRehearsal } from './support/rehearsed.js';

const SINGLE = { servers: 1, profile: Profile.ASYNC };

it.for<[string, RedisSentinelProps, boolean]>([
  ['async', SINGLE, true],
  [
    'async on Valkey with TLS',
    { ...SINGLE, engine: Engine.valkey(), tls: Tls.fromSecret() },
    hasEngine('valkey') && hasOpenssl(),
  ],
  ['cache', { ...SINGLE, profile: Profile.CACHE }, true],
])(
  'a single server serves Sentinel clients and passes the verification, also after a crash and a restart: %s',
  { tags: 'long' },
  async ([, props, isThere], { skip }) => {
    skip(!isThere);
    const { rehearsal, master } = await healthyRehearsal(props);
    const writer = rehearsal.writer({ writers: 2, perSecond: 50 });
    const crash = async () => {
      rehearsal.killServer(master);
      await rehearsal.until(() => rehearsal.container(master, 'redis').restarts > 0, 'the server has not restarted');
    };
    for (const step of [async () => {}, crash, () => rehearsal.replacePod(master)]) {
      await step();
      await acknowledged(rehearsal, writer, 50);
      const { code, output } = (await rehearsal.verify()) ?? {};
      expect(code, output).toBe(0);
      expect(output).toContain('one server, and so no failover');
    }
    if (props.profile === Profile.ASYNC) expect(await writer.report()).toMatchObject({ lost: 0 });
  },
);

it('a single server receives the data of a restore, and becomes writable', async () => {
  const restore = { from: 's3:bucket/redis' };
  const rehearsal = await receivingRehearsal({ ...SINGLE, migrateFrom: undefined, restore });
  const offset = await load(rehearsal, await startFeeder(rehearsal));
  expect(await sendOrder(rehearsal, { order: 'promote', offset })).toMatchObject({ code: 200, phase: 'active' });
  await rehearsal.healthy();
  expect(await keyCounts(rehearsal)).toEqual([LOADED_KEYS]);
});
