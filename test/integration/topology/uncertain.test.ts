import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { promote, untilLogged } from './support/agent.js';
import { SOON, stoppedWithOneBehind } from './support/all-stopped.js';
import { ALL, kept } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';

it('durable waits for a manual promotion unless a majority of the servers has an exact position', {
  tags: 'quick',
}, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE }, SOON);
  const [ahead, rest] = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  await stoppedWithOneBehind(rehearsal, master, ahead, rest);
  rehearsal.loseVolume(rest);
  rehearsal.start([rest, ahead]);
  await untilLogged(rehearsal, 'It is waiting for server 0', [rest]);
  // Wait well beyond the time that a promotion takes if the position is certain.
  await sleep(12_000);
  expect(await Promise.all([rest, ahead].map((pod) => rehearsal.view.role(pod)))).toEqual(['down', 'down']);
  expect(await promote(rehearsal, ahead)).toMatchObject({ code: 0 });
  await rehearsal.until(async () => (await rehearsal.view.role(ahead)) === 'master', 'the order is not carried out');
  expect(await kept(rehearsal, ahead)).toBe(ALL);
});
