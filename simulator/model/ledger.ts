import type { SimulationEnvironment } from './environment.js';
import { type Branch, type Dataset, holds, upToKey } from './history.js';
import type { ServerState } from './server-state.js';

/**
 * The record of one write. A run creates many entries, so all fields are initialized up front. V8 then never has to
 * grow the object.
 */
class Entry {
  /** The branch of the write history that contains the write. `index` is its position in that branch. */
  branch?: Branch = undefined;
  index = -1;
  acceptedAt = -1;
  by?: ServerState = undefined;
  acknowledgedAt?: number = undefined;
  confirmedAt?: number = undefined;

  constructor(readonly host: number) {}
}

/** Records every client write, so that lost writes can be detected. */
export class WriteLedger {
  readonly entries: Entry[] = [new Entry(-1)];
  acknowledged = 0;
  confirmed = 0;
  refused = 0;
  /** The time at which a write was last acknowledged to a client outside the pods. */
  lastAcknowledgedAt = 0;
  reads = 0;
  /** The longest history that a client has seen, in a read or as an acknowledged write. */
  private seen?: { readonly dataset: Dataset; readonly at: number };

  constructor(private readonly world: SimulationEnvironment) {}

  next(host: number): number {
    this.entries.push(new Entry(host));
    return this.entries.length - 1;
  }

  accepted(server: ServerState, write: number, branch: Branch, index: number): void {
    const entry = this.entries[write] as Entry;
    entry.branch = branch;
    entry.index = index;
    entry.acceptedAt = this.world.events.now;
    entry.by = server;
  }

  answered(write: number, reply: WriteReply, replicas: number): void {
    const entry = this.entries[write] as Entry;
    if (reply.kind === 'error') {
      this.refused++;
      return;
    }
    const { now } = this.world.events;
    entry.acknowledgedAt = now;
    this.acknowledged++;
    if (entry.host === this.world.clientHost) this.lastAcknowledgedAt = now;
    // In the durable profile, every acknowledged write counts as confirmed. Other profiles need WAIT for that.
    if (this.world.setting.profile === 'durable' || (replicas > 0 && reply.confirmed >= replicas)) {
      entry.confirmedAt = now;
      this.confirmed++;
      if (entry.branch) this.see({ branch: entry.branch, count: entry.index + 1 });
    }
  }

  /**
   * Returns the function that checks the result of a read that begins now. The result must hold everything that any
   * client has seen so far. If a value is read and then lost, the next read therefore fails.
   */
  beginRead(server: ServerState, key?: string): (result: Dataset) => void {
    const { seen } = this;

    return (result) => {
      this.reads++;
      if (seen && !includes(result, seen.dataset))
        this.world.violated(
          'a read is stale',
          `${server.name} lacks data that a client saw at ${Math.round(seen.at)} ms`,
        );
      this.see(key === undefined ? result : upToKey(result, key));
    };
  }

  private see(dataset: Dataset): void {
    const { seen } = this;
    if (!seen || includes(dataset, seen.dataset)) this.seen = { dataset, at: this.world.events.now };
    else if (this.reads > 0 && !includes(seen.dataset, dataset))
      this.world.violated('a read is stale', 'clients have seen two histories that contradict each other');
  }

  /** The times at which writes were acknowledged to clients outside the pods, in ascending order. */
  get acknowledgedTimes(): number[] {
    const outside = this.entries.filter(({ host }) => host === this.world.clientHost);
    return outside.flatMap(({ acknowledgedAt }) => acknowledgedAt ?? []).sort((one, other) => one - other);
  }

  /**
   * Returns the lost writes, by number. `acknowledged` lists all acknowledged writes that `dataset` lacks. `confirmed`
   * lists those among them that should have survived, because replicas had confirmed them.
   */
  missing(dataset: Dataset): { acknowledged: number[]; confirmed: number[] } {
    const acknowledged: number[] = [];
    const confirmed: number[] = [];
    for (const [write, entry] of this.entries.entries()) {
      if (entry.acknowledgedAt === undefined || entry.branch === undefined) continue;
      if (holds(dataset, entry.branch, entry.index)) continue;
      acknowledged.push(write);
      if (entry.confirmedAt !== undefined) confirmed.push(write);
    }
    return { acknowledged, confirmed };
  }
}

/** Whether the first dataset holds every entry of the second. */
function includes(dataset: Dataset, { branch, count }: Dataset): boolean {
  if (count > 0) return holds(dataset, branch, count - 1);
  return !branch.parent || includes(dataset, { branch: branch.parent, count: branch.from });
}

export type WriteReply =
  | { readonly kind: 'ok'; readonly confirmed: number }
  | { readonly kind: 'error'; readonly error: 'LOADING' | 'READONLY' | 'NOREPLICAS' | 'MISCONF' | 'UNBLOCKED' };
