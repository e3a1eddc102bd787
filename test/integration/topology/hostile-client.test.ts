import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { timesLogged } from './support/agent.js';
import { epochOf } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { sendAs } from './support/users.js';

it('keeps the master and its data after an administrator has announced a non-member to the Sentinels', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const send = (...command: string[]) =>
    sendAs(rehearsal, 'server', master, rehearsal.endpoints.adminOf(master), command);
  expect(await send('SET', 'order', '1')).toMatchObject({ reply: 'OK' });

  await send('PUBLISH', '__sentinel__:hello', `127.0.0.1,1,${'a'.repeat(40)},100,mymaster,127.0.0.1,2,100`);

  const isRepaired = async () => (await epochOf(rehearsal, master)) > 100;
  await rehearsal.until(isRepaired, 'the Sentinels still name the non-member', { timeoutMs: 20_000 });
  const views = () => Promise.all(rehearsal.sentinels.map((pod) => rehearsal.view.sentinelView(pod)));
  const isNamed = async () => (await views()).every((view) => view.master === master);
  await rehearsal.until(isNamed, 'the Sentinels do not name the old master');
  expect(await send('GETSET', 'order', '2')).toMatchObject({ reply: '1' });
  expect(timesLogged(rehearsal, master, 'demote')).toBe(0);
}, 90_000);
