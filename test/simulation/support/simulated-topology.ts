import type { Invariant } from '../../../src/simulator/model/checks.js';
import { bothWays, FaultInjector } from '../../../src/simulator/model/fault-injector.js';
import type { Sentinel } from '../../../src/simulator/model/sentinel.js';
import type { Server } from '../../../src/simulator/model/server.js';
import { type Choice, drawSetting, type Setting } from '../../../src/simulator/model/setting.js';
import { type Differences, World } from '../../../src/simulator/model/world.js';
import { line } from '../../../src/simulator/random/timeline.js';

const STEP_MS = 50;
const HEALTHY_MS = 60_000;

/**
 * A topology in virtual time, in which a test does one thing after the other. It begins healthy, with a master and its
 * replicas in step. `lines` is the timeline; it belongs into the message of an expectation that fails.
 */
export class SimulatedTopology {
  readonly world: World;
  readonly lines: string[] = [];
  private readonly faults: FaultInjector;

  constructor(seed: number, choice: Choice, setting: Partial<Setting> = {}, differences: Differences = {}) {
    const drawn: Setting = { ...drawSetting(seed, { servers: 3, ...choice }), questionMs: 0, ...setting };
    this.world = new World(drawn, differences, (at, note) => this.lines.push(line(at, note)));
    this.faults = new FaultInjector(this.world, false);
    this.world.begin();
    this.world.isQuiet = false;
  }

  /** Begins, and waits until all is healthy. */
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

  /** Runs until it is so; tells how long that took, ms. */
  until(what: string, condition: () => boolean, withinMs = HEALTHY_MS): number {
    const began = this.now;
    while (!condition()) {
      if (this.now - began >= withinMs) throw new Error(`not within ${withinMs} ms: ${what}\n${this.lines.join('\n')}`);
      this.run(STEP_MS);
    }
    return this.now - began;
  }

  /** One master, all others in step with it, all Sentinels of one mind. */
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
      return !sentinel || (sentinel.alive && isCalm(sentinel, master));
    });
  }

  /** The only master there is; undefined where there is none, or more than one. */
  get master(): Server | undefined {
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

  server(ordinal: number): Server {
    const server = this.world.servers[ordinal];
    if (!server) throw new Error(`there is no server ${ordinal}`);
    return server;
  }

  /** What never must happen and did. */
  get violations(): Invariant[] {
    return this.world.checks.violations.map(({ invariant }) => invariant);
  }

  /** Writes that were acknowledged, and those that WAIT confirmed, which the master has not. */
  get lost(): { acknowledged: number; confirmed: number } {
    const { master } = this;
    if (!master) throw new Error(`there is no master\n${this.lines.join('\n')}`);
    const { acknowledged, confirmed } = this.world.ledger.missing(master.place);
    return { acknowledged: acknowledged.length, confirmed: confirmed.length };
  }

  /** How often an agent, or all of them, said that. */
  said(words: string, agent = 'agent'): number {
    return this.lines.filter((text) => text.includes(` ${agent}`) && text.includes(words)).length;
  }

  /** Until a client's next write is acknowledged, ms. */
  writesAgain(withinMs = HEALTHY_MS): number {
    const before = this.world.ledger.lastAcknowledgedAt;
    const began = this.now;
    this.until('a write', () => this.world.ledger.lastAcknowledgedAt > Math.max(before, began), withinMs);
    return this.world.ledger.lastAcknowledgedAt - began;
  }

  // What is done to it.

  /** That somebody takes over from it is needed, from now on. */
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

  /** kubectl delete pod; the next one comes after `awayMs`, unless it never does. */
  delete(ordinal: number, awayMs = 1000, volume: 'kept' | 'lost' = 'kept'): void {
    this.strikes(ordinal, `deletes pod ${ordinal}`);
    this.faults.delete(ordinal, { awayMs, volumeLost: volume === 'lost' });
  }

  /** All of it is killed, its node stays; the next one comes after `awayMs`, unless it never does. */
  killPod(ordinal: number, awayMs = Number.POSITIVE_INFINITY): void {
    this.strikes(ordinal, `kills pod ${ordinal}`);
    this.faults.crash(ordinal, { awayMs });
  }

  /** Its node loses its power, and comes back after `awayMs`, unless it never does. */
  crash(ordinal: number, awayMs = Number.POSITIVE_INFINITY): void {
    this.strikes(ordinal, `crashes the node of pod ${ordinal}`);
    const heal = this.faults.isolate([ordinal]);
    this.faults.cutPower(ordinal);
    this.faults.after(awayMs, () => {
      heal();
      this.pod(ordinal).create();
    });
  }

  isolate(ordinal: number, ms: number): void {
    this.strikes(ordinal, `isolates pod ${ordinal} for ${ms} ms`);
    this.faults.after(ms, this.faults.isolate([ordinal]));
  }

  /** Only from the other pods: clients reach both sides. */
  cutFromOthers(ordinal: number, ms: number): void {
    this.strikes(ordinal, `cuts pod ${ordinal} off from the others for ${ms} ms`);
    const others = this.world.pods.filter(({ host }) => host !== ordinal);
    this.faults.after(ms, this.faults.cut(others.flatMap(({ host }) => bothWays(ordinal, host))));
  }

  slowDisks(ms: number): void {
    for (const disk of this.world.disks) disk.slowness = ms;
  }
}

/** It has met the master, names it, and waits for down-after and no longer. */
function isCalm({ master, failoverInProgress, downAfter, world }: Sentinel, server: Server): boolean {
  return master.target === server && master.runId !== 0 && !failoverInProgress && downAfter === world.engine.downAfter;
}
