// @module-tag long
import { describe, expect, it, onTestFinished } from 'vitest';
import { Profile } from '../../../src/index.js';
import type { Route } from '../../e2e/clients/counting.js';
import { hasJava, inRedisson } from '../../e2e/clients/programs/java.js';
import { canDropPackets, RehearsalNetwork } from '../../support/rehearsal-network.js';
import type { Application } from '../topology/support/application.js';
import { hasHaproxy } from '../topology/support/proxy.js';
import { BoundTopology, WITH_DOWNLOAD } from './failovers.js';

/** Makes a second client try every lock that the first client holds. */
async function competeFor(locks: Application) {
  locks.sendLine();
  const [twice, held] = await locks.printed(/^held twice: (\d+) of (\d+)$/m);
  return { twice: Number(twice), held: Number(held) };
}

/** Cuts the master off from the other pods, but not from a client that keeps acquiring locks. */
async function cutOffMaster(profile: Profile, route: Route) {
  const program = await inRedisson(route, 'RedissonLocks');
  const topology = await BoundTopology.of({ profile });
  const network = new RehearsalNetwork(topology.rehearsal);
  onTestFinished(() => network.close());
  const master = await topology.start();
  const locks = topology.run(program);
  await topology.expectWrites({ locks }, 'at the start');
  const heal = network.drop(...network.linksOf(master));
  await topology.rehearsal.masterOtherThan(master);
  heal();
  await topology.rehearsal.healthy();
  await topology.expectWrites({ locks }, 'after the partition');
  return competeFor(locks);
}

describe.skipIf(!hasJava || !hasHaproxy)("Redisson's RLock (Java 25 and Maven)", WITH_DOWNLOAD, () => {
  it('has one holder after a switchover and a crash in the durable profile', async () => {
    const program = await inRedisson('sidecar', 'RedissonLocks');
    const topology = await BoundTopology.of({ profile: Profile.DURABLE });
    await topology.start();
    const locks = topology.run(program);
    await topology.throughFailovers((stage) => topology.expectWrites({ locks }, stage));
    expect(await competeFor(locks)).toMatchObject({ twice: 0 });
  });

  describe.skipIf(!canDropPackets())('if the master is cut off (root)', () => {
    it.for([
      { holders: 'can have two holders', name: 'async', profile: Profile.ASYNC, route: 'sidecar' },
      { holders: 'has one holder', name: 'durable', profile: Profile.DURABLE, route: 'sidecar' },
      { holders: 'has one holder', name: 'async', profile: Profile.ASYNC, route: 'sentinels' },
      { holders: 'has one holder', name: 'durable', profile: Profile.DURABLE, route: 'sentinels' },
    ] as const)('$holders in $name, through the $route', async ({ holders, name, profile, route }) => {
      const { twice, held } = await cutOffMaster(profile, route);
      console.log(`${name}, ${route}: ${twice} of ${held} locks were held twice`);
      expect(twice > 0).toBe(holders === 'can have two holders');
    });
  });
});
