import type { Cluster } from './checks.js';
import type { Feeder } from './feeder.js';
import { holds } from './history.js';
import type { SimulatedPod } from './pod.js';
import type { SimulatedServer } from './server.js';

/**
 * Checks the invariants of a migration's target: a topology that loads data and is then made writable (promoted). It
 * inspects only the simulated servers, never the agents' decisions.
 */
export class ReceivingChecks {
  /**
   * The time at which a server first became master, in milliseconds. Reset to undefined when a majority of the volumes
   * is lost.
   */
  promotedAt?: number;
  /** Whether the simulated migration has ordered the topology to become writable (`promote`). */
  isOrdered = false;
  private readonly wiped = new Set<SimulatedPod>();

  constructor(
    private readonly world: Cluster,
    private readonly feeder: Feeder,
  ) {
    feeder.onPromote.push(() => {
      this.isOrdered = true;
    });
    feeder.server.onSync = ({ name }) => {
      if (this.isPromoted) world.violated('a promoted topology was loaded', `${name} syncs from the feeder`);
    };
  }

  get isPromoted(): boolean {
    return this.promotedAt !== undefined;
  }

  becomesMaster({ name }: SimulatedServer): void {
    if (!this.isOrdered) this.world.violated('a server was writable before the promotion', `${name} is master`);
    this.promotedAt ??= this.world.events.now;
  }

  /**
   * Records a lost volume. If a majority of the servers' volumes is lost at the same time, the promotion is no longer
   * guaranteed to persist, so `promotedAt` is reset.
   */
  volumeLost(pod: SimulatedPod): void {
    for (const other of this.wiped) if (other.volume.incarnation?.phase === 'active') this.wiped.delete(other);
    if (pod.server) this.wiped.add(pod);
    if (this.wiped.size > this.world.servers.length / 2) this.promotedAt = undefined;
  }

  /** Checks that the master at the end of the run has every write that the migration's source accepted. */
  checkLoad(master: SimulatedServer): void {
    const { branch, count } = this.feeder.server;
    if (holds(master.dataset, branch, count - 1)) return;
    this.world.violated(
      'loaded data is lost',
      `${master.name} is missing the last entry of the ${count} that were loaded`,
    );
  }
}
