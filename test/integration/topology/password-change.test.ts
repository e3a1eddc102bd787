// @module-tag long
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { untilLogged } from './support/agent.js';
import { acknowledged, epochOf, masterTerms } from './support/master-terms.js';
import { accepting, NEW, OLD, roll, startWithOld } from './support/passwords.js';

it('a password rotation loses no write, and both passwords work until the rolling restart', async () => {
  const { rehearsal, master } = await startWithOld({ profile: Profile.DURABLE });
  const before = rehearsal.writer({ password: OLD });
  const epoch = await epochOf(rehearsal, master);
  rehearsal.changePassword(NEW);
  for (const pod of rehearsal.servers) {
    rehearsal.refreshSecret(pod);
    await untilLogged(rehearsal, 'password-changed acceptedBy=server,sentinel', [pod]);
    // The pod stays ready, and the old password still works everywhere.
    expect(await rehearsal.ready(pod)).toBe(true);
    expect(await accepting(rehearsal, OLD)).toBe(6);
  }
  await untilLogged(rehearsal, 'password-used by=server,sentinel');
  expect([await accepting(rehearsal, OLD), await accepting(rehearsal, NEW)]).toEqual([6, 6]);
  expect(await rehearsal.healthy()).toBe(master);
  expect(await epochOf(rehearsal, master)).toBe(epoch);
  expect(await before.report()).toMatchObject({ lost: 0 });
  expect(masterTerms(before.acks)).toEqual([master]);

  const after = rehearsal.writer({ password: NEW });
  await roll(rehearsal);
  expect(await after.report()).toMatchObject({ lost: 0 });
  expect(masterTerms(after.acks).length).toBeLessThanOrEqual(3);
  expect([await accepting(rehearsal, OLD), await accepting(rehearsal, NEW)]).toEqual([0, 6]);
  expect(await rehearsal.verify()).toMatchObject({ code: 0 });
}, 150_000);

it('a pod that restarts too early in a rotation waits for the others, and then starts by itself', {
  timeout: 120_000,
}, async () => {
  const { rehearsal, master } = await startWithOld();
  const writer = rehearsal.writer({ password: OLD });
  await acknowledged(rehearsal, writer, 100);
  const [first, second] = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  rehearsal.changePassword(NEW);
  await rehearsal.replacePod(first);
  await untilLogged(rehearsal, "refuse this pod's password", [first]);
  expect(await rehearsal.view.role(first)).toBe('down');
  rehearsal.refreshSecret(master);
  await untilLogged(rehearsal, 'password-changed', [master]);
  rehearsal.refreshSecret(second);
  expect(await rehearsal.healthy()).toBe(master);
  await untilLogged(rehearsal, 'password-used', [master, second]);
  expect(await writer.report()).toMatchObject({ lost: 0 });
});
