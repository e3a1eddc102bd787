import { setTimeout as sleep } from 'node:timers/promises';
import type { IncarnationStatus } from '../../../contract/receiving.js';
import { FeedServer, type FeedServerOptions } from '../../replication/feed-server.js';
import { query } from '../../replication/query.js';
import { ReceivingTopology, type ReceivingTopologyOptions } from '../../replication/receiving-topology.js';
import { retry } from '../../runtime/retry.js';
import { BadBackup } from './bad-backup.js';
import { type Loadable, loadBackup } from './load.js';

/** The settings for connections from the restore Job to the topology, and from the topology to the Job. */
export interface RestoreSettings {
  readonly topology: ReceivingTopologyOptions;
  readonly feed: FeedServerOptions;
  /** This Job's IP address. The head connects to it to receive the backup by replication. */
  readonly host: string;
  readonly allowFunctions: boolean;
}

export interface RestoreJobOptions extends RestoreSettings {
  /** The user's request as one line. It identifies the restore, so it must not change when the Job runs again. */
  readonly request: string;
  /** Finds the requested backup in the bucket. Not called if the topology already accepts writes. */
  find(): Promise<Loadable>;
  onWait(reason: string): void;
  /**
   * The delay between attempts, in milliseconds.
   * @default 2000
   */
  readonly retryDelayMs?: number;
}

/** The result of the restore Job. `skipped` means that an earlier run has completed the same request. */
export type RestoreResult =
  | { readonly outcome: 'restored'; readonly backup: string; readonly keys: number }
  | { readonly outcome: 'skipped' };

/**
 * The maximum number of attempts at a restore. An attempt can fail because a pod restarts or a download is interrupted.
 */
const MAX_ATTEMPTS = 5;
const CONNECT_TIMEOUT_MS = 30_000;
const STATUS_POLL_MS = 250;
const SOURCE_PREFIX = 'restore: ';

/** Thrown if the topology's current state does not allow this restore. */
class RestoreRefused extends Error {}

/**
 * Loads a backup into a topology that is waiting for its data, and then promotes the topology so that it accepts
 * writes. Waits indefinitely for the topology to start. A topology that already accepts writes is never changed.
 * @throws Error - if the requested backup could not be restored
 */
export async function runRestoreJob(options: RestoreJobOptions): Promise<RestoreResult> {
  const job = new RestoreJob(options);
  return retry(() => job.attempt(), {
    delayMs: options.retryDelayMs ?? 2000,
    onError(error, failures) {
      if (error instanceof BadBackup || error instanceof RestoreRefused || failures >= MAX_ATTEMPTS) throw error;
      options.onWait(`attempt ${failures} failed: ${error.message}`);
    },
  });
}

class RestoreJob {
  private readonly source: string;
  private backup?: Loadable;
  private hasAttached = false;
  /**
   * The result to report. It is set before the promotion is requested, because the reply to that request can get lost.
   */
  private result?: RestoreResult;
  private lastReason?: string;

  constructor(private readonly options: RestoreJobOptions) {
    this.source = `${SOURCE_PREFIX}${options.request}`;
  }

  async attempt(): Promise<RestoreResult> {
    const topology = new ReceivingTopology(this.options.topology);
    const status = await this.waitUntilSettled(topology);
    if (status.phase === 'active') return this.resultWhenActive(status);
    const { load } = status;
    const isOtherLoad = load !== undefined && load.source !== this.source;
    if (isOtherLoad && this.hasAttached)
      throw new RestoreRefused(`Another restore or a migration (${load.source}) has replaced this restore.`);
    if (isOtherLoad && load.state === 'complete' && !load.source.startsWith(SOURCE_PREFIX)) {
      throw new RestoreRefused('The topology holds a complete copy from a migration. Restore into a new topology.');
    }
    const feed = await FeedServer.listen(this.options.feed);
    try {
      return await this.restore(topology, feed);
    } catch (error) {
      await this.recordFailure(topology, error as Error);
      throw error;
    } finally {
      feed.close();
    }
  }

  private async restore(topology: ReceivingTopology, feed: FeedServer): Promise<RestoreResult> {
    const { source, options } = this;
    this.backup ??= await options.find();
    const { keys, offset } = await loadBackup(this.backup, {
      servers: options.topology.servers,
      head: topology.headOrdinal,
      allowFunctions: options.allowFunctions,
      onWait: (reason) => this.wait(reason),
      connect: async () => {
        // Data from an earlier restore can be discarded, because it is still in the bucket.
        await topology.attach({ host: options.host, port: feed.port, source, discard: true });
        this.hasAttached = true;
        return feed.accept(AbortSignal.timeout(CONNECT_TIMEOUT_MS)).catch(() => {
          throw new Error(
            `Server ${topology.headOrdinal} did not connect to ${options.host}:${feed.port}. Check its log and the NetworkPolicies.`,
          );
        });
      },
    });
    await topology.record({ source, state: 'complete' });
    this.result = { outcome: 'restored', backup: this.backup.name, keys };
    while ((await topology.promote(offset)).phase !== 'active') this.wait('the promotion is under way');
    return this.result;
  }

  private async waitUntilSettled(topology: ReceivingTopology): Promise<IncarnationStatus> {
    for (; ; await sleep(STATUS_POLL_MS)) {
      try {
        const status = await topology.findHead();
        if (status.phase === 'active') return status;
        await Promise.all(this.options.topology.servers.map((server) => query(server, 'PING')));
        return status;
      } catch (error) {
        this.wait(`the topology is not ready: ${(error as Error).message}`);
      }
    }
  }

  private resultWhenActive({ load }: IncarnationStatus): RestoreResult {
    if (load?.source === this.source && load.state === 'complete') return this.result ?? { outcome: 'skipped' };
    throw new RestoreRefused(
      "Nothing was restored or changed, because the topology already accepts writes. Restore into a new topology, or remove 'restore' from this one.",
    );
  }

  /**
   * Reports the failure to the agents, so that `cdkrs status` shows it. Does nothing if the agents report that the data
   * was loaded completely, or if another restore or migration has taken over.
   */
  private async recordFailure(topology: ReceivingTopology, { message }: Error): Promise<void> {
    try {
      const status = await topology.status();
      const isReplaceable = status.load?.source === this.source || !this.hasAttached;
      if (!isReplaceable || status.load?.state === 'complete') return;
      await topology.record({ source: this.source, state: 'failed', problem: message });
    } catch (error) {
      this.wait(`the failure was not recorded: ${(error as Error).message}`);
    }
  }

  private wait(reason: string): void {
    if (reason !== this.lastReason) this.options.onWait(reason);
    this.lastReason = reason;
  }
}
