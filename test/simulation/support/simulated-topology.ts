import type { Differences } from '../../../simulator/model/agent.js';
import type { Invariant } from '../../../simulator/model/environment.js';
import { FaultInjector } from '../../../simulator/model/fault-injector.js';
import type { PortName } from '../../../simulator/model/packet-filter.js';
import type { Sentinel } from '../../../simulator/model/sentinel.js';
import type { SimulatedServer } from '../../../simulator/model/server.js';
import { drawSetting, type Setting, type SettingOptions } from '../../../simulator/model/setting.js';
import { World } from '../../../simulator/model/world.js';
import { line } from '../../../simulator/random/run.js';

const STEP_MS = 50;
const HEALTHY_MS = 60_000;

/**
 * A simulated topology for scripted scenarios: a test injects faults, advances the simulated time and checks the
 * result. The invariants are checked throughout, and `lines` holds the event log for failure messages.
 */
export class SimulatedTopology {
  readonly world: World;
  readonly lines: string[] = [];
  private readonly faults: FaultInjector;

  constructor(seed: number, choice: SettingOptions, setting: Partial<Setting> = {}, differences: Differences = {}) {
    const drawn: Setting = { ...drawSetting(seed, { servers: 3, ...choice }), queryMs: 0, ...setting };
    this.world = new World(drawn, differences, (at, note) => this.lines.push(line(at, note)));
    this.faults = new FaultInjector(this.world, false);
    this.world.begin();
    this.world.isQuiet = false;
  }

  /** Creates a topology and runs it until it is healthy. */
  static healthy(...args: ConstructorParameters<typeof SimulatedTopology>): SimulatedTopology {
    const topology = new SimulatedTopology(...args);
    topology.becomesHealthy();
    return topology;
  }

  get now(): number {
    return this.world.events.now;
  }

  run(ms: number): void {
    this.world.events.runUntil(this.now + ms);
  }

  /** Runs until `condition` holds, and returns the elapsed simulated milliseconds. Throws after `withinMs`. */
  until(what: string, condition: () => boolean, withinMs = HEALTHY_MS): number {
    const began = this.now;
    while (!condition()) {
      if (this.now - began >= withinMs) throw new Error(`not within ${withinMs} ms: ${what}\n${this.lines.join('\n')}`);
      this.run(STEP_MS);
    }
    return this.now - began;
  }

  /**
   * Runs until there is one master that all replicas and Sentinels follow, ignoring the pods in `except`. Returns the
   * elapsed milliseconds.
   */
  becomesHealthy(withinMs = HEALTHY_MS, except: readonly number[] = []): number {
    return this.until('healthy', () => this.isHealthy(except), withinMs);
  }

  private isHealthy(except: readonly number[]): boolean {
    const { master } = this;
    if (!master) return false;
    return this.world.pods.every((pod) => {
      if (except.includes(pod.host)) return true;
      const { server, sentinel, state } = pod;
      if (state !== 'running' || !pod.agent) return false;
      if (server && server !== master) {
        const { link, priority } = server;
        if (link.master !== master || link.state !== 'up' || priority === 0) return false;
      }
      return !sentinel || (sentinel.alive && isStable(sentinel, master));
    });
  }

  /** The running master. Undefined if there is none, or more than one. */
  get master(): SimulatedServer | undefined {
    const masters = this.world.servers.filter((server) => server.alive && server.role === 'master' && !server.loading);
    return masters.length === 1 ? masters[0] : undefined;
  }

  get failovers(): number {
    return this.world.checks.failovers;
  }

  pod(ordinal: number) {
    const pod = this.world.pods[ordinal];
    if (!pod) throw new Error(`there is no pod ${ordinal}`);
    return pod;
  }

  server(ordinal: number): SimulatedServer {
    const server = this.world.servers[ordinal];
    if (!server) throw new Error(`there is no server ${ordinal}`);
    return server;
  }

  /** The invariants that have been violated so far. */
  get violations(): Invariant[] {
    return this.world.violations.map(({ invariant }) => invariant);
  }

  /** The numbers of acknowledged and of confirmed writes that the current master lacks. */
  get lost(): { acknowledged: number; confirmed: number } {
    const { master } = this;
    if (!master) throw new Error(`there is no master\n${this.lines.join('\n')}`);
    const { acknowledged, confirmed } = this.world.ledger.missing(master.dataset);
    return { acknowledged: acknowledged.length, confirmed: confirmed.length };
  }

  /** Counts the agents' log lines that contain `words`. */
  logged(words: string, agent = 'agent'): number {
    return this.lines.filter((text) => text.includes(` ${agent}`) && text.includes(words)).length;
  }

  /** Runs until a write is acknowledged, and returns the elapsed milliseconds. */
  writesResume(withinMs = HEALTHY_MS): number {
    const before = this.world.ledger.lastAcknowledgedAt;
    const began = this.now;
    this.until('a write', () => this.world.ledger.lastAcknowledgedAt > Math.max(before, began), withinMs);
    return this.world.ledger.lastAcknowledgedAt - began;
  }

  // Fault injection

  /** Logs an injected fault, and reports it to the invariant checks. */
  private strikes(ordinal: number, what: string): void {
    this.world.checks.disturbed(ordinal);
    this.lines.push(line(this.now, ['TEST', what]));
  }

  kill(server: number): void {
    this.strikes(server, `kills redis-${server}`);
    this.pod(server).killServer();
  }

  hang(server: number, ms: number): void {
    this.strikes(server, `stops redis-${server} for ${ms} ms`);
    this.world.events.after(ms, this.server(server).stop());
  }

  starveAgent(ordinal: number, ms: number): void {
    const { agent } = this.pod(ordinal);
    if (agent) this.world.events.after(ms, agent.stop());
  }

  /** Deletes a pod gracefully, and recreates it after `awayMs`. */
  delete(ordinal: number, awayMs = 1000, volume: 'kept' | 'lost' = 'kept'): void {
    this.strikes(ordinal, `deletes pod ${ordinal}`);
    this.faults.delete(ordinal, { awayMs, volumeLost: volume === 'lost' });
  }

  /** Kills a pod without a grace period while its node stays up, and recreates it after `awayMs` (by default never). */
  killPod(ordinal: number, awayMs = Number.POSITIVE_INFINITY): void {
    this.strikes(ordinal, `kills pod ${ordinal}`);
    this.faults.crash(ordinal, { awayMs });
  }

  /** Cuts the power and the network of a pod's node, and restores them after `awayMs` (by default never). */
  crash(ordinal: number, awayMs = Number.POSITIVE_INFINITY): void {
    this.strikes(ordinal, `crashes the node of pod ${ordinal}`);
    const heal = this.faults.isolate([ordinal]);
    this.faults.cutPower(ordinal);
    this.faults.after(awayMs, () => {
      heal();
      // A pod that was being deleted has already been recreated.
      if (this.pod(ordinal).state === 'gone') this.pod(ordinal).create();
    });
  }

  isolate(ordinal: number, ms: number): void {
    this.strikes(ordinal, `isolates pod ${ordinal} for ${ms} ms`);
    this.faults.after(ms, this.faults.isolate([ordinal]));
  }

  /** Partitions a pod from the other pods. Clients can still reach it. */
  cutFromOthers(ordinal: number, ms: number): void {
    this.strikes(ordinal, `cuts pod ${ordinal} off from the others for ${ms} ms`);
    this.faults.after(ms, this.faults.cut(this.faults.linksOf(ordinal)));
  }

  /** Makes a pod's volume return EIO. Returns a function that repairs the volume and replaces the pod. */
  failDisk(ordinal: number): () => void {
    this.strikes(ordinal, `fails the disk of pod ${ordinal}`);
    return this.faults.failDisk(ordinal);
  }

  stallDisk(ordinal: number, ms: number): void {
    this.strikes(ordinal, `stalls the disk of pod ${ordinal} for ${ms} ms`);
    this.faults.stallDisk(ordinal, ms);
  }

  /** Adds `ms` to each fsync of one pod. Zero restores the normal speed. */
  slowDisk(ordinal: number, ms: number): void {
    this.strikes(ordinal, `delays each fsync of pod ${ordinal} by ${ms} ms`);
    this.faults.slowDisk(ordinal, ms);
  }

  /** Fills a pod's volume. `nearlyFull` leaves room for appends only. Returns a function that frees the space. */
  fillDisk(ordinal: number, level: 'full' | 'nearlyFull' = 'full'): () => void {
    this.strikes(ordinal, `fills the disk of pod ${ordinal}`);
    const { disk } = this.pod(ordinal);
    disk[level] = true;
    return () => {
      disk[level] = false;
    };
  }

  /** Drops all traffic from other hosts to a pod's port. Returns a function that ends the fault. */
  blockPort(ordinal: number, port: PortName): () => void {
    this.strikes(ordinal, `blocks the ${port} port of pod ${ordinal}`);
    return this.faults.blockPort(ordinal, port);
  }

  /** Drops full-sized packets between a pod and the other pods. Returns a function that ends the fault. */
  dropLargePackets(ordinal: number): () => void {
    this.strikes(ordinal, `drops the large packets of pod ${ordinal}`);
    return this.faults.dropLargePackets(this.faults.linksOf(ordinal));
  }

  /** Throttles each connection between a pod and the other pods. Returns a function that ends the fault. */
  limitBandwidth(ordinal: number, bytesPerSecond: number): () => void {
    this.strikes(ordinal, `limits the connections of pod ${ordinal} to ${bytesPerSecond} bytes per second`);
    return this.faults.limitBandwidth(this.faults.linksOf(ordinal), bytesPerSecond);
  }

  stepClock(ordinal: number, ms: number): void {
    this.strikes(ordinal, `steps the wall clock of pod ${ordinal} by ${ms} ms`);
    this.faults.stepClock(ordinal, ms);
  }

  slowDisks(ms: number): void {
    for (const disk of this.world.disks) disk.slowness = ms;
  }
}

/** Whether a Sentinel has connected to `server` as its master, runs no failover, and has the normal down-after. */
function isStable({ master, failoverInProgress, downAfter, world }: Sentinel, server: SimulatedServer): boolean {
  return master.target === server && master.runId !== 0 && !failoverInProgress && downAfter === world.engine.downAfter;
}
