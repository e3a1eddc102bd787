import type { Address, Known, Vote } from '../../../../../src/programs/agent/decide/known.js';
import type { Driver } from '../../../../../src/programs/agent/drive/driver.js';
import type { Peer } from '../../../../../src/programs/agent/drive/peer.js';
import type { Results } from '../../../../../src/programs/agent/drive/results.js';
import { WorldHost } from './host.js';
import type { Question } from './line.js';
import { type SceneProps, World } from './world.js';

export { EPOCH, follower, type Mute, master, NEVER_LET_IN, OFFSET, ORPHAN, replica, type SceneProps } from './world.js';

/** What goes on by itself takes a step at least so often, ms. */
const TICK_MS = 10;

const KINDS = ['info', 'position', 'view', 'replicas', 'confirm'] as const;
type Kind = (typeof KINDS)[number];

/**
 * A world, and an agent's driver in it, which has just asked everybody. What is said of servers and Sentinels becomes known
 * only when they are asked: by the test (`ask`, `askAll`), or by the driver as a decision needs it (play.ts).
 */
export class Scene extends World {
  host = new WorldHost(this);
  /** What goes on by itself as time goes by. */
  goesOn?: () => void;

  constructor(props: SceneProps = {}) {
    super(props);
    this.askAll();
  }

  get driver(): Driver<Question> {
    return this.host.driver;
  }

  get results(): Results {
    return this.driver.results;
  }

  /** The agent has just begun: it has asked nobody. */
  forget(): this {
    this.host = new WorldHost(this);
    return this;
  }

  /** A Sentinel's vote reaches the agent. */
  vote(sentinel: Address, vote: Vote): void {
    const seen = this.driver.peers.sentinels.get(sentinel);
    if (seen) seen.vote = vote;
    this.driver.changed();
  }

  /** Asks now, whatever is known, unless that question is open. */
  ask(kind: Kind, address: Address): void {
    const { all, servers, sentinels } = this.driver.peers;
    const seen = servers.get(address) ?? sentinels.get(address);
    for (const peer of all) if (peer.seen === seen) this.askNow(peer, kind);
  }

  /** Everybody is asked now, and those that answer have. */
  askAll(): this {
    const { latency } = this;
    this.latency = 0;
    for (const peer of this.driver.peers.all) for (const kind of KINDS) this.askNow(peer, kind);
    this.host.wire.deliver();
    this.latency = latency;
    return this;
  }

  /** Time goes by in which nothing is decided. */
  advance(ms: number): this {
    const end = this.now + ms;
    this.host.settle();
    while (this.now < end) {
      this.moveOn(end);
      this.host.settle();
    }
    return this;
  }

  /** Moves on to the next moment at which something happens, `end` at the latest. */
  moveOn(end: number): void {
    const tick = this.goesOn ? this.now - (this.now % TICK_MS) + TICK_MS : Infinity;
    this.now = Math.max(this.now, Math.min(end, tick, this.host.dueAt));
    this.goesOn?.();
  }

  /** What a decision would be given now, as a copy that stays as it is. */
  known(): Known {
    // During a play, what is known is up to date.
    if (!this.host.player) this.driver.pass();
    return structuredClone(this.driver.known);
  }

  private askNow(peer: Peer<Question>, kind: Kind): void {
    peer.expire(kind);
    peer.want(kind, 0, this.now);
  }
}

/** Numbers for orders, from 1 on. */
export function counter(): () => number {
  let last = 0;
  return () => ++last;
}
