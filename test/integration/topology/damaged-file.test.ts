// @module-tag long
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { timesLogged, untilLogged } from './support/agent.js';
import { crashAll, SOON } from './support/all-stopped.js';
import { ALL, fill, kept, populate, rewrite } from './support/data.js';
import { acknowledged } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { appendOnlyFile, cut, imitateLaterRelease, onVolume, overwriteMiddle } from './support/volume.js';

/** Starts a topology in which every server has data in both its base and its incremental AOF file. */
async function withBases(environment = {}): Promise<{ rehearsal: Rehearsal; master: string }> {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE }, environment);
  await populate(rehearsal, master, 5000);
  for (const pod of rehearsal.servers) await rewrite(rehearsal, pod);
  await fill(rehearsal, master);
  await sleep(500); // A replica acknowledges a write before it is in the AOF.
  return { rehearsal, master };
}

const MOVED_ASIDE = 'movedAside=damaged-file';
const LEFTOVERS = ['temp-4711.rdb', 'temp-rewriteaof-4711.aof', 'appendonlydir/temp-rewriteaof-bg-4711.aof'];

it('resyncs a replica or former master whose AOF is damaged, and keeps the damaged files', async () => {
  const { rehearsal, master: first } = await withBases();
  const replica = rehearsal.servers.find((pod) => pod !== first) as string;

  await rehearsal.crashPod(replica);
  overwriteMiddle(appendOnlyFile(rehearsal, replica, 'incr'));
  // A SIGKILL during an AOF rewrite or a full sync leaves these files behind.
  for (const name of LEFTOVERS) writeFileSync(onVolume(rehearsal, replica, 'redis', name), 'x'.repeat(1000));
  rehearsal.start([replica]);
  expect(await rehearsal.healthy()).toBe(first);
  expect(timesLogged(rehearsal, replica, MOVED_ASIDE)).toBe(1);
  expect(await kept(rehearsal, replica)).toBe(ALL);
  for (const name of LEFTOVERS) expect(existsSync(onVolume(rehearsal, replica, 'redis', name))).toBe(false);
  expect(existsSync(onVolume(rehearsal, replica, 'redis/appendonlydir.damaged'))).toBe(true);

  await rehearsal.crashPod(first);
  cut(appendOnlyFile(rehearsal, first, 'base'), (size) => Math.floor(size / 2));
  const second = await rehearsal.masterOtherThan(first);
  rehearsal.start([first]);
  expect(await rehearsal.healthy()).toBe(second);
  expect(timesLogged(rehearsal, first, MOVED_ASIDE)).toBe(1);
  expect(await kept(rehearsal, first)).toBe(ALL);

  // A power loss can truncate the last command. The server loads everything before it (aof-load-truncated).
  const last = rehearsal.servers.find((pod) => pod !== first && pod !== second) as string;
  await rehearsal.crashPod(last);
  cut(appendOnlyFile(rehearsal, last, 'incr'), (size) => size - 7);
  const before = timesLogged(rehearsal, last, MOVED_ASIDE);
  rehearsal.start([last]);
  expect(await rehearsal.healthy()).toBe(second);
  expect(timesLogged(rehearsal, last, MOVED_ASIDE)).toBe(before);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
  for (const pod of rehearsal.servers) expect(rehearsal.container(pod, 'redis').restarts).toBeLessThanOrEqual(1);
}, 120_000);

it('resyncs a replica that crashes while loading its AOF', async () => {
  const { rehearsal, master } = await healthyRehearsal();
  await fill(rehearsal, master);
  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  await rehearsal.crashPod(replica);
  appendFileSync(appendOnlyFile(rehearsal, replica, 'incr'), '*2\r\n$5\r\nDEBUG\r\n$8\r\nSEGFAULT\r\n');
  rehearsal.start([replica]);
  expect(await rehearsal.healthy()).toBe(master);
  expect(rehearsal.container(replica, 'redis').restarts).toBe(1);
  expect(await kept(rehearsal, replica)).toBe(ALL);
});

it('treats a last master with a damaged AOF as having lost its data after a full outage', async () => {
  const { rehearsal, master } = await withBases(SOON);
  await sleep(1500); // Wait for a stamp after the last write.
  await crashAll(rehearsal);
  cut(appendOnlyFile(rehearsal, master, 'base'), (size) => Math.floor(size / 2));
  rehearsal.start();
  await untilLogged(rehearsal, 'data-unreadable', [master]);
  const heir = await rehearsal.masterOtherThan(master);
  expect(await rehearsal.healthy()).toBe(heir);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});

it('waits and logs once if the RDB format is too new for the engine, without affecting the other servers', async () => {
  const { rehearsal, master } = await withBases();
  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  await rehearsal.crashPod(replica);
  const base = appendOnlyFile(rehearsal, replica, 'base');
  const original = readFileSync(base);
  imitateLaterRelease(base);
  const writer = rehearsal.writer();
  rehearsal.start([replica]);
  await rehearsal.until(() => /waiting .*99/.test(rehearsal.log(replica, 'agent')), 'it does not say why it waits');
  await sleep(3000);
  expect(await rehearsal.view.role(replica)).toBe('down');
  expect(rehearsal.log(replica, 'agent').match(/waiting .*99/g)).toHaveLength(1);
  expect(rehearsal.container(replica, 'redis').restarts).toBeLessThanOrEqual(1);
  expect(existsSync(base)).toBe(true);
  await acknowledged(rehearsal, writer, 100);
  expect(await writer.report()).toMatchObject({ lost: 0 });
  // Simulate a rollback to the engine that wrote the file.
  await rehearsal.deletePod(replica);
  writeFileSync(base, original);
  rehearsal.start([replica]);
  expect(await rehearsal.healthy()).toBe(master);
});
