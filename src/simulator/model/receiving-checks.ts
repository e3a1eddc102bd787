import type { Feeder } from './feeder.js';
import { holds } from './history.js';
import type { SimulatedPod } from './pod.js';
import type { SimulatedServer } from './server.js';
import type { World } from './world.js';

/** The invariants of a topology that receives data. They inspect the models, and never the agents' decisions. */
export class ReceivingChecks {
  /** When a server first became master, ms. It is reset when a majority of the volumes is lost. */
  promotedAt?: number;
  /** The feeder has sent a `promote` order. */
  isOrdered = false;
  private readonly wiped = new Set<SimulatedPod>();

  constructor(
    private readonly world: World,
    private readonly feeder: Feeder,
  ) {
    feeder.onPromote.push(() => {
      this.isOrdered = true;
    });
    feeder.onSync = ({ name }) => {
      if (this.isPromoted) world.checks.violated('a promoted topology was loaded', `${name} syncs from the feeder`);
    };
  }

  get isPromoted(): boolean {
    return this.promotedAt !== undefined;
  }

  becomesMaster({ name }: SimulatedServer): void {
    const { checks, events } = this.world;
    if (!this.isOrdered) checks.violated('a server was writable before the promotion', `${name} is master`);
    this.promotedAt ??= events.now;
  }

  /** A promotion is only guaranteed to outlive the loss of a minority of the servers' volumes at a time. */
  volumeLost(pod: SimulatedPod): void {
    for (const other of this.wiped) if (other.volume.incarnation?.phase === 'active') this.wiped.delete(other);
    if (pod.server) this.wiped.add(pod);
    if (this.wiped.size > this.world.servers.length / 2) this.promotedAt = undefined;
  }

  /** The final master must hold every write that the source accepted. */
  checkLoad(master: SimulatedServer): void {
    const { branch, count } = this.feeder.server;
    if (holds(master.place, branch, count - 1)) return;
    this.world.checks.violated('loaded data is lost', `${master.name} lacks the last of ${count} loaded entries`);
  }
}
