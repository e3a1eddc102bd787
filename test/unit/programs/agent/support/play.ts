import { type Decision, decide, newMemory } from '../../../../../src/programs/agent/loop/decide/agent.js';
import type { Memory } from '../../../../../src/programs/agent/loop/decide/memory.js';
import { type DownAfterMemory, decideDownAfter } from '../../../../../src/programs/agent/sentinel/decide/down-after.js';
import { formatEvent } from '../../../../../src/programs/agent/state/events.js';
import type { ObservedState, Vote } from '../../../../../src/programs/agent/state/observed-state.js';
import type { Order, PollNeeds, Step } from '../../../../../src/programs/agent/state/orders.js';
import type { SavedMemory } from '../../../../../src/programs/agent/state/saved-memory.js';
import type { Player } from './host.js';
import { NEVER_AUTHENTICATED, type Scene } from './scene.js';

const UP = { subjectivelyDown: false, objectivelyDown: false, failoverInProgress: false };

export interface Given {
  /** Milliseconds since the start of the scenario. */
  readonly at: number;
  readonly order: Order;
}

type Stepped<M> = Omit<Step<M>, 'why'> & { readonly why: unknown };

/**
 * Runs a decision function in a `Scene` through the production driver. It records the commands and log lines, and by
 * default applies each command to the scene as a healthy topology would.
 */
export class Play<M> {
  readonly given: Given[] = [];
  readonly logged: string[] = [];
  decisions = 0;
  needs: PollNeeds = {};
  why: unknown;
  /** Called for each command. Return true to suppress the command's default effect. */
  onOrder: (order: Order) => boolean | undefined = () => undefined;
  /**
   * Returns a Sentinel's vote, or undefined for no reply.
   * @default - every reachable Sentinel votes for this agent
   */
  votes?: (sentinel: string, epoch: number) => Omit<Vote, 'order'> | undefined;
  private readonly began: number;
  /** The latest decision that this scenario made. */
  private decision?: Decision;
  private readonly player: Player = {
    decide: (observed, memory) => this.decide(observed, memory),
    log: (event) => this.logged.push(formatEvent(event)),
    execute: (order) => {
      // Test writes depend only on time, so they would clutter the orders of every scenario.
      if (order.do !== 'probe-disk') this.given.push({ at: this.at, order });
      if (!this.onOrder(order)) this.obey(order);
    },
  };

  constructor(
    readonly scene: Scene,
    public memory: M,
    private readonly step: (observed: ObservedState, memory: M) => Stepped<M>,
  ) {
    this.began = scene.now;
  }

  get at(): number {
    return this.scene.now - this.began;
  }

  /** Returns the commands issued so far, optionally of one kind only. */
  orders(kind?: Order['do']): Order[] {
    return this.given.map(({ order }) => order).filter((order) => kind === undefined || order.do === kind);
  }

  /** Runs for `ms` milliseconds. */
  run(ms: number): this {
    return this.until(() => false, ms);
  }

  /** Runs until the condition holds, but for at most `ms` milliseconds. */
  until(isSo: () => boolean, ms: number): this {
    const { scene } = this;
    const { host, driver } = scene;
    const end = scene.now + ms;
    host.player = this.player;
    // Trigger a decision if the scenario is just starting, or if the driver has run without it.
    if (driver.decision !== this.decision) driver.changed();
    while (!isSo() && scene.now < end) {
      host.settle();
      if (!isSo()) scene.moveOn(end);
    }
    host.player = undefined;
    return this;
  }

  /**
   * Adapts the step under test to the driver. The step's memory is kept here, and the driver's memory is returned
   * unchanged.
   */
  private decide(observed: ObservedState, driversMemory: Memory): Decision {
    const { memory, orders, needs, log = [], why, again = Infinity } = this.step(observed, this.memory);
    this.memory = memory;
    this.needs = needs;
    this.why = why;
    this.decisions++;
    this.decision = { memory: driversMemory, orders, needs, log, why: new Map(), again };
    return this.decision;
  }

  private castVotes(order: Extract<Order, { do: 'ask-votes' }>): void {
    const { scene } = this;
    const { plan } = scene;
    const { agentId } = scene.driver.observed;
    for (const address of plan.sentinels) {
      if (!scene.viewOf(address)) continue;
      const vote = this.votes ? this.votes(address, order.epoch) : { leader: agentId, epoch: order.epoch };
      if (vote) scene.vote(address, { order: order.number, ...vote });
    }
  }

  private obey(order: Order): void {
    const { scene } = this;
    const { plan } = scene;
    const done = (number: number | undefined) => scene.results.set(number, 'done');
    switch (order.do) {
      case 'start-server':
        scene.serverIs('running');
        scene.says(plan.me, { ...NEVER_AUTHENTICATED, master: plan.me, replicationId: 'new', streamOffset: undefined });
        break;
      case 'set-priority':
        if (scene.infoOf(plan.me)?.role === 'replica') scene.says(plan.me, { priority: order.value });
        break;
      case 'set-role':
        if (!scene.infoOf(plan.me)) break;
        scene.says(plan.me, infoAfter(order, plan.me));
        scene.driver.peers.expireServer(plan.me);
        done(order.number);
        break;
      case 'stamp': {
        const info = scene.infoOf(plan.me);
        if (!info) break;
        const offset = info.offset + 100;
        const replicas = info.replicas.map((one) => (one.offset >= info.offset ? { ...one, offset } : one));
        scene.says(plan.me, { changes: info.changes + 2, offset, replicas });
        break;
      }
      case 'announce':
        for (const address of plan.sentinels) {
          const before = scene.viewOf(address);
          if (before && before.epoch < order.epoch)
            scene.sentinelsSay({ master: order.master, epoch: order.epoch, ...UP }, [address]);
        }
        break;
      case 'claim-restart':
        if (order.holds) scene.claims.add(plan.nearest);
        else scene.claims.delete(plan.nearest);
        break;
      case 'ask-votes':
        this.castVotes(order);
        break;
      case 'set-down-after':
        if (scene.viewOf(plan.nearest)) scene.sentinelsSay({ downAfter: order.ms }, [plan.nearest]);
        break;
      case 'pause':
      case 'unpause':
      case 'probe-disk':
      case 'read-position':
        done(order.number);
        break;
      default:
    }
  }
}

function infoAfter({ role, master }: Extract<Order, { do: 'set-role' }>, me: string): Parameters<Scene['says']>[1] {
  if (role.kind === 'follower') return { role: 'replica', master, linkUp: true, heardMs: 0, linkDownMs: 0 };
  if (role.kind === 'leader') return role.isWritable ? { role: 'master' } : { role: 'replica' };
  return role.staysMaster ? { replicas: [] } : { role: 'replica', master: me, linkUp: false, heardMs: Infinity };
}

/** Runs the complete agent, with all decisions. */
export function playAgent(scene: Scene, saved: Partial<SavedMemory> = {}): Play<Memory> {
  return new Play<Memory>(scene, newMemory(saved), decide);
}

/** Adds the orders of the down-after decision to a step whose memory is an input of that decision. */
export function withDownAfter<M>(
  decideStep: (observed: ObservedState, memory: M) => Step<M>,
  inputOf: (memory: M) => Partial<Parameters<typeof decideDownAfter>[2]>,
): typeof decideStep {
  let memory: DownAfterMemory = {};
  return (observed, before) => {
    const step = decideStep(observed, before);
    const input = { isPatient: false, isNodeLost: false, isMaster: false, ...inputOf(step.memory) };
    const downAfter = decideDownAfter(observed, memory, input);
    memory = downAfter.memory;
    return { ...step, orders: [...step.orders, ...downAfter.orders], needs: { ...step.needs, ...downAfter.needs } };
  };
}
