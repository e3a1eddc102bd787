// @module-tag long
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { untilLogged } from './support/agent.js';
import { SOON, stoppedWithOneBehind } from './support/all-stopped.js';
import { ALL, kept } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';

it('durable promotes the most up-to-date server if the last master does not return, even with a lead below 1 s', async () => {
  const [ahead, behind] = ['cache-2', 'cache-1'];
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE }, SOON);
  expect(master).toBe('cache-0');
  await stoppedWithOneBehind(rehearsal, master, ahead, behind);
  rehearsal.start([behind, ahead]);
  await rehearsal.until(async () => (await rehearsal.view.role(ahead)) === 'master', 'nobody is promoted');
  await untilLogged(rehearsal, 'elected epoch=', [ahead]);
  expect(await rehearsal.view.redis(ahead, 'GET', 'counter')).toBe('3');
  expect(await kept(rehearsal, ahead)).toBe(ALL);
  rehearsal.start([master]);
  expect(await rehearsal.healthy()).toBe(ahead);
});
