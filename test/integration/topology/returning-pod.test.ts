// @module-tag long
// The only current copy is on a pod that returns after a stale server has become the master.

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { canDropPackets, RehearsalNetwork } from '../../support/rehearsal-network.js';
import { untilLogged } from './support/agent.js';
import { crashAll, SOON, startAgentFirst } from './support/all-stopped.js';
import { commandFor } from './support/command.js';
import { epochOf, switchOver } from './support/master-terms.js';
import { untilStored } from './support/receiving.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';
import { untilEvaluated } from './support/status.js';
import { countLacking, untilServed, valuesInKept, valuesOf, writeTo } from './support/values.js';
import { keptFolders } from './support/volume.js';

const ASYNC = { profile: Profile.ASYNC };
const [RETURNING, LOST, STALE] = ['cache-0', 'cache-1', 'cache-2'];
const EARLY = valuesOf('key', 1, 1000, 'early');
/** The writes that the stale server misses. They leave the number of keys as it is. */
const MISSED = valuesOf('key', 1, 1000, 'missed');
const SINCE_RECOVERY = valuesOf('new', 1, 10, 'recovered');
const STAMP_WAIT_MS = 2500;
const LONG_AGO_MS = 13_000;

/** Makes one server miss writes and switchovers, stops all pods, and starts two of them. One has a new volume. */
async function loseCurrentCopies(rehearsal: Rehearsal, switchovers = 0): Promise<void> {
  await untilStored(rehearsal, 0);
  await writeTo(rehearsal, RETURNING, EARLY, rehearsal.servers);
  await sleep(STAMP_WAIT_MS);
  await rehearsal.crashPod(STALE);
  let [master, replica] = [RETURNING, LOST];
  for (let done = 0; done < switchovers; done++, [master, replica] = [replica, master])
    await switchOver(rehearsal, master, replica);
  await writeTo(rehearsal, master, MISSED, [replica]);
  await sleep(STAMP_WAIT_MS);
  await crashAll(rehearsal);
  rehearsal.loseVolume(LOST);
  await Promise.all([LOST, STALE].map((pod) => startAgentFirst(rehearsal, pod)));
}

async function promoteStale(rehearsal: Rehearsal): Promise<void> {
  const recover = (...options: string[]) => commandFor(rehearsal).run(['recover', 'cache', '--yes', ...options]);
  const [override = ''] = /--use cache-2 --state \w+/.exec((await recover()).stderr) ?? [];
  const { stdout, stderr } = await recover(...override.split(' '));
  expect(stdout, stderr).toContain(`${STALE} was elected with 1000 keys`);
}

/** Writes to the promoted server, lets the pod return, and checks that no write is lost. */
async function expectBothHistories(rehearsal: Rehearsal, returning = RETURNING): Promise<void> {
  const isWritten = () => writeTo(rehearsal, STALE, SINCE_RECOVERY).then(() => true);
  await rehearsal.until(isWritten, `${STALE} refuses writes`, { everyMs: 200 });
  await startAgentFirst(rehearsal, returning);
  expect(await rehearsal.healthy()).toBe(STALE);
  await untilServed(rehearsal, returning, { ...EARLY, ...SINCE_RECOVERY });
  await untilLogged(rehearsal, 'files-kept', [returning], 15_000);
  const folders = keptFolders(rehearsal).filter((folder) => folder.includes(returning));
  expect(folders).toHaveLength(1);
  expect(countLacking(await valuesInKept(`${folders[0]}`), MISSED)).toBe(0);
  await untilEvaluated(rehearsal, ({ findings }) =>
    findings.some(({ condition, message }) => condition === 'OldDataKept' && message.includes(returning)),
  );
}

it('keeps and reports its files after a manual promotion', async () => {
  const { rehearsal } = await healthyRehearsal(ASYNC);
  await loseCurrentCopies(rehearsal);
  await untilLogged(rehearsal, 'can be promoted after', [STALE]);
  await promoteStale(rehearsal);
  await expectBothHistories(rehearsal);
});

it.each([0, 2])('keeps its files after the wait has expired, and %i switchovers were missed', async (switchovers) => {
  const { rehearsal } = await healthyRehearsal(ASYNC, SOON);
  await loseCurrentCopies(rehearsal, switchovers);
  await expectBothHistories(rehearsal);
});

it.each([2, 3, 4])('follows a forced master that has missed %i switchovers, in durable', async (switchovers) => {
  const { rehearsal } = await healthyRehearsal({ profile: Profile.DURABLE });
  await loseCurrentCopies(rehearsal, switchovers);
  await untilLogged(rehearsal, 'It is waiting for server 0', [LOST]);
  expect(await commandFor(rehearsal).run(['recover', 'cache', '--admit', LOST, '--yes'])).toMatchObject({ status: 0 });
  await promoteStale(rehearsal);
  await rehearsal.until(async () => (await epochOf(rehearsal, STALE)) > 1 + switchovers, 'a missed epoch is higher');
  await expectBothHistories(rehearsal);
});

it.runIf(canDropPackets()).each([
  ['a master', RETURNING, undefined],
  ['a master whose agent has just exited', RETURNING, 2000],
  ['a master whose agent exited long ago', RETURNING, LONG_AGO_MS],
  ["a replica whose master's agent exited long ago", LOST, LONG_AGO_MS],
])('keeps the files of %s, if a replica behind a partition takes over', async (_, survivor, agentDownMs) => {
  const rehearsal = await rehearsed(ASYNC, SOON);
  const network = new RehearsalNetwork(rehearsal);
  onTestFinished(() => network.close());
  rehearsal.start();
  await writeTo(rehearsal, await rehearsal.healthy(), EARLY, rehearsal.servers);
  await sleep(STAMP_WAIT_MS);
  if (agentDownMs) await rehearsal.container(RETURNING, 'agent').terminate(0);
  // Messages raise the offset of the stale server by more than the size of the writes that it misses.
  if (agentDownMs === LONG_AGO_MS) await rehearsal.view.redis(RETURNING, 'PUBLISH', 'channel', 'x'.repeat(100_000));
  await sleep(agentDownMs ?? 0);
  const heal = network.drop(...network.linksOf(STALE));
  await writeTo(rehearsal, RETURNING, MISSED, [LOST]);
  await sleep(15_000);
  // The kernel would deliver the writes in the dead master's socket after the partition.
  await rehearsal.view.redis(STALE, 'CLIENT', 'KILL', 'TYPE', 'master');
  await Promise.all([RETURNING, LOST].map((pod) => rehearsal.crashPod(pod)));
  const wiped = survivor === LOST ? RETURNING : LOST;
  rehearsal.loseVolume(wiped);
  heal();
  await startAgentFirst(rehearsal, wiped);
  await expectBothHistories(rehearsal, survivor);
});

it('copies its files if the volume has no hard links', async () => {
  const rehearsal = await rehearsed(ASYNC, SOON);
  const preload = `--require ${join(import.meta.dirname, 'support/surroundings.cjs')}`;
  for (const pod of rehearsal.servers)
    Object.assign(rehearsal.container(pod, 'agent').plan.env, { NODE_OPTIONS: preload, SURROUNDINGS: 'no-links' });
  rehearsal.start();
  await rehearsal.healthy();
  await loseCurrentCopies(rehearsal);
  await expectBothHistories(rehearsal);
});
