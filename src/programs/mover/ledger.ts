import { type IncarnationStatus, STALE_NONCE } from '../../contract/receiving.js';
import { within } from '../../redis/timer.js';
import { NO_HEAD, type ReceivingTopology, type UnsignedOrder } from '../replication/receiving-topology.js';
import { deferred } from '../runtime/deferred.js';
import {
  aborted,
  committed,
  type Migration,
  type Ownership,
  ownershipOf,
  pending,
  type ResolvedOwnership,
  type WriterRecord,
} from './decide/ownership.js';

/** How long a read waits for the remaining agents after a majority has replied. */
const STRAGGLER_TIMEOUT_MS = 300;
const ORDER_ATTEMPTS = 3;

export type Agents = Pick<ReceivingTopology, 'status' | 'order'>;

/**
 * Manages the record of which side of a migration accepts writes. Each agent stores a copy of the record, and an update
 * takes effect once a majority of the agents has stored it.
 */
export class Ledger {
  private readonly ordinals: readonly number[];
  private readonly lastOrders = new Map<number, Promise<unknown>>();

  constructor(
    private readonly agents: Agents,
    count: number,
    private readonly migration: Migration,
  ) {
    this.ordinals = Array.from({ length: count }, (_, ordinal) => ordinal);
  }

  /** Asks the agents which side accepts writes. Agents with an outdated record are sent the newest version. */
  async read(): Promise<Ownership> {
    const statuses: (IncarnationStatus | undefined)[] = this.ordinals.map(() => undefined);
    const replies = this.ordinals.map(async (ordinal) => {
      statuses[ordinal] = await this.agents.status(ordinal);
    });
    // If there is no majority, the ownership is unknown.
    await majorityOf(replies).catch(() => {});
    await within(STRAGGLER_TIMEOUT_MS, Promise.allSettled(replies));
    const ownership = ownershipOf(statuses, this.migration);
    if (ownership.kind !== 'known') return ownership;
    const isBehind = (status?: IncarnationStatus) => status && versionAt(status) < ownership.record.version;
    if (statuses.some(isBehind)) await this.store(ownership, ownership.record);
    return ownership;
  }

  async begin(ownership: ResolvedOwnership): Promise<ResolvedOwnership> {
    const record = pending(ownership.record, this.migration);
    await this.store(ownership, record);
    // Wait now until the head's agent has stored the record. Otherwise the promotion would have to wait for it,
    // while writes are paused.
    if (ownership.head !== undefined) await this.lastOrders.get(ownership.head);
    return { ...ownership, record };
  }

  /**
   * Commits the cutover by recording that the other side accepts writes. If the topology is still receiving its data,
   * the commit is the promotion of the topology instead. The commit may have taken effect even if this method throws.
   * @param offset the replication offset that the topology must have reached to be promoted
   */
  async commit(ownership: ResolvedOwnership, offset: number): Promise<void> {
    if (!ownership.isReceiving) return this.store(ownership, committed(ownership.record), ownership.record.version);
    if (ownership.head === undefined) throw new Error(NO_HEAD);
    const { phase } = await this.send(ownership.head, ownership, ownership.record.version, {
      order: 'promote',
      offset,
    });
    if (phase !== 'active') throw new Error('The promotion has not finished yet.');
  }

  /** Records that a pending cutover is aborted. Use this only if `commit()` was never called. */
  cancel(ownership: ResolvedOwnership): Promise<void> {
    return this.store(ownership, aborted(ownership.record));
  }

  /** Aborts a pending cutover unless it was committed. Returns which side accepts writes afterwards. */
  async resolve(): Promise<ResolvedOwnership> {
    const ownership = await this.read();
    if (ownership.kind !== 'known') throw new Error("The topology's agents do not report which side accepts writes.");
    if (!ownership.record.isPending) return ownership;
    const record = aborted(ownership.record);
    // The first round stores the record unchanged. This renews the agents' nonces, so they refuse a commit request that
    // is still on its way. Only then is it safe to store the abort, in the second round.
    for (const step of [ownership.record, record]) {
      const order = { order: 'migration', record: step } as const;
      await Promise.all(ownership.witnesses.map((ordinal) => this.send(ordinal, ownership, step.version, order)));
    }
    await this.store(ownership, record);
    return { ...ownership, record };
  }

  /** Sends a request that controls the loading of data, such as `attach`, to the head's agent. */
  async orderHead(head: number, order: UnsignedOrder): Promise<void> {
    const { agents } = this;
    await this.inTurn(head, async () => agents.order(head, await agents.status(head), order));
  }

  private async store(
    ownership: ResolvedOwnership,
    record: WriterRecord,
    newestVersion = record.version,
  ): Promise<void> {
    const order = { order: 'migration', record } as const;
    await majorityOf(this.ordinals.map((ordinal) => this.send(ordinal, ownership, newestVersion, order)));
  }

  /**
   * Sends `order` to an agent. First reads the agent's status, and throws if another process has changed the record,
   * the data set ID or the phase.
   *
   * The order includes the nonce from that status, and the agent refuses outdated nonces. An old mover that is still
   * running therefore cannot undo a decision of its replacement.
   */
  private send(ordinal: number, { id, isReceiving }: ResolvedOwnership, newestVersion: number, order: UnsignedOrder) {
    return this.inTurn(ordinal, async () => {
      const status = await this.agents.status(ordinal);
      const isPromoted = isReceiving && status.phase !== 'receiving';
      if (status.id !== id || isPromoted || versionAt(status) > newestVersion) {
        throw new Error(`The state of server ${ordinal} has changed in the meantime.`);
      }
      return this.agents.order(ordinal, status, order);
    });
  }

  /**
   * Runs `work` after all earlier requests to the same agent have finished, because an agent refuses concurrent
   * requests. An earlier request can still be running, since `store()` only waits for a majority of the agents.
   */
  private inTurn<T>(ordinal: number, work: () => Promise<T>): Promise<T> {
    const run = () => withCurrentNonce(work);
    const result = (this.lastOrders.get(ordinal) ?? Promise.resolve()).then(run, run);
    this.lastOrders.set(ordinal, result);
    return result;
  }
}

/**
 * Repeats `work`, which reads an agent's status and then sends an order, if the nonce has changed in between. An agent also
 * renews its nonce when it copies the state of the import from the head.
 */
async function withCurrentNonce<T>(work: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await work();
    } catch (error) {
      if ((error as Error).message !== STALE_NONCE || attempt === ORDER_ATTEMPTS) throw error;
    }
  }
}

function versionAt({ migration }: IncarnationStatus): number {
  return migration?.version ?? 0;
}

/** Resolves as soon as more than half of the promises have resolved, and rejects if that can no longer happen. */
function majorityOf(promises: readonly Promise<unknown>[]): Promise<void> {
  const result = deferred<void>();
  let [resolved, rejected] = [0, 0];
  for (const promise of promises) {
    promise.then(
      () => ++resolved > promises.length / 2 && result.resolve(),
      (error: Error) => ++rejected >= promises.length / 2 && result.reject(error),
    );
  }
  return result.promise;
}
