import type { MigrationSide } from '../../../src/contract/mover.js';
import { movedTo, newestWriter } from '../../../src/contract/writer.js';
import { cutOver, discard, editFile, promoteByHand, restore, sendToBridge } from './commands.js';
import type { Setting } from './pod.js';
import { statusOf } from './status.js';
import { Refused } from './surroundings.js';
import type { Topology } from './topology.js';
import type { World } from './world.js';

type Action = (world: World, topology: Topology, match: readonly string[]) => unknown;

/** The advice that the operator understands, and what the operator then does. Only the text of `status` is used.
 * An advised `--discard` must be safe even without its dump.
 */
const ADVICE: Readonly<Record<string, readonly [RegExp, Action]>> = {
  restore: [/'cdkrs restore' command again/, (world, topology) => restore(world, topology)],
  'promote --force': [/'cdkrs promote --force' on (this|the other) site/, promoteAsAdvised],
  follow: [/run 'cdkrs follow' on this site/, (world, site) => sendToBridge(world, site, 'follow')],
  'cutover --discard': [
    /'cdkrs cutover --discard (\w+)'/,
    (world, _, [, side]) => discard(world, side as MigrationSide, true),
  ],
  cutover: [
    /'cdkrs cutover( --back)?( --force)?'/,
    (world, _, [, back, force]) => cutOver(world, { to: back ? 'source' : 'target', force: force !== undefined }),
  ],
  'stop the writes to an external Redis': [/Stop all writes to (source|target)\b/, stopWritesAndChoose],
  'choose a site': [/disaster-recovery.md#rejoin-a-site/, chooseSite],
  'choose a side': [/migration.md#choose-which-side-to-keep/, chooseSide],
  'align the passwords': [
    /the same password/,
    (world, site) => Object.assign(site, { password: world.otherSite(site).password }),
  ],
  'add standbyOf': [/[Aa]dd 'standbyOf' again/, (world) => editFile(world, 'standbyOf')],
  'find the other site': [/check 'standbyOf'.*#remove-a-standby/, findOtherSite],
  'add the migration': [
    /Set '(\w+)' to that address|writes to (source|target)\b.*#make-the-topology-writable-again/,
    (world, _, [, key, external]) =>
      editFile(world, (key ?? (external === 'source' ? 'migrateFrom' : 'migrateTo')) as Setting),
  ],
  'remove migrateTo': [/Remove 'migrateTo'/, (world) => editFile(world, 'nothing')],
  'promote by hand': [/runbooks.md#redissentinelreceiving/, promoteByHand],
};

/** Reads `status` on each topology, and follows the first advice that it gives. Returns whether there was any. */
export async function followAdvice(world: World): Promise<boolean> {
  const { around, topologies } = world;
  const findings = (around.random.chance(0.5) ? topologies : topologies.toReversed()).flatMap((topology) =>
    statusOf(world, topology).map((finding) => ({ topology, ...finding })),
  );
  const urgentFirst = findings.toSorted((a, b) => Number(a.kind === 'warning') - Number(b.kind === 'warning'));
  for (const { topology, message, fix } of urgentFirst) {
    if (await follow(world, topology, `${message} ${fix}`)) return true;
  }
  return false;
}

async function follow(world: World, topology: Topology, text: string): Promise<boolean> {
  for (const [name, [pattern, action]] of Object.entries(ADVICE)) {
    const match = pattern.exec(text);
    if (!match) continue;
    world.around.log(`${topology.name} advises: ${text}`);
    world.around.count(`advice: ${name}`);
    try {
      await action(world, topology, match);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      world.around.log(`  refused: ${error.message}`);
      // "Choose which side to keep" continues with a promotion by hand if a forced cutover is refused.
      if (/Promote a topology by hand|The copy is not complete/.test(error.message) && topology.head !== undefined)
        promoteByHand(world, topology);
    }
    return true;
  }
  return false;
}

function promoteAsAdvised(world: World, topology: Topology, [, where]: readonly string[]): void {
  const site = where === 'this' ? topology : world.otherSite(topology);
  sendToBridge(world, site, 'force-promote');
}

/** Makes `east` a site again, unless it has moved its writes to an external Redis and `west` is only a standby. */
function findOtherSite(world: World): void {
  const { east, west, around } = world;
  if (west.master || !world.external || !movedTo(newestWriter(east.statuses))) {
    editFile(world, 'standbyOf');
    return;
  }
  around.log('  west is uninstalled');
  world.stopFeeder(west);
  for (const ordinal of west.pods.keys()) west.loseVolume(ordinal);
  west.setting = 'nothing';
}

function stopWritesAndChoose(world: World, site: Topology, [, name]: readonly string[]): void {
  (name === 'source' ? world.source : world.target).release();
  chooseSite(world, site);
}

function chooseSite(world: World, site: Topology): void {
  const command = world.around.random.pick(['follow', 'force-promote'] as const);
  if (command === 'force-promote') {
    // A user who keeps the site's data also moves the applications off an external Redis of an earlier migration.
    world.forced.add(world.source).add(world.target);
    for (const external of [world.source, world.target]) external.release();
  }
  sendToBridge(world, site, command);
}

function chooseSide(world: World): Promise<void> {
  const side = world.mover?.status.writer === 'source' ? 'target' : 'source';
  return world.around.random.chance(0.5) ? discard(world, side) : cutOver(world, { to: side, force: true });
}
