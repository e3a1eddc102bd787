import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { incarnationOf, sendOrder, untilPhase } from '../../support/feeder-client.js';
import { httpGet } from './support/agent.js';
import { attachOrder, keyCounts, LOADED_KEYS, load, receivingRehearsal, startFeeder } from './support/receiving.js';

const ALL_LOADED = [LOADED_KEYS, LOADED_KEYS, LOADED_KEYS];

it('is read-only while it receives, and can never be loaded again after the promotion', async () => {
  const rehearsal = await receivingRehearsal({ profile: Profile.DURABLE });
  const { view } = rehearsal;
  const feeder = await startFeeder(rehearsal);
  expect(await sendOrder(rehearsal, attachOrder(feeder), { password: 'wrong' })).toEqual({ code: 401 });
  const offset = await load(rehearsal, feeder);

  for (const pod of rehearsal.servers) {
    await expect(view.redis(pod, 'SET', 'early', '1')).rejects.toThrow('READONLY');
    expect((await view.sentinelView(pod)).master).toBeUndefined();
    expect(await httpGet(rehearsal, pod, '/readyz?of=master')).toBe(503);
  }
  expect((await sendOrder(rehearsal, attachOrder(feeder, 'another'))).refusal).toContain('complete copy of the-source');
  expect(await rehearsal.verify()).toMatchObject({
    code: 0,
    output: expect.stringContaining('the-source is complete'),
  });

  const { id } = await incarnationOf(rehearsal);
  expect(await sendOrder(rehearsal, { order: 'promote', offset })).toMatchObject({ code: 200, phase: 'active', id });
  expect(await rehearsal.healthy()).toBe('cache-0');
  expect(await keyCounts(rehearsal)).toEqual(ALL_LOADED);
  expect(await sendOrder(rehearsal, { order: 'promote', offset })).toMatchObject({ code: 200 });
  expect(await sendOrder(rehearsal, { ...attachOrder(feeder), discard: true })).toMatchObject({ code: 409 });

  // The file still has `migrateFrom`, and the head's volume is as empty as it was at the start.
  await rehearsal.crashPod('cache-0');
  rehearsal.loseVolume('cache-0');
  rehearsal.start(['cache-0']);
  await untilPhase(rehearsal, 'active');
  expect(await sendOrder(rehearsal, { ...attachOrder(feeder), discard: true })).toMatchObject({ code: 409, id });
  expect(await keyCounts(rehearsal)).toEqual(ALL_LOADED);
});
