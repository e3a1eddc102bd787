// @module-tag long
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import type { MoverCommand, MoverEvent } from '../../../src/contract/mover.js';
import { readReceivedNote } from '../../../src/programs/agent/storage/received-note.js';
import { headOf, untilPhase } from '../../support/feeder-client.js';
import { crashAll } from '../topology/support/all-stopped.js';
import { commandFor } from '../topology/support/command.js';
import { keysOnServers } from '../topology/support/data.js';
import { keptFolders, onVolume } from '../topology/support/volume.js';
import { Link } from './support/link.js';
import { RunningMover, receivingTopology, SOON, server } from './support/migration.js';

const TIMEOUT = { timeout: 180_000 };

async function migrating(profile: Profile) {
  const [source, rehearsal] = await Promise.all([server(), receivingTopology({ profile })]);
  const link = await Link.to(source);
  await source.ask('MSET', 'a', '1', 'b', '2');
  const migration = await new RunningMover(rehearsal, link).until('following');
  return { source, rehearsal, link, migration, ...commandFor(rehearsal) };
}

it('a forced cutover announces the best copy, and checks the result', TIMEOUT, async () => {
  const { rehearsal, link, migration, run, serve } = await migrating(Profile.ASYNC);
  const { mover } = migration;
  await serve<MoverCommand>('mover', async (command, reply: (event: MoverEvent) => void) =>
    command.command === 'cutover'
      ? mover.cutOver(command, reply)
      : reply({ event: 'writer', writer: mover.status.writer, message: '' }),
  );
  link.cut();
  await migration.until('waiting');
  const { stdout, stderr } = await run(['cutover', 'cache', '--force', '--yes']);
  expect(stdout, stderr).toMatch(/loses least, and has 2 keys.*elected with 2 keys, as announced/s);
  await rehearsal.healthy();
  expect(keptFolders(rehearsal)).toEqual([]);
});

it("recover ranks a restarted migration's target, and makes it writable with the chosen copy", TIMEOUT, async () => {
  const { source, rehearsal, migration, run } = await migrating(Profile.DURABLE);
  await sleep(2000); // Wait until the agents have noted the position.
  await rehearsal.crashPod('cache-1');
  await source.ask('SET', 'c', '3');
  await expect.poll(() => rehearsal.view.redis('cache-2', 'DBSIZE'), SOON).toBe(3);
  migration.stop();
  await sleep(2000); // Wait until the agents have noted the last write.
  await crashAll(rehearsal);
  rehearsal.start();
  await untilPhase(rehearsal, 'receiving');
  const { stdout: table } = await run(['recover', 'cache', '--yes']);
  expect(table).toMatch(/cache-1 +running +2 .*later writes.*cache-[02] loses least.*add --writable/s);
  const [, state = ''] = /--state (\w+)/.exec(table) ?? [];
  const { stdout, stderr } = await run([
    'recover',
    'cache',
    '--writable',
    '--use',
    'cache-1',
    '--state',
    state,
    '--yes',
  ]);
  expect(stdout, stderr + rehearsal.tails()).toContain('cache-1 was elected with 2 keys, as announced');
  await rehearsal.healthy();
  expect(await keysOnServers(rehearsal)).toEqual([2, 2, 2]);
  await expect
    .poll(() => keptFolders(rehearsal), { timeout: 15_000 })
    .toContainEqual(expect.stringContaining('cache-2'));
});

it('the head notes the exact end of its data after it has lost its source', TIMEOUT, async () => {
  const { source, rehearsal, migration } = await migrating(Profile.DURABLE);
  const head = await headOf(rehearsal);
  const notedOffset = () => readReceivedNote(onVolume(rehearsal, head))?.offset ?? 0;
  const offset = async () => Number((await rehearsal.view.info(head, 'replication'))?.master_repl_offset);
  // The next note is due a second after this one, when the source is already lost.
  await source.ask('SET', 'c', '3');
  await expect.poll(() => rehearsal.view.redis(head, 'DBSIZE'), SOON).toBe(3);
  await expect.poll(notedOffset, { ...SOON, interval: 10 }).toBeGreaterThanOrEqual(await offset());
  await source.ask('SET', 'd', '4');
  await expect.poll(() => rehearsal.view.redis(head, 'DBSIZE'), { ...SOON, interval: 10 }).toBe(4);
  migration.stop();
  await expect.poll(async () => (await offset()) - notedOffset(), { timeout: 10_000 }).toBe(0);
});
