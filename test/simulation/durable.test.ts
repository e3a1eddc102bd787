import { expect, it } from 'vitest';
import type { Differences } from '../../simulator/model/agent.js';
import { drawSetting } from '../../simulator/model/setting.js';
import { World } from '../../simulator/model/world.js';

/** Cuts the master and one replica off from the other three servers, and returns the number of lost acknowledged writes. */
function lostInPartition(differences: Differences): number {
  const setting = { ...drawSetting(1, { profile: 'durable', servers: 5, severity: 'many' }), writeEveryMs: 50 };
  const world = new World({ ...setting, copyMs: 50, loadMs: 50 }, differences);
  world.begin();
  world.events.runUntil(10_000);
  const old = world.newestMaster();
  const [neighbor, ...majority] = world.servers.filter((server) => server !== old);
  if (!old || !neighbor) throw new Error('the topology did not start');
  for (const inside of [old, neighbor]) {
    for (const outside of majority) {
      world.network.cut(inside.host, outside.host);
      world.network.cut(outside.host, inside.host);
    }
  }
  world.events.runUntil(25_000);
  const master = world.newestMaster();
  if (!master || !majority.includes(master)) throw new Error('the majority did not elect a master');
  return world.ledger.missing(master.dataset).acknowledged.length;
}

it('with five servers, one confirming replica loses writes in a partition, and two lose none', () => {
  expect(lostInPartition({ relayConfirmations: 1 })).toBeGreaterThan(0);
  expect(lostInPartition({})).toBe(0);
});
