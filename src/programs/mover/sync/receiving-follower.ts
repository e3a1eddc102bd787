import type { LoadRecord } from '../../../contract/receiving.js';
import { queryInfo } from '../../../redis/client.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { errorCount, InvalidCopy } from '../../replication/receiving-topology.js';
import { NeedsTranslation } from '../../replication/stream-mirror.js';
import type { Task } from '../../runtime/task.js';
import type { StreamPosition } from '../decide/sync-plan.js';
import type { HeadConnector, HeadLink } from './head-connector.js';
import type { Follower, Sync } from './session.js';

/** A topology that holds a migration's copy and is read-only. All of its servers are replicas. */
export class ReceivingFollower implements Follower {
  readonly isFenced = true;
  private recorded?: string;

  constructor(
    private readonly head: HeadConnector,
    private readonly headLink: HeadLink,
    private readonly task: Task,
  ) {}

  get endpoint(): Endpoint {
    return this.head.topology.head();
  }

  async applied(): Promise<void> {
    const { offset } = this.headLink.link;
    while (Number((await queryInfo(this.endpoint)).get('slave_repl_offset')) < offset) await this.task.sleep(2);
  }

  async verify(needsOnlyMajority = false): Promise<void> {
    const options = { signal: this.task.signal, needsOnlyMajority };
    await this.head.topology.verify({ position: await this.position(), errors: 0 }, options);
  }

  /** Returns 0, because replicas do not evict keys. */
  async evictedKeys(): Promise<number> {
    return 0;
  }

  prepare(sync: Sync): Promise<void> {
    return this.monitor(sync);
  }

  /**
   * Returns the position up to which the replication stream has been sent to the head.
   *
   * The result's `database` is always 0. The real value is not needed, because the head sends `SELECT` before the first
   * write that it replicates after its promotion.
   */
  async position(): Promise<StreamPosition> {
    return { replicationId: this.headLink.replicationId, offset: this.headLink.link.offset, database: 0 };
  }

  /**
   * Reports to the agents whether the copy is complete or has failed. The agents promote the topology only if the copy
   * is complete.
   */
  async monitor({ refusals: [refusal] }: Sync): Promise<void> {
    const errors = errorCount(await queryInfo(this.endpoint));
    const failure = `${errors} replicated commands failed. Search the log of server ${this.head.topology.headOrdinal} for CRITICAL to see them.`;
    const problem = errors > 0 ? failure : refusal;
    await this.record(problem === undefined ? 'complete' : 'failed', problem);
    if (errors > 0) throw new NeedsTranslation(failure);
  }

  /**
   * Waits until the servers have loaded the initial copy of the data, and records the result.
   * @param needsOnlyMajority whether the remaining servers may load the copy later. A cutover still waits for them.
   */
  async complete(sync: Sync, needsOnlyMajority: boolean): Promise<void> {
    await this.verify(needsOnlyMajority).catch(async (error: Error) => {
      if (!(error instanceof InvalidCopy)) throw error;
      await this.record('failed', error.message);
      throw new NeedsTranslation(error.message);
    });
    await this.monitor(sync);
  }

  private async record(state: LoadRecord['state'], problem?: string): Promise<void> {
    if (this.recorded === `${state} ${problem}`) return;
    await this.head.record({ source: this.headLink.source, state, problem });
    this.recorded = `${state} ${problem}`;
  }
}
