import { Bridge } from './bridge.js';
import { changed, type Data } from './data.js';
import { External } from './external.js';
import { Mover } from './mover.js';
import type { Setting } from './pod.js';
import { isHealthy, statusOf } from './status.js';
import type { Surroundings } from './surroundings.js';
import { Topology } from './topology.js';

const MAX_ROUNDS = 100;
/** Longer than every timeout of the agents and the bridges. */
const LONG_MS = 31_000;

/**
 * The topology `east`, and every side that its file can name: the site `west`, and the source and the target of a
 * migration. Applications write to each side that lets them.
 */
export class World {
  readonly east: Topology;
  readonly west: Topology;
  readonly source: External;
  readonly target: External;
  readonly bridges = new Map<Topology, Bridge>();
  mover?: Mover;
  /** The settings that the file of `east` has had before the current one. */
  readonly history: Setting[] = [];
  /** Whether a user has forced a site to accept writes, and the bridges have not had a chance to react. */
  areSitesForced = false;
  /** The external servers that a forced cutover or promotion may have left writable. */
  readonly forced = new Set<External>();
  readonly backups: Data[] = [];
  private writes = 0;
  private wasEverForced = false;

  constructor(
    readonly around: Surroundings,
    setting: Setting,
  ) {
    const size = around.random.pick([3, 3, 3, 5]);
    this.east = new Topology(around, 'east', size, setting);
    this.west = new Topology(around, 'west', 3, 'nothing');
    this.source = new External(around, 'source', setting === 'migrateFrom');
    this.target = new External(around, 'target', false);
    around.log(`east is installed with ${setting} and ${size} servers`);
    this.east.startAll();
    this.apply(setting);
  }

  get topologies(): Topology[] {
    return this.west.setting === 'standbyOf' ? [this.east, this.west] : [this.east];
  }

  /** The external Redis that the file names. */
  get external(): External | undefined {
    const { setting } = this.east;
    return setting === 'migrateFrom' ? this.source : setting === 'migrateTo' ? this.target : undefined;
  }

  /** The sides that accept the writes of applications. */
  get writers(): (Topology | External)[] {
    const externals = [this.source, this.target].filter(({ hasClients }) => hasClients);
    return [this.east, this.west, ...externals].filter(({ acceptsWrites }) => acceptsWrites);
  }

  otherSite(site: Topology): Topology {
    return site === this.east ? this.west : this.east;
  }

  /** Records that a user forces a topology to accept writes, and moves the applications off the external servers. */
  allowTwoWriters(): void {
    this.areSitesForced = true;
    this.wasEverForced = true;
    for (const external of [this.source, this.target]) external.release();
  }

  /** Applies the file of `east`, and prunes its mover or bridge. The servers then restart one at a time. */
  apply(setting: Setting): void {
    const { east, west } = this;
    // If neither the file nor the volumes name the other site, `east` is a new topology.
    this.areSitesForced ||= east.setting === 'standbyOf' && setting !== 'standbyOf' && !east.writer;
    east.setting = setting;
    for (const external of [this.source, this.target]) {
      // A migration that is removed before its cutover, or after a forced one, leaves two unrelated databases.
      const isForcedBack = this.forced.has(external) && east.writer?.role === 'active';
      if (external !== this.external && (!external.hasTakenOver || isForcedBack)) external.release();
    }
    this.stopFeeder(east);
    this.startFeeder(east);
    if (setting !== 'standbyOf' || west.setting === setting) return;
    west.setting = setting;
    west.password = east.password;
    west.startAll();
    this.startFeeder(west);
  }

  startFeeder(topology: Topology): void {
    const { around, bridges, external } = this;
    if (topology.setting === 'standbyOf' && !bridges.has(topology)) {
      const other = () => (around.isPartitioned ? undefined : bridges.get(this.otherSite(topology)));
      bridges.set(topology, new Bridge(topology, other));
    } else if (topology === this.east && external)
      this.mover ??= new Mover(topology, external, external === this.source ? 'from' : 'to');
  }

  stopFeeder(topology: Topology): void {
    this.bridges.delete(topology);
    topology.link = undefined;
    if (topology !== this.east || !this.mover) return;
    this.mover.isKilled = true;
    this.mover = undefined;
  }

  /** Sends one write to each side that accepts it. */
  write(): void {
    this.around.now += 10_000;
    for (const side of this.writers) side.data = changed(side.data, { writes: [...side.data.writes, ++this.writes] });
    for (const bridge of this.bridges.values()) bridge.beat();
    for (const { master, data } of this.topologies) if (master) this.backups.push(data);
  }

  /** Lets a few programs take one step each, in random order. */
  async stir(): Promise<void> {
    const { random } = this.around;
    for (let steps = random.below(12); steps > 0; steps--) {
      const topology = random.pick(this.topologies);
      const bridge = this.bridges.get(topology);
      const part = random.pick(['agent', 'agent', 'election', 'poll', 'feeder', 'feeder', 'link'] as const);
      if (part === 'agent') random.pick(topology.pods)?.decide();
      else if (part === 'election') topology.elect();
      else if (part === 'poll') bridge?.poll();
      else if (part === 'link') (bridge ?? this.mover)?.forward();
      else await (bridge ?? this.mover)?.step();
      this.checkWriters();
    }
  }

  /** Lets all programs work until nothing changes any more, and checks the resulting state. */
  async settle(): Promise<void> {
    await this.runUntilQuiet();
    for (const bridge of this.bridges.values()) bridge.request = undefined;
    this.around.now += LONG_MS;
    await this.runUntilQuiet();
    this.checkContact();
    const healthy = this.topologies.find(
      (topology) => this.writers.length === 0 && isHealthy(statusOf(this, topology)),
    );
    if (healthy) this.around.violate(`status is healthy while no side accepts writes, on ${healthy.name}`);
  }

  private async runUntilQuiet(): Promise<void> {
    const { story, violations } = this.around;
    for (let [round, quiet] = [0, 0]; quiet < 2 && violations.length === 0; round++) {
      if (round === MAX_ROUNDS) return this.around.violate('the programs never stop changing the state');
      const before = story.length;
      for (const topology of this.topologies) {
        const bridge = this.bridges.get(topology);
        topology.step();
        bridge?.poll();
        bridge?.step();
        if (bridge?.request) bridge.step();
        bridge?.forward();
        this.checkWriters();
      }
      if (this.mover) await this.mover.step();
      if (story.length === before) this.updatePod();
      quiet = story.length === before ? quiet + 1 : 0;
    }
  }

  /** Continues the rolling update of `east`, which waits for each updated server. */
  private updatePod(): void {
    const { east } = this;
    const isBlocked = !east.pods.every((pod) => pod?.isRunning);
    const outdated = east.pods.findLastIndex(
      (pod) => pod && pod.setting !== east.setting && !(isBlocked && pod.isRunning),
    );
    if (outdated < 0) return;
    this.around.log(`    east-${outdated} is updated`);
    east.stop(outdated);
    east.start(outdated);
    if (outdated === 0) east.isFenced = false;
  }

  /** Checks that two sides accept writes at the same time only if a user has forced that. */
  private checkWriters(): void {
    const { east, west, source, target } = this;
    if (east.acceptsWrites && west.acceptsWrites && !this.areSitesForced)
      this.around.violate('both sites accept writes, although neither was forced');
    for (const external of [source, target]) {
      const hasRival = east.acceptsWrites || (west.acceptsWrites && external.hasTakenOver && !this.wasEverForced);
      if (hasRival && external.hasClients && external.acceptsWrites && !this.forced.has(external))
        this.around.violate(`a topology and the ${external.name} accept writes, although neither was forced`);
    }
  }

  /** Checks that a forced promotion leaves only one writer, once the two sides can reach each other. */
  private checkContact(): void {
    const { around, east, west, external } = this;
    if (around.isPartitioned) return;
    if (this.bridges.size === 2 && [east, west].every(({ pods }) => pods.every(Boolean))) {
      if (east.acceptsWrites && west.acceptsWrites) around.violate('both sites reach each other, and accept writes');
      this.areSitesForced = false;
    }
    if (!this.mover || !external || !east.pods.every(Boolean)) return;
    if (!this.writers.includes(external) || !east.acceptsWrites) {
      if (!external.hasClients) this.forced.delete(external);
    } else if (external.wasCopied)
      around.violate(`the mover reaches the ${external.name}, and both sides accept writes`);
  }
}
