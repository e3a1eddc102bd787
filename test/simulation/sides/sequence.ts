import { MIGRATION_SIDES } from '../../../src/contract/mover.js';
import { cutOver, discard, editFile, restore, sendToBridge, switchTo } from './commands.js';
import { followAdvice } from './operator.js';
import type { Setting } from './pod.js';
import { isHealthy, statusOf } from './status.js';
import { Refused, Surroundings } from './surroundings.js';
import type { Topology } from './topology.js';
import { World } from './world.js';

const EVENTS_PER_SEQUENCE = 16;
const MAX_ADVICE = 20;

/** The changes to the file that the documentation describes. */
const NEXT_SETTINGS: Readonly<Record<Setting, readonly Setting[]>> = {
  nothing: ['migrateTo', 'standbyOf'],
  migrateFrom: ['nothing', 'standbyOf', 'migrateTo'],
  migrateTo: ['nothing'],
  standbyOf: ['standbyOf'],
  'standbyOf: none': ['standbyOf'],
};

type Event = (world: World, topology: Topology) => unknown;
type Events = readonly (readonly [weight: number, name: string, run: Event])[];

const FAULTS: Events = [
  [2, 'a pod stops', ({ around }, topology) => topology.stop(around.random.below(topology.pods.length))],
  [2, 'the mover or the bridge stops', (world, topology) => world.stopFeeder(topology)],
  [2, 'all pods stop', stopAll],
  [2, 'the network fails', ({ around }) => Object.assign(around, { isPartitioned: true })],
];

const COMMON: Events = [
  ...FAULTS,
  [7, 'everything is repaired', repair],
  [2, 'the pods start', (world, topology) => start(world, topology)],
  [1, 'a volume is lost', loseVolume],
  [2, 'all volumes are lost', loseAllVolumes],
  [2, 'the password is rotated', ({ around }, topology) => Object.assign(topology, { password: around.newId() })],
  [2, 'the file is edited', (world) => editFile(world, world.around.random.pick(NEXT_SETTINGS[world.east.setting]))],
  [2, 'the file is reverted', revert],
  [1, 'a restore', (world, topology) => restore(world, topology)],
  [1, 'a restore with a fault', (world, topology) => restore(world, topology, () => maybeFail(world, topology))],
  [4, 'the operator reads the status', (world) => world.settle().then(() => followAdvice(world))],
];

const OF_SITES: Events = [
  ...COMMON,
  [5, 'a planned switch', switchTo],
  [4, 'a forced promotion', forcePromotion],
  [2, 'follow', (world, site) => sendToBridge(world, site, 'follow')],
  [2, 'only the promotion of a switch arrives', (world, site) => sendToBridge(world, site, 'promote')],
  [2, 'only the demotion of a switch arrives', (world, site) => sendToBridge(world, site, 'demote')],
  [2, 'the other site is promoted during a restore', promoteDuringRestore],
  [1, 'two users start opposite switches', promoteBoth],
];

const OF_MIGRATIONS: Events = [
  ...COMMON,
  [6, 'a cutover', (world) => cutOver(world, { to: copyOf(world) })],
  [4, 'a cutover with a fault', (world) => cutOver(world, { to: copyOf(world) }, () => maybeFail(world, world.east))],
  [2, 'a forced cutover', (world) => cutOver(world, { to: copyOf(world), force: true })],
  [1, 'discard', (world) => discard(world, world.around.random.pick(MIGRATION_SIDES))],
  [1, 'the external Redis stops', ({ external }) => Object.assign(external ?? {}, { isUp: false })],
  [1, 'the external Redis restarts', ({ external }) => external?.restart('kept')],
  [1, 'the external Redis restarts empty', ({ external }) => external?.restart('lost')],
];

/** Runs random commands and faults, repairs the faults, and then follows the advice of `status` until there is none. */
export async function runSequence(seed: number): Promise<Surroundings> {
  const around = new Surroundings(seed);
  const { random, violations } = around;
  const world = new World(around, random.pick(['migrateFrom', 'migrateFrom', 'nothing', 'standbyOf']));
  await world.settle();
  world.write();
  if (world.east.setting === 'standbyOf' && random.chance(0.5)) promoteBoth(world);
  if (world.east.setting === 'nothing') editFile(world, random.pick(NEXT_SETTINGS.nothing));
  await world.settle();
  for (let count = 0; count < EVENTS_PER_SEQUENCE && violations.length === 0; count++) {
    await inject(world, world.external ? OF_MIGRATIONS : world.topologies.length > 1 ? OF_SITES : COMMON);
    await (random.chance(0.5) ? world.stir() : world.settle());
    if (random.chance(0.7)) world.write();
    if (random.chance(0.7)) for (const feeder of [...world.bridges.values(), world.mover]) feeder?.forward();
  }
  if (violations.length === 0) await recover(world);
  return around;
}

async function inject(world: World, events: Events): Promise<void> {
  const { around } = world;
  const [name, run] = around.random.pick(events.flatMap(([weight, ...event]) => Array(weight).fill(event)));
  const topology = around.random.pick(world.topologies);
  around.log(`${topology.name}: ${name}`);
  try {
    await run(world, topology);
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    around.log(`  refused: ${error.message}`);
  }
}

async function recover(world: World): Promise<void> {
  const { around } = world;
  around.log('everything is repaired for good');
  for (let count = 0; count <= MAX_ADVICE && around.violations.length === 0; count++) {
    repair(world);
    await world.settle();
    if (!(await followAdvice(world))) break;
  }
  if (around.violations.length > 0) return;
  world.write();
  await world.settle();
  const findings = world.topologies.flatMap((topology) => statusOf(world, topology));
  const [writer, ...others] = world.writers;
  const sides = [...world.topologies, world.external ?? world.east];
  const isReplicated = sides.every(({ data }) => data.writes.at(-1) === writer?.data.writes.at(-1));
  const isIndependent = world.mover?.status.phase === 'independent';
  if (writer && others.length === 0 && isHealthy(findings) && (isReplicated || isIndependent)) return;
  around.log(`writers: ${world.writers.map(({ name }) => name)}; findings: ${JSON.stringify(findings)}`);
  around.violate('the advice does not end in a working topology');
}

function forcePromotion(world: World, site: Topology): void {
  sendToBridge(world, site, 'force-promote');
  world.allowTwoWriters();
}

function promoteDuringRestore(world: World, site: Topology): void {
  const other = world.otherSite(site);
  restore(world, site, () => {
    if (!world.around.random.chance(0.4)) return;
    forcePromotion(world, other);
    for (const topology of [other, other, site]) {
      const bridge = world.bridges.get(topology);
      bridge?.poll();
      bridge?.step();
      topology.step();
    }
  });
}

/** Both bridges decide before either of them polls again. */
function promoteBoth(world: World): void {
  for (const site of world.topologies) sendToBridge(world, site, 'promote');
  for (const bridge of world.bridges.values()) bridge.step();
}

function copyOf({ mover }: World) {
  return mover?.status.writer === 'target' ? 'source' : 'target';
}

function maybeFail(world: World, topology: Topology): void {
  const { random } = world.around;
  if (!random.chance(0.2)) return;
  const [, name, run] = random.pick(FAULTS);
  world.around.log(`  ${name}`);
  run(world, topology);
}

function start(world: World, topology: Topology): void {
  topology.startAll();
  world.startFeeder(topology);
}

function repair(world: World): void {
  world.around.isPartitioned = false;
  for (const topology of world.topologies) start(world, topology);
  for (const external of [world.source, world.target]) external.isUp = true;
}

function stopAll(world: World, topology: Topology): void {
  topology.stopAll();
  world.stopFeeder(topology);
  // Pods take longer to start than the other bridge takes to notice that they are gone.
  world.bridges.get(world.otherSite(topology))?.poll();
}

/** Replaces one volume, if that is the only fault. */
async function loseVolume(world: World, topology: Topology): Promise<void> {
  await world.settle();
  if (!topology.pods.every((pod) => pod?.isRunning)) return;
  const ordinal = world.around.random.below(topology.pods.length);
  topology.loseVolume(ordinal);
  topology.start(ordinal);
  await world.settle();
}

function loseAllVolumes(world: World, topology: Topology): void {
  stopAll(world, topology);
  for (const ordinal of topology.pods.keys()) topology.loseVolume(ordinal);
  // Neither the file nor the volumes then name the other side, so this is a new topology.
  if (topology.setting === 'nothing') world.areSitesForced = true;
  for (const external of [world.source, world.target]) {
    if (topology !== world.east) continue;
    external.hasTakenOver = false;
    if (external !== world.external) external.release();
  }
  start(world, topology);
}

function revert(world: World): void {
  const setting = world.history.pop();
  if (setting === undefined) return;
  world.around.log(`  the file gets ${setting}`);
  world.apply(setting);
}
