import { EventEmitter, once } from 'node:events';
import {
  BRIDGE_STATES,
  type BridgeEvent,
  type BridgeStatus,
  SITE_STATUS_VERSION,
  type SiteRequest,
  type SiteStatus,
} from '../../contract/site.js';
import type { FeedServerOptions } from '../replication/feed-server.js';
import {
  errorCount,
  NO_HEAD,
  prepareReplacement,
  type ReceivingTopologyOptions,
} from '../replication/receiving-topology.js';
import { type Logger, withoutRepeats } from '../runtime/log.js';
import { flag, gauge, type MetricSample, renderMetrics } from '../runtime/metrics.js';
import { type LagMemory, withPosition, withSample } from './decide/lag.js';
import { decideRequest, FOLLOWING, type RequestStep } from './decide/request.js';
import { decideRoutine, type SiteChange } from './decide/routine.js';
import { LocalSite, type ObservedSite, replicatedPosition } from './local-site.js';
import { PeerSite } from './peer.js';
import { PeerServer } from './peer-server.js';
import { Replication, type ReplicationOptions } from './replication.js';

export interface BridgeOptions extends ReplicationOptions {
  readonly topology: ReceivingTopologyOptions;
  /** The settings of the port to which the other site's bridge connects. */
  readonly listener: FeedServerOptions;
}

const SITE_POLL_MS = 500;
/**
 * The polling interval while a user's command, such as `promote`, is running. It is short because writes are paused
 * while the sites switch roles.
 */
const REQUEST_POLL_MS = 10;
/**
 * How long a user's command may go without progress before it fails. The timeout keeps a command from taking effect
 * long after the user has given up.
 */
const REQUEST_TIMEOUT_MS = 15_000;
const SAVE_SYNCED_AT_INTERVAL_MS = 10_000;

interface OpenRequest {
  readonly request: SiteRequest;
  readonly report: Logger<BridgeEvent>;
  readonly outcome: PromiseWithResolvers<string>;
  deadline: number;
}

/**
 * Connects this site to the other site for disaster recovery. A single loop makes all changes, so a user's command
 * never overlaps with an automatic change.
 */
export class Bridge {
  private readonly local: LocalSite;
  private readonly peerServer: PeerServer;
  private readonly peer: PeerSite;
  private readonly replication: Replication;
  private readonly wakeUps = new EventEmitter();
  private summary: Pick<BridgeStatus, 'state' | 'text'> = { state: 'starting', text: 'Connecting to both sites.' };
  private site?: SiteStatus;
  private lastHead?: number;
  private lag: LagMemory = { pending: [] };
  private open?: OpenRequest;
  private isStopped = false;

  constructor(
    options: BridgeOptions,
    private readonly log: Logger<BridgeEvent>,
  ) {
    this.local = new LocalSite(options.topology);
    this.peerServer = new PeerServer(options.listener, this.local, () => this.site);
    this.peer = new PeerSite(options.peer);
    this.replication = new Replication(options, this.local.topology, log);
  }

  get status(): BridgeStatus {
    const { site } = this;
    const { status: peer, isLoginRefused } = this.peer;
    const syncedAt = site?.record.role === 'active' ? undefined : (this.lag.syncedAt ?? site?.record.syncedAt);
    const lagSeconds = syncedAt === undefined ? undefined : Math.max(0, Math.ceil((Date.now() - syncedAt) / 100) / 10);
    return { version: SITE_STATUS_VERSION, ...this.summary, site, peer, isLoginRefused, lagSeconds };
  }

  async run(): Promise<void> {
    const logFailure = withoutRepeats((reason) =>
      this.log({ event: 'heartbeat-failed', message: `A heartbeat was not written: ${reason}` }),
    );
    await Promise.all([
      this.repeat('step', () => this.step()),
      this.repeat('poll', () => this.pollPeer()),
      this.repeat('heartbeat', () => this.local.beat().catch(({ message }: Error) => logFailure(message))),
    ]);
    for (const part of [this.peerServer, this.peer, this.local]) part.close();
    this.replication.stop();
  }

  stop(): void {
    this.isStopped = true;
    this.open?.outcome.reject(new Error('The bridge is stopping.'));
    this.wake();
  }

  /**
   * Runs a user's command, such as `promote`, and cancels any command that is still running. Resolves with a message
   * for the user, and rejects if the command fails.
   */
  submit(request: SiteRequest, report: Logger<BridgeEvent>): Promise<string> {
    this.open?.outcome.reject(new Error('This command was canceled by a newer command.'));
    const open = {
      request,
      report,
      outcome: Promise.withResolvers<string>(),
      deadline: performance.now() + REQUEST_TIMEOUT_MS,
    };
    this.open = open;
    report({ event: 'accepted', message: `Accepted the command ${request.command}.` });
    this.wake();
    return open.outcome.promise.finally(() => {
      if (this.open === open) this.open = undefined;
    });
  }

  private async repeat(name: string, work: () => Promise<void>): Promise<void> {
    while (!this.isStopped) {
      await work();
      const signal = AbortSignal.timeout(this.open ? REQUEST_POLL_MS : SITE_POLL_MS);
      await once(this.wakeUps, name, { signal }).catch(() => {});
    }
  }

  private wake(): void {
    for (const name of ['step', 'poll', 'heartbeat']) this.wakeUps.emit(name);
  }

  private async pollPeer(): Promise<void> {
    const askedAt = Date.now();
    const peer = await this.peer.poll(this.site?.id);
    const hasAllWrites = peer?.record.role === 'active' || (peer?.record.role === 'demoted' && peer.isSettled);
    if (peer?.position && hasAllWrites) this.lag = withSample(this.lag, { askedAt, position: peer.position });
    this.wakeUps.emit('step');
  }

  private async step(): Promise<void> {
    const { open } = this;
    let problem = '';
    try {
      await this.peerServer.listen();
      const observed = await this.local.observe();
      this.measure(observed);
      const step = open && (await this.advance(open, observed));
      problem = step?.text ?? '';
      if (step?.do !== 'save') await this.runRoutine(observed);
    } catch (error) {
      problem = (error as Error).message;
      // A failed `follow` is not retried, because each retry would make a server fork, and could leave another dump.
      if (open?.request.command === 'follow') open.outcome.reject(error as Error);
      if (!open) this.describe({ state: 'starting', text: problem });
    }
    if (open && performance.now() > open.deadline) open.outcome.reject(new Error(`The command timed out. ${problem}`));
  }

  private measure({ status, infos, head }: ObservedSite): void {
    this.site = status;
    // The link to the previous head stays open if that server's node was lost.
    if (head !== undefined && head !== this.lastHead) this.replication.stop(`Server ${head} now receives the data.`);
    this.lastHead = head ?? this.lastHead;
    const info = infos[head ?? -1];
    // A site without a stored role (version 0) is new, or has lost its volumes while the bridge kept running.
    if (status.record.role !== 'standby' || status.record.version === 0) this.lag = { pending: [] };
    else if (!info || errorCount(info) === 0)
      this.lag = withPosition(this.lag, replicatedPosition(infos, status.position));
    else if (this.replication.phase === 'streaming') {
      this.replication.stop(`A replicated command has failed. Search the log of server ${head} for CRITICAL.`);
    }
  }

  private async advance(open: OpenRequest, observed: ObservedSite): Promise<RequestStep> {
    const step = decideRequest(open.request, observed.status, this.peer.status, Date.now());
    if (step.do === 'finish') open.outcome.resolve(step.text);
    if (step.do === 'refuse') open.outcome.reject(new Error(step.text));
    if (step.do !== 'save' || this.open !== open) return step;
    if (lacksHead(observed)) return { do: 'wait', text: NO_HEAD };
    const report = (message: string) => open.report({ event: 'progress', message });
    if (step.replace) await prepareReplacement(this.local.topology, { ...step.replace, report });
    // After a dump, the agents are polled again, because their nonces are outdated. The site's record keeps the version
    // from before the dump, so the save fails if the site has changed since then.
    const { agents } = step.replace ? await this.local.observe() : observed;
    if (this.open !== open) return step;
    await this.save({ ...observed, agents }, step.record);
    report(step.text);
    // This is the last step of `follow`. Another poll could fail, and report a failure although the data is being replaced.
    if (step.replace) open.outcome.resolve(FOLLOWING);
    open.deadline = performance.now() + REQUEST_TIMEOUT_MS;
    return step;
  }

  private async runRoutine(observed: ObservedSite, isPeerCurrent = false): Promise<void> {
    const { replication } = this;
    const { status: peer, claim, failure } = this.peer;
    const { syncedAt } = this.lag;
    const { version, ...record } = observed.status.record;
    const isPeerLost = this.peer.isLost || this.open?.request.command === 'force-promote';
    const { state, text, save, action } = decideRoutine(observed.status, peer, { claim, isPeerLost, now: Date.now() });
    if (state === 'blocked' && !save && this.summary.state !== 'blocked' && !isPeerCurrent) {
      // Only a status that was read after this site's can show that the other site lacks data.
      await this.peer.poll(observed.status.id);
      return this.runRoutine(observed, true);
    }
    if (!peer) this.describe({ state, text: `${text} The other site cannot be reached: ${failure}` });
    else if (state === 'syncing' && lacksHead(observed)) this.describe({ state, text: `${text} ${NO_HEAD}` });
    else this.describe(action === 'replicate' ? replication.describe(text) : { state, text });
    if (lacksHead(observed)) return;
    if (save) return this.save(observed, save);
    if (action === 'allow-start') await this.local.allowStart(observed);
    const isDue = syncedAt !== undefined && syncedAt - (record.syncedAt ?? 0) >= SAVE_SYNCED_AT_INTERVAL_MS;
    if (isDue && !this.open && !observed.status.isRestoring) await this.local.save(observed, { ...record, syncedAt });
    if (action === 'replicate' && peer) replication.ensure(peer);
  }

  private async save(observed: ObservedSite, change: SiteChange): Promise<void> {
    const { role, follows } = observed.status.record;
    if (change.role !== role || change.follows !== follows) this.replication.stop();
    if (change.syncedAt === undefined) this.lag = { pending: [] };
    await this.local.save(observed, change);
  }

  private describe(summary: Bridge['summary']): void {
    if (summary.text !== this.summary.text) this.log({ event: 'state', message: summary.text });
    this.summary = summary;
  }
}

function lacksHead({ status, head }: ObservedSite): boolean {
  return status.record.role !== 'active' && head === undefined;
}

export function metricsOf({ state, site, peer, lagSeconds }: BridgeStatus): string {
  const states = BRIDGE_STATES.map((name): MetricSample => [{ state: name }, flag(name === state)]);
  return renderMetrics('redis_sentinel_site_', [
    gauge(
      'state',
      'The state of the site (such as active or syncing): 1 for the current state, 0 for the others.',
      states,
    ),
    gauge('active', 'Whether the site accepts writes.', site && flag(site.record.role === 'active')),
    gauge('term', 'The writer term of the site: a counter that rises with each promotion.', site?.record.term),
    gauge('lag_seconds', 'The standby is at most this many seconds behind the active site.', lagSeconds),
    gauge('peer_reachable', 'Whether the bridge of the other site replies.', flag(peer !== undefined)),
  ]);
}
