import { CLAIM_COMMAND, claimOf, SITE_COMMAND, type SiteStatus } from '../../contract/site.js';
import { canResume, type Info, includesHistory, type ReplicationPosition } from '../../redis/info.js';
import { FeedServer, type FeedServerOptions } from '../replication/feed-server.js';
import type { ReplicaLink } from '../replication/replica-link.js';
import { SourceLink } from '../replication/source-link.js';
import { StreamMirror } from '../replication/stream-mirror.js';
import { retry } from '../runtime/retry.js';
import { Task } from '../runtime/task.js';
import type { LocalSite } from './local-site.js';

/**
 * How long to wait for this site's replicas to reconnect to their master after a failover, so that one of them can give
 * the other site a partial resync. After this time, the other site gets a full sync.
 */
const RESUME_TIMEOUT_MS = 5000;
const RETRY_MS = 100;

/**
 * The server to which the other site's bridge connects. It reports this site's status, and forwards the replication
 * stream of one of this site's replicas. The master never sees the other site as a replica, so neither `WAIT` nor the
 * Sentinels count that site.
 */
export class PeerServer {
  private feed?: { readonly server: FeedServer; readonly task: Task; readonly certificate: string };
  private session?: Task;

  /** @param lastStatus returns the site's last status. A client that has not logged in must not cause a poll. */
  constructor(
    private readonly options: FeedServerOptions,
    private readonly local: LocalSite,
    private readonly lastStatus: () => SiteStatus | undefined,
  ) {}

  /** Starts listening, or starts again if the certificate has been renewed. */
  async listen(): Promise<void> {
    const certificate = JSON.stringify(this.options.tls ?? null);
    if (this.feed?.certificate === certificate && !this.feed.task.signal.aborted) return;
    this.close();
    const status = async () => JSON.stringify((await this.local.observe()).status);
    const claim = () => {
      const site = this.lastStatus();
      return JSON.stringify(site ? claimOf(site) : null);
    };
    const commands = { queries: { [SITE_COMMAND]: status }, publicQueries: { [CLAIM_COMMAND]: claim } };
    const task = new Task();
    const server = task.own(await FeedServer.listen({ ...this.options, ...commands }));
    this.feed = { server, task, certificate };
    task.spawn(this.accept(server, task));
  }

  close(): void {
    this.feed?.task.stop();
    this.session?.stop();
  }

  /**
   * Accepts replication links from the other site. Each new link closes the previous one, which a network fault may
   * have left open. There is only one standby, so the previous link cannot still be needed.
   */
  private async accept(server: FeedServer, { signal }: Task): Promise<void> {
    for (;;) {
      const link = await server.accept(signal);
      this.session?.stop();
      const task = new Task();
      this.session = task;
      task.spawn(link.closed.then((reason) => Promise.reject(reason)));
      task.spawn(this.serve(task.own(link), task));
    }
  }

  private async serve(link: ReplicaLink, task: Task): Promise<void> {
    const choose = async (mayWait: boolean) => {
      const { infos } = await this.local.observe();
      const ordinal = chooseReplica(infos, link.requested, mayWait);
      if (ordinal === undefined) throw new Error('No replica is available for the other site to replicate from.');
      return { ordinal, replicationId: infos[ordinal]?.get('master_replid') };
    };
    const waiting = { delayMs: RETRY_MS, timeoutMs: RESUME_TIMEOUT_MS, signal: task.signal };
    const { ordinal, replicationId } = await retry(() => choose(true), waiting).catch(() => choose(false));
    task.signal.throwIfAborted();
    const source = task.own(await SourceLink.open(this.local.server(ordinal), { from: link.requested }));
    // A promoted replica gets a new replication ID, and closes the links that it had before.
    if (source.position.replicationId !== replicationId) throw new Error('The replica has been promoted.');
    if (source.isFullSync) await link.fullSync(source.position, source.dump());
    else link.resume(source.position);
    new StreamMirror(source, link, [], task);
  }
}

/**
 * Returns the ordinal of the replica that should serve the other site. Only replicas that are connected to their master
 * qualify. A replica that can serve a partial resync from `requested` is preferred.
 * @param mayWait if true, and a partial resync may soon become possible, returns undefined instead of choosing a
 *   replica for a full sync. The caller can then retry.
 */
export function chooseReplica(
  infos: readonly (Info | undefined)[],
  requested: ReplicationPosition | undefined,
  mayWait: boolean,
): number | undefined {
  const replicas = [...infos.entries()].flatMap(([at, info]) => (info?.get('role') === 'slave' ? [{ at, info }] : []));
  const linked = replicas.filter(({ info }) => info.get('master_link_status') === 'up');
  if (!requested) return linked.at(-1)?.at;
  const resuming = linked.findLast(({ info }) => canResume(info, requested));
  const mayResumeSoon = mayWait && replicas.some(({ info }) => includesHistory(info, requested));
  return resuming?.at ?? (mayResumeSoon ? undefined : linked.at(-1)?.at);
}
