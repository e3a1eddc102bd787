import { setTimeout as sleep } from 'node:timers/promises';
import type { InPlaceRequest } from '../../../contract/backup.js';
import { type IncarnationStatus, isRestoring, RESTORING } from '../../../contract/receiving.js';
import { whyNotReplace } from '../../../contract/replacement.js';
import { newestWriter } from '../../../contract/writer.js';
import { queryInfo } from '../../../redis/client.js';
import { totalKeys } from '../../../redis/info.js';
import { FeedServer } from '../../replication/feed-server.js';
import type { FeederOptions } from '../../replication/feeder-settings.js';
import { prepareReplacement, ReceivingTopology } from '../../replication/receiving-topology.js';
import { withoutRepeats } from '../../runtime/log.js';
import { retry } from '../../runtime/retry.js';
import { BadBackup } from './bad-backup.js';
import { checkBackup, type Loadable, loadBackup } from './load.js';

/** The settings for connections from the restore Job to the topology, and from the topology to the Job. */
export interface RestoreSettings extends FeederOptions {
  readonly allowFunctions: boolean;
}

export interface RestoreJobOptions extends RestoreSettings {
  /** The user's request as one line. It identifies the restore, so it must not change when the Job runs again. */
  readonly request: string;
  /** Finds the requested backup in the bucket. Not called if the topology already accepts writes. */
  find(): Promise<Loadable>;
  /**
   * The user's consent to replace the data of a running topology.
   * @default - the backup is only loaded into a new topology that waits for its data
   */
  readonly replace?: InPlaceRequest;
  onProgress(message: string): void;
  onWait(reason: string): void;
  /**
   * The delay between attempts, in milliseconds.
   * @default 2000
   */
  readonly retryDelayMs?: number;
}

/** The result of the restore Job. `skipped` means that an earlier run has completed the same request. */
export type RestoreResult =
  | { readonly outcome: 'restored'; readonly backup: string; readonly keys: number; readonly dumpLocation?: string }
  | { readonly outcome: 'skipped' };

/**
 * The maximum number of attempts at a restore. An attempt can fail because a pod restarts or a download is interrupted.
 */
const MAX_ATTEMPTS = 5;
const CONNECT_TIMEOUT_MS = 30_000;
const STATUS_POLL_MS = 250;
const SOURCE_PREFIX = 'restore: ';
const STOPPED =
  "The restore was stopped, because the other site is active. This site stays read-only, and may hold a part of the backup. Run 'cdkrs status'.";

/** Thrown if the topology's current state does not allow this restore. */
class RestoreRefused extends Error {}

/**
 * Loads a backup into a topology that is waiting for its data, and then promotes the topology so that it accepts
 * writes. Waits indefinitely for the topology to start. A topology that already accepts writes is changed only if
 * `replace` names its data set.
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
  /** The status of the head when this Job last found its in-place restore running. */
  private restoring?: IncarnationStatus;
  /**
   * The result to report. It is set before the promotion is requested, because the reply to that request can get lost.
   */
  private result?: RestoreResult;
  /** Reports why the restore is waiting. */
  private readonly wait = withoutRepeats((reason) => this.options.onWait(reason));

  constructor(private readonly options: RestoreJobOptions) {
    this.source = `${SOURCE_PREFIX}${options.request}`;
  }

  async attempt(): Promise<RestoreResult> {
    const topology = new ReceivingTopology(this.options.topology, this.options.replace?.id);
    const status = await this.waitUntilSettled(topology);
    if (status.phase === 'active') return this.resultWhenActive(status);
    if (isRestoring(status) && !this.options.replace) throw new RestoreRefused(RESTORING);
    if (!isRestoring(status) && this.options.replace) throw new RestoreRefused(STOPPED);
    if (isRestoring(status)) this.restoring = status;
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

  /** Makes the topology read-only, unless an earlier run has done so. The servers keep their data. */
  private async stopWrites(topology: ReceivingTopology, request: InPlaceRequest): Promise<void> {
    const { servers } = this.options.topology;
    const [statuses, infos] = await this.waitForAgents(topology);
    if (this.restoring && !isRestoring({ ...this.restoring, writer: newestWriter(statuses) }))
      throw new RestoreRefused(STOPPED);
    const candidates = [...statuses.keys()].filter((ordinal) => statuses[ordinal]?.id === request.id);
    const hasBegun = statuses.some((status) => status?.load?.replaces?.id === request.id);
    if (hasBegun && candidates.length <= servers.length / 2) return;
    const isLeader = (at: number) => infos[at]?.get('role') === 'master' || statuses[at]?.head === at;
    const ordinal = candidates.find(isLeader) ?? candidates[0];
    if (ordinal === undefined)
      throw new RestoreRefused(`The topology no longer has the data set ${request.id}. Run 'cdkrs status'.`);
    this.backup ??= await this.options.find();
    const [info, server] = [infos[ordinal], servers[ordinal]];
    const keys = keysOf(this.backup, request);
    const kept = { name: `the backup ${this.backup.name}`, keys };
    const refusal = whyNotReplace({ kept, destroyed: { name: 'the topology', keys: info && totalKeys(info) } });
    if (refusal) throw new RestoreRefused(keys === undefined ? `${refusal} Leave out --skip-test.` : refusal);
    if (info && server) await checkBackup(this.backup, server);
    const order = { order: 'restore', source: this.source, keys: keys ?? 0 } as const;
    await topology.order(ordinal, { ...(await topology.status(ordinal)), id: request.id }, order);
    this.options.onProgress('The topology is read-only, and still has its data.');
  }

  /** Returns each agent's status and each server's INFO. After a power failure, this Job can start before any agent. */
  private async waitForAgents(topology: ReceivingTopology) {
    const { servers } = this.options.topology;
    for (; ; await sleep(STATUS_POLL_MS)) {
      const [statuses, infos] = await Promise.all([
        Promise.all(servers.map((_, ordinal) => topology.status(ordinal).catch(() => undefined))),
        Promise.all(servers.map((server) => queryInfo(server).catch(() => undefined))),
      ]);
      if (statuses.some(Boolean)) return [statuses, infos] as const;
      this.wait('Waiting for the topology: no agent replies');
    }
  }

  private async restore(topology: ReceivingTopology, feed: FeedServer): Promise<RestoreResult> {
    const { source, options } = this;
    const { replace, onProgress: report } = options;
    this.backup ??= await options.find();
    const dumpLocation =
      replace && (await prepareReplacement(topology, { ...replace, keys: keysOf(this.backup, replace) ?? 0, report }));
    report(`Sending the backup to server ${topology.headOrdinal}.`);
    const { keys, offset } = await loadBackup(this.backup, {
      servers: options.topology.servers,
      head: topology.headOrdinal,
      needsOnlyMajority: replace !== undefined,
      allowFunctions: options.allowFunctions,
      onWait: this.wait,
      onProgress: report,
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
    this.result = { outcome: 'restored', backup: this.backup.name, keys, dumpLocation };
    while ((await topology.promote(offset)).phase !== 'active') this.wait('the promotion is under way');
    return this.result;
  }

  private async waitUntilSettled(topology: ReceivingTopology): Promise<IncarnationStatus> {
    const { replace } = this.options;
    for (; ; await sleep(STATUS_POLL_MS)) {
      // The agents abandon a restore that a failover has overtaken, so it may have to begin again.
      if (replace) await this.stopWrites(topology, replace);
      try {
        const status = await topology.findHead();
        if (status.phase === 'active') return status;
        const servers = isRestoring(status) ? [topology.head()] : this.options.topology.servers;
        const infos = await Promise.all(servers.map(queryInfo));
        if (infos.some((info) => info.get('loading') === '1')) throw new Error('a server is loading its data');
        return status;
      } catch (error) {
        this.wait(`Waiting for the topology: ${(error as Error).message}`);
      }
    }
  }

  private resultWhenActive({ load }: IncarnationStatus): RestoreResult {
    const isSameRequest = load?.source === this.source && load.replaces?.id === this.options.replace?.id;
    if (isSameRequest && load.state === 'complete') return this.result ?? { outcome: 'skipped' };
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
}

/**
 * Returns the number of keys that the restore will load. Without a test restore, it is that of the dump, unless the
 * archived writes may change whether there are any keys.
 */
function keysOf({ manifest, log }: Loadable, { keys }: InPlaceRequest): number | undefined {
  const isUncertain = log !== undefined && (manifest?.keys === 0 || log.parts.some(({ flush }) => flush));
  return keys ?? (isUncertain ? undefined : manifest?.keys);
}
