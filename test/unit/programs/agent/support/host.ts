import { Clock } from '../../../../../src/programs/agent/common/clock.js';
import { nextDue } from '../../../../../src/programs/agent/common/periodic.js';
import {
  type Decide,
  Driver,
  type DriverHost,
  type HostOrder,
  type MutableObservedState,
} from '../../../../../src/programs/agent/loop/drive/driver.js';
import type { EpochRecord } from '../../../../../src/programs/agent/protocol/state.js';
import type { AgentEvent } from '../../../../../src/programs/agent/state/events.js';
import type { ObservedState } from '../../../../../src/programs/agent/state/observed-state.js';
import { HEARTBEAT_MS } from '../../../../../src/programs/agent/state/reports.js';
import type { Query } from './connection.js';
import { WorldTransport } from './transport.js';
import type { World } from './world.js';

/**
 * The delay between a change and the decision on it, in milliseconds. Without it, a request sent just before a decision
 * would have the same timestamp and count as sent after it.
 */
const SOON_MS = 1;

interface Timer {
  readonly at: number;
  readonly run: () => void;
}

/** The test's side of the driver: it makes the decisions, and receives the commands and log events. */
export interface Player extends Pick<DriverHost, 'execute' | 'log'> {
  readonly decide: Decide;
}

/** The decision that is used while no player is attached. */
const decideNothing: Decide = (_, memory) => ({
  memory,
  orders: [],
  needs: {},
  log: [],
  why: new Map(),
  again: Infinity,
});

/** Runs the production driver against a scripted `World`, on simulated time. */
export class WorldHost implements DriverHost {
  readonly clock: Clock;
  readonly transport: WorldTransport;
  readonly driver: Driver<Query>;
  player?: Player;
  private readonly timers = new Map<'defer' | 'sleep', Timer>();

  constructor(private readonly world: World) {
    this.clock = new WorldClock(world);
    this.transport = new WorldTransport(world);
    this.driver = new Driver({
      host: this,
      plan: world.plan,
      transport: this.transport,
      observed: { ...this.files(), agentId: `agent-${world.plan.ordinal}` },
      savedMemory: {},
      decide: (observed, memory) => (this.player?.decide ?? decideNothing)(observed, memory),
    });
    this.deliverReports();
    this.driver.runOnce();
  }

  /** The time of the next timer or network event. */
  get dueAt(): number {
    return Math.min(this.transport.dueAt, ...[...this.timers.values()].map(({ at }) => at));
  }

  /** Delivers the replies and runs the timers that are due. */
  settle(): void {
    this.takeIn();
    for (const [name, { at, run }] of this.timers) {
      if (at > this.world.now) continue;
      this.timers.delete(name);
      run();
      this.takeIn();
    }
  }

  defer(run: () => void): void {
    this.timers.set('defer', { at: this.world.now + SOON_MS, run });
  }

  sleep(ms: number, run: () => void): void {
    this.timers.set('sleep', { at: this.world.now + ms, run });
  }

  observe(observed: MutableObservedState, now: number): number {
    Object.assign(observed, this.files());
    return nextDue(now, HEARTBEAT_MS);
  }

  execute(order: HostOrder): void {
    this.player?.execute(order);
  }

  log(event: AgentEvent): void {
    this.player?.log(event);
  }

  saveRecord(record: EpochRecord, done: (isSaved: boolean) => void): void {
    this.world.epochRecord = record;
    done(true);
  }

  publish(): void {}

  persist(): void {}

  decided(): void {}

  private takeIn(): void {
    this.transport.deliver();
    this.deliverReports();
    // In a pod, a file watcher wakes the driver.
    if (this.haveFilesChanged()) this.driver.changed();
  }

  private deliverReports(): void {
    const { driver, world } = this;
    const { agents } = driver.observed;
    for (const ordinal of agents.keys()) if (!world.reports.has(ordinal)) driver.agentDisconnected(ordinal);
    for (const report of world.reports.values()) {
      const seen = agents.get(report.ordinal);
      const isDue = seen?.report !== report || world.now - seen.receivedAt >= HEARTBEAT_MS;
      if (isDue && world.muteOf(report.address) !== 'silent') driver.reportReceived(report);
    }
  }

  private files() {
    const { server, sentinel, data, sentinelState, stopRequestedAt, promoteOrdered, cpu } = this.world;
    const requests = { stopRequestedAt, promoteOrdered, switchover: this.world.switchover };
    const { epochRecord } = this.world;
    return { server, sentinel, data, epochRecord, sentinelState, ...requests, sentinelCpu: cpu };
  }

  private haveFilesChanged(): boolean {
    const files: Partial<ObservedState> = this.files();
    for (const key in files)
      if (files[key as keyof ObservedState] !== this.driver.observed[key as keyof ObservedState]) return true;
    return false;
  }
}

/** A clock whose agent time is the world's time, and whose real time also includes the scripted stalls. */
class WorldClock extends Clock {
  constructor(private readonly world: World) {
    super(() => world.now + world.stalledMs);
  }

  override now(): number {
    return this.world.now;
  }
}
