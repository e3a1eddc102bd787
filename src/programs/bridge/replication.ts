import type { BridgeEvent, BridgeStatus, SiteStatus } from '../../contract/site.js';
import { query, queryInfo } from '../../redis/client.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { engineOf, sameDialect } from '../replication/engine.js';
import { FeedServer, type FeedServerOptions } from '../replication/feed-server.js';
import { checkCapacity } from '../replication/preflight.js';
import { errorCount, type ReceivingTopology } from '../replication/receiving-topology.js';
import { SourceLink } from '../replication/source-link.js';
import { StreamMirror } from '../replication/stream-mirror.js';
import type { Logger } from '../runtime/log.js';
import { Task, withTimeout } from '../runtime/task.js';

/**
 * The initial delay before a failed full sync is retried. Retries must not be more frequent, because each one makes a
 * replica of the other site fork.
 */
const FIRST_RETRY_MS = 1000;
const MAX_RETRY_MS = 60_000;

/** Manages the standby's replication link to the other site, and tracks its state from one attempt to the next. */
export class Replication {
  phase: 'idle' | 'connecting' | 'full-sync' | 'streaming' = 'idle';
  /** Why the last attempt to replicate ended. Cleared when writes flow again. */
  private failure?: string;
  private task?: Task;
  private retryAt = 0;
  private retryMs = FIRST_RETRY_MS;

  constructor(
    private readonly options: ReplicationOptions,
    private readonly topology: ReceivingTopology,
    private readonly log: Logger<BridgeEvent>,
  ) {}

  /** Starts replicating in the background, unless replication is already running or the retry delay has not passed. */
  ensure(peer: SiteStatus): void {
    if (this.task || performance.now() < this.retryAt) return;
    const task = new Task();
    const enter = (phase: Replication['phase']) => {
      if (!task.signal.aborted) this.phase = phase;
    };
    this.task = task;
    enter('connecting');
    const onFullSync = () => {
      enter('full-sync');
      this.log({ event: 'full-sync', message: 'A partial resync is not possible.' });
    };
    const started = replicate(this.options, this.topology, { peer, task, onFullSync });
    task.spawn(
      started.then(() => {
        enter('streaming');
        this.failure = undefined;
        this.retryMs = FIRST_RETRY_MS;
      }),
    );
    void task.ended.then((reason) => this.onEnded(reason));
  }

  /**
   * Returns the state of the replication for the bridge's status.
   * @param role a sentence about the site's role
   */
  describe(role: string): Pick<BridgeStatus, 'state' | 'text'> {
    if (this.phase === 'streaming') return { state: 'following', text: role };
    const progress = this.phase === 'full-sync' ? 'A full sync is running.' : (this.failure ?? 'It is connecting.');
    return { state: 'syncing', text: `${role} ${progress}` };
  }

  stop(reason = 'The role of this site has changed.'): void {
    this.task?.stop(new Error(reason));
  }

  private onEnded({ message }: Error): void {
    if (this.phase === 'full-sync') {
      this.retryAt = performance.now() + this.retryMs;
      this.retryMs = Math.min(2 * this.retryMs, MAX_RETRY_MS);
    }
    this.task = undefined;
    this.phase = 'idle';
    this.failure = message;
  }
}

const CONNECT_TIMEOUT_MS = 15_000;

export interface ReplicationOptions {
  /** The address at which the head reaches this pod. */
  readonly host: string;
  readonly feed: FeedServerOptions;
  /** Returns the endpoint of the other site's bridge. It is called for each connection. */
  peer(): Endpoint;
}

/**
 * Makes the head replicate from the other site, through this bridge. Resolves once writes are flowing. Replication
 * continues until `task` stops.
 * @param peer the other site's status, which the caller has checked to make sure that a full sync is safe
 * @param onFullSync called before a full sync starts
 */
async function replicate(
  options: ReplicationOptions,
  topology: ReceivingTopology,
  { peer, task, onFullSync }: { readonly peer: SiteStatus; readonly task: Task; onFullSync(): void },
): Promise<void> {
  const { host } = options;
  await topology.findHead();
  const head = topology.head();
  const info = await queryInfo(head);
  const engine = engineOf(info);
  if (peer.needs && !sameDialect(peer.needs.engine, engine)) {
    throw new Error(`${engine.name} cannot replicate from ${peer.needs.engine.name}. Upgrade this site.`);
  }
  const feed = task.own(await FeedServer.listen(options.feed));
  await topology.attach({ host, port: feed.port, source: peer.id });
  const problem = `Server ${topology.headOrdinal} did not connect to the bridge at ${host}:${feed.port}. Check the NetworkPolicies.`;
  const link = task.own(await withTimeout(feed.accept(task.signal), CONNECT_TIMEOUT_MS, problem));
  task.spawn(link.closed.then((reason) => Promise.reject(reason)));
  // If a replicated command has failed, the data stays wrong, so a full sync is requested instead of a partial resync.
  const hasErrors = errorCount(info) > 0;
  const source = task.own(await SourceLink.open(options.peer(), { from: hasErrors ? undefined : link.requested }));
  if (source.isFullSync) {
    onFullSync();
    if (source.position.replicationId !== peer.position?.replicationId) {
      throw new Error('The master of the other site has changed since it was checked.');
    }
    const problems = await checkCapacity(peer.needs ?? {}, head);
    if (problems.length > 0) throw new Error(problems.join(' '));
    // The head keeps its data, and can be promoted, until the whole dump has arrived.
    await link.fullSync(source.position, source.dump());
    if (hasErrors) await query(head, 'CONFIG', 'RESETSTAT');
    // The other bridge only continues once the dump is acknowledged.
    source.acknowledge(source.position.offset, true);
  } else link.resume(source.position);
  new StreamMirror(source, link, [], task);
}
