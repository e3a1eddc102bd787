import { type IncarnationStatus, STALE_NONCE } from '../../contract/receiving.js';
import type { Migration } from '../../contract/writer.js';
import { within } from '../../redis/timer.js';
import { NO_HEAD, type ReceivingTopology, type UnsignedOrder } from '../replication/receiving-topology.js';
import { retry } from '../runtime/retry.js';
import {
  aborted,
  committed,
  type MoverRecord,
  type Ownership,
  ownershipOf,
  pending,
  type ResolvedOwnership,
  type VerifiedCopy,
} from './decide/ownership.js';

/** How long a read waits for the remaining agents after a majority has replied. */
const STRAGGLER_TIMEOUT_MS = 300;
const ORDER_ATTEMPTS = 3;

export type Agents = Pick<ReceivingTopology, 'status' | 'order'>;

/**
 * Reads the record of which side accepts writes from the agents, and requests the changes of a cutover. A change is
 * final once a majority of the agents has stored it.
 */
export class WriterStore {
  private readonly ordinals: readonly number[];
  private readonly lastOrders = new Map<number, Promise<unknown>>();

  constructor(
    private readonly agents: Agents,
    count: number,
    private readonly migration: Migration,
  ) {
    this.ordinals = Array.from({ length: count }, (_, ordinal) => ordinal);
  }

  /** Asks the agents which side accepts writes. */
  async read(): Promise<Ownership> {
    const statuses: (IncarnationStatus | undefined)[] = this.ordinals.map(() => undefined);
    const replies = this.ordinals.map(async (ordinal) => {
      statuses[ordinal] = await this.agents.status(ordinal);
    });
    // If there is no majority, the ownership is unknown.
    await majorityOf(replies).catch(() => {});
    await within(STRAGGLER_TIMEOUT_MS, Promise.allSettled(replies));
    return ownershipOf(statuses, this.migration);
  }

  async begin(ownership: ResolvedOwnership): Promise<ResolvedOwnership> {
    const record = pending(ownership);
    await this.store(ownership, record);
    // Wait now until the head's agent has stored the record. Otherwise the promotion would have to wait for it,
    // while writes are paused.
    if (ownership.head !== undefined) await this.lastOrders.get(ownership.head);
    return { ...ownership, record };
  }

  /** Waits for the Sentinels of a read-only topology, which its agents start once `begin()` has stored its record. */
  async awaitSentinels({ head }: ResolvedOwnership, timeoutMs: number): Promise<void> {
    if (head === undefined) return;
    const check = async () => {
      if (!(await this.agents.status(head)).awaitsSentinels) return;
      throw new Error("Too few of the topology's Sentinels have started. Run 'cdkrs status' to find the cause.");
    };
    await retry(check, { delayMs: 20, maxDelayMs: 200, timeoutMs });
  }

  /**
   * Commits the cutover by promoting the topology if it is read-only, and otherwise by demoting it. The commit may have
   * taken effect even if this method throws.
   * @param offset the replication offset that the topology must have reached to be promoted
   */
  async commit(ownership: ResolvedOwnership, offset: number, verified?: VerifiedCopy): Promise<void> {
    if (!ownership.isReceiving) return this.store(ownership, committed(ownership.record, verified));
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
      const order = { order: 'writer', writer: step } as const;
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

  private async store(ownership: ResolvedOwnership, writer: MoverRecord): Promise<void> {
    const order = { order: 'writer', writer } as const;
    await majorityOf(this.ordinals.map((ordinal) => this.send(ordinal, ownership, writer.version, order)));
  }

  /**
   * Sends `order` to an agent. First reads the agent's status, and throws if another process has changed the record,
   * the incarnation or the phase.
   *
   * The order includes the nonce from that status, and the agent refuses outdated nonces. An old mover that is still
   * running therefore cannot undo a decision of its replacement.
   */
  private send(ordinal: number, { id, isReceiving }: ResolvedOwnership, newestVersion: number, order: UnsignedOrder) {
    return this.inTurn(ordinal, async () => {
      const status = await this.agents.status(ordinal);
      const isPromoted = isReceiving && status.phase !== 'receiving';
      if (status.id !== id || isPromoted || (status.writer?.version ?? 0) > newestVersion) {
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

/** Resolves as soon as more than half of the promises have resolved, and rejects if that can no longer happen. */
function majorityOf(promises: readonly Promise<unknown>[]): Promise<void> {
  const result = Promise.withResolvers<void>();
  let [resolved, rejected] = [0, 0];
  for (const promise of promises) {
    promise.then(
      () => ++resolved > promises.length / 2 && result.resolve(),
      (error: Error) => ++rejected >= promises.length / 2 && result.reject(error),
    );
  }
  return result.promise;
}
