// What an operator can do: the commands of `cdkrs`, and the procedures in the documentation.
import { planSwitch } from '../../../src/cli/promote/run.js';
import type { CutoverRequest, MigrationSide } from '../../../src/contract/mover.js';
import type { SiteRequest } from '../../../src/contract/site.js';
import { newestWriter } from '../../../src/contract/writer.js';
import type { UnsignedOrder } from '../../../src/programs/replication/receiving-topology.js';
import { asMaster, keysOf } from './data.js';
import type { Mover } from './mover.js';
import type { Setting } from './pod.js';
import { Refused } from './surroundings.js';
import type { Topology } from './topology.js';
import type { World } from './world.js';

export function editFile(world: World, setting: Setting): void {
  world.around.log(`  the file gets ${setting}`);
  world.history.push(world.east.setting);
  world.apply(setting);
}

export function sendToBridge(world: World, site: Topology, command: SiteRequest['command']): void {
  const bridge = world.bridges.get(site);
  if (!bridge) throw new Refused('The bridge does not run.');
  world.around.log(`  ${command} on ${site.name}`);
  world.areSitesForced ||= command === 'force-promote';
  bridge.request = { command };
}

/** Runs one step of the planned switch of `cdkrs promote`. */
export function switchTo(world: World, site: Topology): void {
  const other = world.otherSite(site);
  const [target, source] = [world.bridges.get(site), world.bridges.get(other)];
  const step = target && source && planSwitch(target.status, source.status);
  if (step?.do !== 'switch' && step?.do !== 'reactivate') throw new Refused('The sites are not ready for a switch.');
  sendToBridge(world, step.do === 'switch' ? site : other, 'promote');
  sendToBridge(world, step.do === 'switch' ? other : site, 'demote');
}

export function cutOver(world: World, request: CutoverRequest, before = () => {}): Promise<void> {
  if (world.external && request.force) world.forced.add(world.external);
  return moverOf(world).cutOver(request, before);
}

export function discard(world: World, side: MigrationSide, skipDump = false): Promise<void> {
  return moverOf(world).discard(side, skipDump);
}

/**
 * Sends the orders of `cdkrs restore --replace`, or repeats them after an interruption.
 * @param before called before each order, to inject a fault
 */
export function restore(world: World, topology: Topology, before = () => {}): void {
  const { around, backups } = world;
  if (backups.length === 0) throw new Refused('There is no backup.');
  const backup = asMaster({ ...around.random.pick(backups), position: undefined }, around.newId());
  const [source, keys] = ['restore: backup', keysOf(backup)];
  const send = (order: UnsignedOrder) => {
    before();
    for (let round = 0; round < 3; round++) topology.step();
    return topology.orderHead(order);
  };
  const began = newestWriter(topology.statuses);
  const isReadOnly = !topology.master && began?.role !== 'active';
  const peer = world.bridges.get(topology)?.status.peer;
  if (isReadOnly && peer?.record.role === 'active' && peer.hasMaster)
    throw new Refused('The other site accepts writes.');
  topology.order(topology.master?.ordinal ?? topology.head ?? -1, { order: 'restore', source, keys });
  send({ order: 'replace', keys, file: 'dump.rdb' });
  send({ order: 'attach', host: 'job', port: 1, source, discard: true });
  topology.link = backup;
  try {
    topology.load(backup);
    send({ order: 'record', load: { source, state: 'complete' } });
    // The restore of a read-only topology is a forced promotion.
    if (isReadOnly) world.allowTwoWriters();
    const { writer } = send({ order: 'promote', offset: 0 });
    if (began && writer && writer.version > began.version + 1) around.violate('a restore has undone a fence');
    around.count(`a restore replaces the data of ${isReadOnly ? 'a read-only' : 'an active'} topology`);
  } finally {
    if (topology.link === backup) topology.link = undefined;
  }
}

/** Follows "Promote a topology by hand". The applications then use the topology, and no longer an external Redis. */
export function promoteByHand(world: World, topology: Topology): void {
  const head = topology.pods[topology.head ?? -1];
  if (!head) throw new Refused('There is no head.');
  if (topology === world.east && world.external) editFile(world, 'nothing');
  world.stopFeeder(topology);
  world.allowTwoWriters();
  head.promoteOrdered = true;
  world.forced.add(world.source).add(world.target);
  topology.touch();
}

function moverOf({ mover }: World): Mover {
  if (!mover) throw new Refused('The mover does not run.');
  return mover;
}
