import { Clock } from '../../../../../src/programs/agent/clock.js';
import type { Known } from '../../../../../src/programs/agent/decide/known.js';
import {
  type Decide,
  Driver,
  type Host,
  type HostOrder,
  type MutableKnown,
} from '../../../../../src/programs/agent/drive/driver.js';
import { LOOK_AT_FILES_MS } from '../../../../../src/programs/agent/drive/rhythm.js';
import type { AgentEvent } from '../../../../../src/programs/agent/events.js';
import type { Question } from './line.js';
import { WorldWire } from './wire.js';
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
export interface Player extends Pick<Host, 'carryOut' | 'say'> {
  readonly decide: Decide;
}

/** The decision that is used while no player is attached. */
const decideNothing: Decide = (_, memory) => ({ memory, orders: [], needs: {}, say: [], why: {}, again: Infinity });

/** Runs the production driver against a scripted `World`, on simulated time. */
export class WorldHost implements Host {
  readonly clock: Clock;
  readonly wire: WorldWire;
  readonly driver: Driver<Question>;
  player?: Player;
  private readonly timers = new Map<'soon' | 'sleep', Timer>();

  constructor(private readonly world: World) {
    this.clock = new WorldClock(world);
    this.wire = new WorldWire(world);
    this.driver = new Driver({
      host: this,
      plan: world.plan,
      wire: this.wire,
      known: this.files(),
      recalled: {},
      decide: (known, memory) => (this.player?.decide ?? decideNothing)(known, memory),
    });
    this.driver.pass();
  }

  /** The time of the next timer or network event. */
  get dueAt(): number {
    return Math.min(this.wire.dueAt, ...[...this.timers.values()].map(({ at }) => at));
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

  soon(run: () => void): void {
    this.timers.set('soon', { at: this.world.now + SOON_MS, run });
  }

  sleep(ms: number, run: () => void): void {
    this.timers.set('sleep', { at: this.world.now + ms, run });
  }

  look(known: MutableKnown, now: number): number {
    Object.assign(known, this.files());
    return now + LOOK_AT_FILES_MS;
  }

  carryOut(order: HostOrder): void {
    this.player?.carryOut(order);
  }

  say(event: AgentEvent): void {
    this.player?.say(event);
  }

  remember(): void {}

  decided(): void {}

  private takeIn(): void {
    this.wire.deliver();
    // In a pod, a file watcher wakes the driver.
    if (this.haveFilesChanged()) this.driver.changed();
  }

  private files() {
    const { server, sentinel, data, sentinelState, handOverAsked, promoteOrdered, isProxied, cpu } = this.world;
    const requests = { handOverAsked, promoteOrdered, switchover: this.world.switchover };
    return { server, sentinel, data, sentinelState, ...requests, isProxied, sentinelCpu: cpu };
  }

  private haveFilesChanged(): boolean {
    const files: Partial<Known> = this.files();
    for (const key in files) if (files[key as keyof Known] !== this.driver.known[key as keyof Known]) return true;
    return false;
  }
}

/** A clock whose agent time is the world's time, and whose real time also includes the scripted stalls. */
class WorldClock extends Clock {
  constructor(private readonly world: World) {
    super(() => world.now + world.ahead);
  }

  override now(): number {
    return this.world.now;
  }
}
