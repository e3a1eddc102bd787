// @module-tag long
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Sentinels } from '../../../src/constructs/topology/sentinels.js';
import { timesLogged, untilLogged } from './support/agent.js';
import { acknowledged } from './support/master-terms.js';
import { accepting, NEW, OLD, roll, startWithOld } from './support/passwords.js';

it('fails over and switches over while only one pod has the new password', async () => {
  const { rehearsal, master } = await startWithOld({ profile: Profile.DURABLE });
  const writer = rehearsal.writer({ password: OLD });
  await acknowledged(rehearsal, writer, 100);
  rehearsal.changePassword(NEW);
  rehearsal.refreshSecret(master);
  await untilLogged(rehearsal, 'password-changed', [master]);
  rehearsal.killServer(master);
  const second = await rehearsal.masterOtherThan(master);
  // Restarted containers get the passwords that their pod already has.
  for (const pod of rehearsal.sentinels) rehearsal.killServer(pod, 'SIGKILL', 'sentinel');
  expect(await rehearsal.healthy()).toBe(second);
  expect([await accepting(rehearsal, OLD), await accepting(rehearsal, NEW)]).toEqual([6, 2]);

  await rehearsal.replacePod(second);
  expect(timesLogged(rehearsal, second, 'switchover-completed')).toBe(1);
  // The replacement pod has only the new password.
  for (const pod of rehearsal.servers) rehearsal.refreshSecret(pod);
  const third = await rehearsal.healthy();
  expect(third).not.toBe(second);
  expect(await writer.report()).toMatchObject({ lost: 0 });
}, 120_000);

it('ignores an invalid new password, and supports rotating back to the old one', async () => {
  const { rehearsal, master } = await startWithOld();
  const bringToAll = (password: string) => {
    rehearsal.changePassword(password);
    for (const pod of rehearsal.servers) rehearsal.refreshSecret(pod);
  };
  bringToAll('');
  await untilLogged(rehearsal, "password-ignored reason=the Secret's value is empty");
  bringToAll('secret\n');
  await untilLogged(rehearsal, "'echo' adds a line break");
  rehearsal.killServer(master);
  rehearsal.killServer(master, 'SIGKILL', 'sentinel');
  await untilLogged(rehearsal, 'start-replica', [master]);
  await rehearsal.until(async () => (await accepting(rehearsal, OLD)) === 6, 'the old one is refused');

  bringToAll(NEW);
  await untilLogged(rehearsal, 'password-used');
  bringToAll(OLD);
  for (const pod of rehearsal.servers) {
    await rehearsal.until(() => timesLogged(rehearsal, pod, 'password-used') === 2, `${pod} does not use the old one`);
  }
  expect(await rehearsal.healthy()).not.toBe(master);
  expect(await accepting(rehearsal, OLD)).toBe(6);
}, 120_000);

it('rotates the password in separate Sentinel pods too', async () => {
  const { rehearsal, master } = await startWithOld({
    profile: Profile.ASYNC,
    servers: 2,
    sentinels: Sentinels.separate({ count: 3 }),
    writeSafety: { minReplicasToWrite: 0 },
  });
  rehearsal.changePassword(NEW);
  for (const pod of rehearsal.pods) rehearsal.refreshSecret(pod);
  await untilLogged(rehearsal, 'password-used');
  expect([await accepting(rehearsal, OLD), await accepting(rehearsal, NEW)]).toEqual([5, 5]);
  expect(await rehearsal.healthy()).toBe(master);
  await roll(rehearsal, rehearsal.sentinels);
  await roll(rehearsal);
  expect([await accepting(rehearsal, OLD), await accepting(rehearsal, NEW)]).toEqual([0, 5]);
}, 120_000);
