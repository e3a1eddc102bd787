import type { Driver } from '../../../../../src/programs/agent/loop/drive/driver.js';
import type { PeerPoller } from '../../../../../src/programs/agent/peers/drive/peer.js';
import type { MemberAddress, ObservedState, Vote } from '../../../../../src/programs/agent/state/observed-state.js';
import type { OrderResults } from '../../../../../src/programs/agent/state/order-results.js';
import type { Query } from './connection.js';
import { WorldHost } from './host.js';
import { type SceneProps, World } from './world.js';

export {
  EPOCH,
  follower,
  type Mute,
  master,
  NEVER_AUTHENTICATED,
  OFFSET,
  ORPHAN,
  replica,
  type SceneProps,
} from './world.js';

/** The interval at which `goesOn` is called, in milliseconds. */
const TICK_MS = 10;

const KINDS = ['info', 'view', 'replicas'] as const;
type Kind = (typeof KINDS)[number];

/**
 * A scripted `World` with the production driver observing it. A test changes the world, and the agent sees a change
 * only after the driver has polled for it, as in a pod. A new scene has already polled every member once.
 */
export class Scene extends World {
  host = new WorldHost(this);
  /** Called at every time step, to update state that changes over time. */
  goesOn?: () => void;

  constructor(props: SceneProps = {}) {
    super(props);
    this.askAll();
  }

  get driver(): Driver<Query> {
    return this.host.driver;
  }

  get results(): OrderResults {
    return this.driver.results;
  }

  /** Discards all observed state, as an agent restart does. */
  forget(): this {
    this.host = new WorldHost(this);
    return this;
  }

  /** Delivers a Sentinel's vote to the agent. */
  vote(sentinel: MemberAddress, vote: Vote): void {
    const seen = this.driver.peers.sentinels.get(sentinel);
    if (seen) seen.vote = vote;
    this.driver.changed();
  }

  /** Sends one request now, regardless of the polling schedule. */
  ask(kind: Kind, address: MemberAddress): void {
    const { all, servers, sentinels } = this.driver.peers;
    const seen = servers.get(address) ?? sentinels.get(address);
    for (const peer of all) if (peer.seen === seen) this.askNow(peer, kind);
  }

  /** Sends every request to every member, and delivers the replies immediately. */
  askAll(): this {
    const { latency } = this;
    this.latency = 0;
    for (const peer of this.driver.peers.all) for (const kind of KINDS) this.askNow(peer, kind);
    this.host.transport.deliver();
    this.latency = latency;
    return this;
  }

  /** Advances the time by `ms`, and processes the events that become due. */
  advance(ms: number): this {
    const end = this.now + ms;
    this.host.settle();
    while (this.now < end) {
      this.moveOn(end);
      this.host.settle();
    }
    return this;
  }

  /** Advances the time to the next event or tick, but not beyond `end`. */
  moveOn(end: number): void {
    const tick = this.goesOn ? this.now - (this.now % TICK_MS) + TICK_MS : Infinity;
    this.now = Math.max(this.now, Math.min(end, tick, this.host.dueAt));
    this.goesOn?.();
  }

  /** Returns a copy of the agent's current observed state. */
  observed(): ObservedState {
    // While a scenario is running, the observed state is already up to date.
    if (!this.host.player) this.driver.runOnce();
    return structuredClone(this.driver.observed);
  }

  private askNow(peer: PeerPoller<Query>, kind: Kind): void {
    peer.expire(kind);
    peer.want(kind, 0, this.now);
  }
}

/** Returns a generator of command numbers, starting at 1. */
export function counter(): () => number {
  let last = 0;
  return () => ++last;
}
