import { expect, it } from 'vitest';
import { Profile } from '../../../src/index.js';
import { commandFor } from './support/command.js';
import { acknowledged, masterTerms } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';

it('switches over to the chosen pod under load, loses nothing and restarts nothing', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const { run } = commandFor(rehearsal);
  const runId = async () => /run_id:\w+/.exec(String(await rehearsal.view.redis(master, 'INFO', 'server')))?.[0];
  const before = await runId();
  const target = rehearsal.servers.findLast((pod) => pod !== master) ?? '';
  const writer = rehearsal.writer();
  await acknowledged(rehearsal, writer, 100);

  const switched = await run(['switchover', 'cache', '--to', target]);
  expect(switched).toMatchObject({ status: 0, stdout: expect.stringContaining(`${target} is now the master`) });
  expect(await rehearsal.healthy()).toBe(target);
  await acknowledged(rehearsal, writer, 100);
  expect(await writer.report()).toMatchObject({ lost: 0 });
  expect(masterTerms(writer.acks)).toEqual([master, target]);
  // A pause that was left in place would block the old master's replication.
  const key = writer.acks.at(-1)?.key ?? '';
  await rehearsal.until(async () => (await rehearsal.view.redis(master, 'EXISTS', key)) === 1, 'not replicated', {
    timeoutMs: 20_000,
  });
  expect(await runId()).toBe(before);
  expect(await run(['switchover', 'cache', '--to', target])).toMatchObject({
    status: 0,
    stdout: `${target} is already the master.\n`,
  });
}, 120_000);
