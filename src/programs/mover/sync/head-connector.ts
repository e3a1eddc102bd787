import type { LoadRecord } from '../../../contract/receiving.js';
import { FeedServer } from '../../replication/feed-server.js';
import { countFailedCommands, type ReceivingTopology } from '../../replication/receiving-topology.js';
import type { ReplicaLink } from '../../replication/replica-link.js';
import { type Task, withTimeout } from '../../runtime/task.js';
import type { MoverOptions } from '../roles.js';
import type { WriterStore } from '../writer-store.js';

const CONNECT_TIMEOUT_MS = 15_000;

/** Connects the head to the mover as a replica, while the topology is waiting for its data. */
export class HeadConnector {
  private feed?: FeedServer;

  constructor(
    private readonly options: MoverOptions,
    readonly topology: ReceivingTopology,
    private readonly store: WriterStore,
  ) {}

  /**
   * Makes the head connect to the mover as a replica, and returns that replication link. Any previous link is closed.
   * No data is changed.
   */
  async connect(task: Task): Promise<ReplicaLink> {
    this.close();
    // A new listener picks up a renewed certificate.
    const feed = await FeedServer.listen(this.options.feed);
    this.feed = feed;
    const { host } = this.options;
    const { load } = await this.topology.status();
    await this.store.orderHead(this.topology.headOrdinal, {
      order: 'attach',
      host,
      port: feed.port,
      source: load?.source ?? 'unknown',
    });
    const problem = `Server ${this.topology.headOrdinal} did not connect to the mover at ${host}:${feed.port}. Check the NetworkPolicies.`;
    const link = await withTimeout(feed.accept(task.signal), CONNECT_TIMEOUT_MS, problem);
    await countFailedCommands(this.topology.head());
    return link;
  }

  record({ problem, ...load }: LoadRecord): Promise<void> {
    return this.store.orderHead(this.topology.headOrdinal, {
      order: 'record',
      load: { ...load, problem: problem?.slice(0, 1000) },
    });
  }

  close(): void {
    this.feed?.close();
  }
}

/** The replication link from the mover to the head, and the replication IDs that the mover and the source use. */
export interface HeadLink {
  readonly link: ReplicaLink;
  /**
   * The replication ID that the mover announces to the head. It equals the source's ID only if the stream passes
   * through unchanged.
   */
  readonly replicationId: string;
  /** The source's replication ID. */
  readonly source: string;
}
