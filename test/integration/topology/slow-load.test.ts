// @module-tag long
import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { Engine, Profile } from '../../../src/index.js';
import { hasEngine } from '../../support/agent/engine.js';
import { sendOrder } from '../../support/feeder-client.js';
import { SOON } from '../engines/support.js';
import { attachOrder, receivingRehearsal, startFeeder, untilStored } from './support/receiving.js';

const KEYS = 60;
/** With this delay for each key, in microseconds, the load takes 6 s. A replica tries to sync once per second. */
const KEY_LOAD_DELAY = '100000';

// Regression test: a loading head replied MASTERDOWN to PSYNC. Replicas then fell back to SYNC, and if that arrived just
// after the load, they never acknowledged a write. The migration stayed in the phase `copying`.
it.for([
  { engine: 'redis', profile: 'ASYNC' },
  { engine: 'redis', profile: 'DURABLE' },
  { engine: 'valkey', profile: 'ASYNC' },
] as const)('replicas never fall back to SYNC while the head loads: $engine, $profile', async (options, { skip }) => {
  skip(!hasEngine(options.engine));
  const rehearsal = await receivingRehearsal({ engine: Engine[options.engine](), profile: Profile[options.profile] });
  const { view, servers } = rehearsal;
  const feeder = await startFeeder(rehearsal, [], options.engine);
  for (let key = 0; key < KEYS; key++) await feeder.ask('SET', `key:${key}`, randomBytes(1024).toString('hex'));
  const slowly = ['key-load-delay', KEY_LOAD_DELAY, 'loading-process-events-interval-bytes', '1024'];
  await view.redis('cache-0', 'CONFIG', 'SET', ...slowly);
  const fallbacks = () => servers.flatMap((pod) => rehearsal.log(pod, 'redis').match(/Retrying with SYNC/g) ?? []);
  const before = fallbacks();

  await sendOrder(rehearsal, attachOrder(feeder));
  await untilStored(rehearsal, KEYS);

  expect(rehearsal.log('cache-1', 'redis')).toContain('unable to PSYNC but should be in the future: -LOADING');
  expect(fallbacks()).toEqual(before);
  await feeder.ask('SET', 'last', '1');
  const offset = /master_repl_offset:(\d+)/.exec(String(await feeder.ask('INFO', 'replication')))?.[1];
  const acknowledgements = async () => {
    const { slave0, slave1 } = await view.info('cache-0');
    return [slave0, slave1].map((replica) => /offset=(\d+)/.exec(replica ?? '')?.[1]);
  };
  await expect.poll(acknowledgements, SOON).toEqual([offset, offset]);
});
