// @module-tag long
// Pub/Sub messages raise the replication offsets, but are not data that a lagging server lacks.

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { untilLogged } from './support/agent.js';
import { crashAll } from './support/all-stopped.js';
import { commandFor } from './support/command.js';
import { addKeys, keysOnServers, rewrite } from './support/data.js';
import { switchOver } from './support/master-terms.js';
import { untilStored } from './support/receiving.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { appendOnlyFile, cut, damageLastWrites, onVolume, untilStamped } from './support/volume.js';

const TIMEOUT = { timeout: 240_000 };
const DAMAGED = ['cache-0', 'cache-1'];
const INTACT = 'cache-2';

/** Starts a topology with 1,000 keys, of which the first 500 are in the base files. */
async function filled(profile: Profile) {
  const { rehearsal, master } = await healthyRehearsal({ profile });
  await untilStored(rehearsal, 0);
  await addKeys(rehearsal, master, 'old', 500, rehearsal.servers);
  for (const pod of rehearsal.servers) await rewrite(rehearsal, pod);
  await addKeys(rehearsal, master, 'recent', 500, rehearsal.servers);
  await untilStamped(rehearsal);
  return { rehearsal, master };
}

/** Sends a message that is far larger than any damage, and adds 10 keys. */
async function publishAndWrite(rehearsal: Rehearsal, master: string): Promise<void> {
  await rehearsal.view.redis(master, 'PUBLISH', 'channel', 'x'.repeat(100_000));
  await addKeys(rehearsal, master, 'last', 10, DAMAGED);
}

function truncateBase(rehearsal: Rehearsal, pod: string): void {
  cut(appendOnlyFile(rehearsal, pod, 'base'), (size) => Math.floor(size / 2));
}

function zeroBlock(rehearsal: Rehearsal, pod: string): void {
  damageLastWrites(appendOnlyFile(rehearsal, pod, 'incr'), 'recent');
}

async function recoverFrom(rehearsal: Rehearsal, damage: typeof truncateBase) {
  await sleep(2500); // Wait for a stamp, and for the checksums.
  await crashAll(rehearsal);
  for (const pod of DAMAGED) damage(rehearsal, pod);
  rehearsal.start();
  await untilLogged(rehearsal, 'servers 0 and 1 cannot be read');
  return commandFor(rehearsal).run(['recover', 'cache', '--yes']);
}

/** Checks that the command has refused to choose, and that it promotes the operator's choice. */
async function expectOperatorToChoose(rehearsal: Rehearsal, refusal: string): Promise<void> {
  expect(refusal).toContain('No server is recommended');
  const [, state = ''] = /--state (\w+)/.exec(refusal) ?? [];
  await commandFor(rehearsal).run(['recover', 'cache', '--yes', '--use', INTACT, '--state', state]);
  await rehearsal.healthy();
  expect(await keysOnServers(rehearsal)).toEqual([1000, 1000, 1000]);
}

it.each([
  ['truncated base files', Profile.ASYNC, truncateBase, false],
  ['a zeroed block in durable', Profile.DURABLE, zeroBlock, false],
  ['truncated base files of a later epoch', Profile.DURABLE, truncateBase, true],
])('prefers an intact copy that lacks mostly messages to %s', TIMEOUT, async (_, profile, damage, hasSwitchover) => {
  const { rehearsal, master } = await filled(profile);
  await rehearsal.crashPod(INTACT);
  await publishAndWrite(rehearsal, master);
  if (hasSwitchover) {
    await sleep(2500); // Wait for a stamp.
    await switchOver(rehearsal, master, 'cache-1');
  }
  const { stdout, stderr } = await recoverFrom(rehearsal, damage);
  expect(stdout, stderr).toContain(`${INTACT} was elected with 1000 keys, as announced`);
  expect(stdout).toMatch(/^cache-2 .* later writes of cache-[01] \(about [\d.]+ (B|KiB)\)$/m);
});

it('recommends no server if a rewrite has removed the stamps that the copies had in common', TIMEOUT, async () => {
  const { rehearsal, master } = await filled(Profile.ASYNC);
  await rehearsal.crashPod(INTACT);
  await publishAndWrite(rehearsal, master);
  for (const pod of DAMAGED) await rewrite(rehearsal, pod);
  await addKeys(rehearsal, master, 'rewritten', 10, DAMAGED);
  const { stdout, stderr } = await recoverFrom(rehearsal, truncateBase);
  await expectOperatorToChoose(rehearsal, stdout + stderr);
});

it('recommends no server if only the offset of a damaged snapshot is far ahead', TIMEOUT, async () => {
  const persistence = Persistence.of({ snapshots: { save: ['3600 1'] } });
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.ASYNC, persistence });
  await addKeys(rehearsal, master, 'old', 1000, rehearsal.servers);
  await rehearsal.view.redis(INTACT, 'SAVE');
  await rehearsal.crashPod(INTACT);
  await publishAndWrite(rehearsal, master);
  for (const pod of DAMAGED) await rehearsal.view.redis(pod, 'SAVE');
  const { stdout, stderr } = await recoverFrom(rehearsal, (_, pod) =>
    cut(onVolume(rehearsal, pod, 'redis/dump.rdb'), (size) => Math.floor(size / 2)),
  );
  await expectOperatorToChoose(rehearsal, stdout + stderr);
});
