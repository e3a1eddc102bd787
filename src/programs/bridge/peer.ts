import { checkVersion } from '../../contract/log.js';
import { CLAIM_COMMAND, claimOf, SITE_COMMAND, SITE_STATUS_VERSION, type SiteStatus } from '../../contract/site.js';
import type { WriterClaim } from '../../contract/writer.js';
import { CommandFailed, PolledConnection } from '../../redis/client.js';
import { ask } from '../../redis/connection.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { canResume, type Info, includesHistory, type ReplicationPosition } from '../../redis/info.js';
import { FeedServer, type FeedServerOptions, type ReplicaLink } from '../replication/feed-server.js';
import { SourceLink } from '../replication/source-link.js';
import { StreamMirror } from '../replication/stream-mirror.js';
import { retry } from '../runtime/retry.js';
import { Task } from '../runtime/task.js';
import type { LocalSite } from './local-site.js';

/**
 * The timeout for a status request to the other site's bridge. That bridge needs an extra second to reply if one of its
 * site's pods is down.
 */
const PEER_TIMEOUT_MS = 3000;
/** How long nothing must reply at the other site's address before that site counts as lost. */
const PEER_LOST_MS = 30_000;

/** Polls the bridge of the other site, and keeps the last result. */
export class PeerSite {
  status?: SiteStatus;
  /** The other site's role and term, if that site refuses this site's password. */
  claim?: WriterClaim;
  isLoginRefused = false;
  /** Why `status` is undefined. */
  failure = 'It has not replied yet.';
  private readonly connection: PolledConnection;
  private repliedAt = performance.now();
  private lastPoll = Promise.resolve<SiteStatus | undefined>(undefined);

  constructor(private readonly endpoint: () => Endpoint) {
    this.connection = new PolledConnection(endpoint, PEER_TIMEOUT_MS);
  }

  /** Whether nothing has replied for 30 s. A site that refuses the login, or replies with an error, is not lost. */
  get isLost(): boolean {
    return performance.now() - this.repliedAt >= PEER_LOST_MS;
  }

  /**
   * Requests the status, after any pending request. The other bridge handles one request at a time.
   * @param ownId the ID of this site's data set
   */
  poll(ownId: string | undefined): Promise<SiteStatus | undefined> {
    this.lastPoll = this.lastPoll.then(() => this.fetchStatus(ownId));
    return this.lastPoll;
  }

  private async fetchStatus(ownId: string | undefined): Promise<SiteStatus | undefined> {
    let kind: CommandFailed['kind'] | undefined;
    try {
      const reply: SiteStatus = JSON.parse(await this.connection.ask(SITE_COMMAND));
      const status = checkVersion(reply, SITE_STATUS_VERSION);
      if (status.id === ownId) throw new Error("standbyOf.server is this site's own address.");
      this.status = status;
    } catch (error) {
      kind = error instanceof CommandFailed ? error.kind : undefined;
      this.status = undefined;
      this.failure = (error as Error).message;
    }
    if (kind !== 'refused' && kind !== 'silent') this.repliedAt = performance.now();
    this.isLoginRefused = kind === 'denied' || kind === 'untrusted';
    this.claim = kind === 'denied' ? await this.fetchClaim(ownId).catch(() => undefined) : undefined;
    return this.status;
  }

  close(): void {
    this.connection.close();
  }

  private async fetchClaim(ownId: string | undefined): Promise<WriterClaim | undefined> {
    const endpoint = { ...this.endpoint(), password: undefined, connectTimeoutMs: PEER_TIMEOUT_MS };
    const outcome = await ask(endpoint, [CLAIM_COMMAND], PEER_TIMEOUT_MS);
    if (outcome.kind !== 'reply') return undefined;
    const claim: WriterClaim = JSON.parse(String(outcome.reply));
    return claim.id !== ownId && Number.isInteger(claim.record.term) ? claim : undefined;
  }
}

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
