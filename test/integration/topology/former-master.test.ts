// In `async`, an election needs no proof. The old data of a former master must still not replace newer data.

import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { canDropPackets, RehearsalNetwork } from '../../support/rehearsal-network.js';
import { untilLogged } from './support/agent.js';
import { crashAll, startAgentFirst } from './support/all-stopped.js';
import { untilDownAfterLowered } from './support/down-after.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';
import { untilServed, valuesOf, writeTo } from './support/values.js';

const VALUES = valuesOf('key', 1, 10, 'replicated');

/** Waits until `former` has been replaced, and writes `VALUES` to the new master and its replica. */
async function writeAfterFailover(rehearsal: Rehearsal, former: string) {
  const master = await rehearsal.masterOtherThan(former);
  const replica = rehearsal.servers.find((pod) => pod !== former && pod !== master) as string;
  await rehearsal.until(() => writeTo(rehearsal, master, VALUES, [replica]).then(() => true), 'writes are refused');
  await sleep(2500); // Wait for a stamp in the replica's file.
  return { master, replica };
}

describe('a former master is not elected', { tags: 'long' }, () => {
  it.each([
    ['has recorded the failover', true],
    ['had no agent during the failover', false],
  ])('while the pod with the only current volume starts, which %s', async (_, hasAgent) => {
    const { rehearsal, master: former } = await healthyRehearsal({ profile: Profile.ASYNC });
    if (!hasAgent) {
      await untilDownAfterLowered(rehearsal);
      await rehearsal.container('cache-2', 'agent').kill();
      // The Sentinels prefer the replica with the lower number.
      await rehearsal.view.redis('cache-2', 'CONFIG', 'SET', 'replica-priority', '1000');
      await sleep(11_000); // A Sentinel reads the priority every 10 s.
    }
    await rehearsal.crashPod(former);
    const { master, replica } = await writeAfterFailover(rehearsal, former);
    await crashAll(rehearsal);
    rehearsal.loseVolume(master);
    // The Sentinel of the new volume copies the outdated state of the former master's Sentinel.
    rehearsal.start([former, master]);
    await startAgentFirst(rehearsal, replica, 10_000);
    expect(await rehearsal.healthy()).toBe(replica);
    await untilServed(rehearsal, former, VALUES);
  });

  it.runIf(canDropPackets())('if its partition heals while both other servers restart', async () => {
    const rehearsal = await rehearsed({ profile: Profile.ASYNC });
    const network = new RehearsalNetwork(rehearsal);
    onTestFinished(() => network.close());
    rehearsal.start();
    const former = await rehearsal.healthy();
    const heal = network.drop(...network.linksOf(former));
    const { master, replica } = await writeAfterFailover(rehearsal, former);
    await Promise.all([master, replica].map((pod) => rehearsal.container(pod, 'redis').kill()));
    heal();
    await sleep(20_000); // The back-off of a container that has crashed three times.
    for (const pod of [master, replica]) rehearsal.container(pod, 'redis').start();
    expect(await rehearsal.healthy()).not.toBe(former);
    await untilServed(rehearsal, former, VALUES);
  });
});

/** Fails over a topology that has only empty snapshots. The replica cannot reach the new master until `connect`. */
async function failOverWithOldSnapshots() {
  const rehearsal = await rehearsed({
    profile: Profile.ASYNC,
    persistence: Persistence.of({ snapshots: { save: ['3600 1'] } }),
  });
  const network = new RehearsalNetwork(rehearsal);
  onTestFinished(() => network.close());
  rehearsal.start();
  const former = await rehearsal.healthy();
  const replicas = rehearsal.servers.filter((pod) => pod !== former);
  await writeTo(rehearsal, former, VALUES, replicas);
  const connect = network.drop(...replicas.map((to) => ({ from: replicas, container: 'redis' as const, to })));
  await rehearsal.container(former, 'redis').kill();
  const master = await rehearsal.masterOtherThan(former);
  const replica = replicas.find((pod) => pod !== master) as string;
  return { rehearsal, former, master, replica, connect };
}

describe.runIf(canDropPackets())("a new master's old snapshot does not replace the data", { tags: 'long' }, () => {
  it('of a replica that has not connected yet', async () => {
    const { rehearsal, former, master, connect } = await failOverWithOldSnapshots();
    await rehearsal.container(master, 'redis').kill();
    connect();
    for (const pod of [former, master]) rehearsal.container(pod, 'redis').start();
    await untilServed(rehearsal, await rehearsal.healthy(), VALUES);
  });

  it('of such a replica whose agent is down for more than 2 min', async () => {
    const { rehearsal, former, master, replica, connect } = await failOverWithOldSnapshots();
    await rehearsal.container(replica, 'agent').kill();
    // Otherwise, the Sentinels promote the replica after about 20 s.
    await rehearsal.view.redis(replica, 'CONFIG', 'SET', 'replica-priority', '0');
    await rehearsal.container(master, 'redis').kill();
    connect();
    for (const pod of [former, master]) rehearsal.container(pod, 'redis').start();
    await untilLogged(rehearsal, 'the election is waiting for', [former]);
    await sleep(130_000); // The election's other waits for newer data end after 2 min.
    rehearsal.container(replica, 'agent').start();
    await untilServed(rehearsal, await rehearsal.healthy(), VALUES);
  });
});
