// @module-tag long
// Full syncs that no agent has ordered: a feeder, a Sentinel or an operator starts them.

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { PASSWORD, PORT, startServer } from '../../support/agent/engine.js';
import { sendOrder } from '../../support/feeder-client.js';
import { untilLogged } from './support/agent.js';
import { addKeys, rewrite } from './support/data.js';
import { keysInKept } from './support/kept-keys.js';
import { attachOrder, LOADED_KEYS, load, receivingRehearsal, startFeeder, untilStored } from './support/receiving.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { keptFolders } from './support/volume.js';

const TIMEOUT = { timeout: 120_000 };
/** Long enough for every agent to check its server's files. */
const CHECK_MS = 2000;

const keptKeys = (rehearsal: Rehearsal) => Promise.all(keptFolders(rehearsal).map(keysInKept));

it.each([
  ['append-only files', { profile: Profile.DURABLE }],
  [
    'writes since its last snapshot',
    { profile: Profile.ASYNC, persistence: Persistence.of({ snapshots: { save: ['3600 1'] } }) },
  ],
])('a head keeps the %s that a feeder replaces, unless a user has asked for that', TIMEOUT, async (_, props) => {
  const rehearsal = await receivingRehearsal(props);
  const replaceWith = async (keys: number) => {
    const feeder = await startFeeder(rehearsal);
    await feeder.lua(`for i = 1, ${keys} do r('SET', i, i) end`);
    expect(await sendOrder(rehearsal, attachOrder(feeder))).toMatchObject({ code: 200 });
    await untilStored(rehearsal, keys);
    await sleep(CHECK_MS);
  };
  await load(rehearsal, await startFeeder(rehearsal));
  await replaceWith(1);
  await expect.poll(() => keptKeys(rehearsal), { timeout: 15_000 }).toEqual([LOADED_KEYS]);
  await sendOrder(rehearsal, { order: 'replace', keys: 2 });
  await replaceWith(2);
  expect(await keptKeys(rehearsal)).toEqual([LOADED_KEYS]);
});

it(
  'a replica keeps its files if the Sentinels point it at a stale server while the agents are down',
  TIMEOUT,
  async () => {
    const { rehearsal, master } = await healthyRehearsal({ profile: Profile.ASYNC });
    const { view, servers } = rehearsal;
    const [stale = '', current = ''] = servers.filter((pod) => pod !== master);
    await addKeys(rehearsal, master, 'early', 100, servers);
    await untilStored(rehearsal, 100);
    for (const pod of servers) await rewrite(rehearsal, pod);
    await sleep(CHECK_MS);
    expect(keptFolders(rehearsal)).toEqual([]);

    await Promise.all(servers.map((pod) => rehearsal.container(pod, 'agent').terminate(0)));
    await view.redis(current, 'CONFIG', 'SET', 'replica-priority', '0');
    await view.redis(stale, 'CONFIG', 'SET', 'masterauth', 'wrong');
    await view.redis(stale, 'CLIENT', 'KILL', 'TYPE', 'master');
    await addKeys(rehearsal, master, 'late', 100, [current]);
    rehearsal.killServer(master);
    await rehearsal.until(async () => (await view.redis(current, 'DBSIZE')) === 100, 'no full sync', { everyMs: 200 });
    await sleep(CHECK_MS);
    for (const pod of servers) rehearsal.container(pod, 'agent').start();
    await untilLogged(rehearsal, 'files-kept', [current], 15_000);
    expect(await keysInKept(`${keptFolders(rehearsal).find((folder) => folder.includes(current))}`)).toBe(200);
  },
);

it('a master keeps its files if an operator imports other data with REPLICAOF', TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.ASYNC });
  const redis = (...command: string[]) => rehearsal.view.redis(master, ...command);
  const source = await startServer({}, '--repl-diskless-sync-delay', '0');
  await source.redis('SET', 'foreign', '1');
  await addKeys(rehearsal, master, 'own', 100, rehearsal.servers);
  await sleep(CHECK_MS);

  // A running agent interrupts the sync, unless that sync ends between two polls.
  for (const pod of rehearsal.servers) rehearsal.signalAgent(pod, 'SIGSTOP');
  await redis('CONFIG', 'SET', 'masteruser', '', 'masterauth', PASSWORD);
  await redis('REPLICAOF', source.host, String(PORT));
  await rehearsal.until(async () => (await redis('DBSIZE')) === 1, 'no full sync');
  await redis('REPLICAOF', 'NO', 'ONE');
  for (const pod of rehearsal.servers) rehearsal.signalAgent(pod, 'SIGCONT');
  await untilLogged(rehearsal, 'files-kept', [master], 15_000);
  expect(await keysInKept(`${keptFolders(rehearsal).find((folder) => folder.includes(master))}`)).toBe(100);
});
