import { type BridgeStatus, claimOf, type SiteRequest, type SiteStatus } from '../../../src/contract/site.js';
import type { WriterClaim } from '../../../src/contract/writer.js';
import { decideRequest } from '../../../src/programs/bridge/decide/request.js';
import { decideRoutine, type SiteChange } from '../../../src/programs/bridge/decide/routine.js';
import { storingAgent, summarize } from '../../../src/programs/bridge/local-site.js';
import { changed, type Data, infoOf } from './data.js';
import { Refused } from './surroundings.js';
import type { Topology } from './topology.js';

const PEER_LOST_MS = 30_000;

/** One life of a bridge pod. It runs the real decisions, on a view of the other site that may be out of date. */
export class Bridge {
  /** The user's command that is running. */
  request?: SiteRequest;
  private summary: Pick<BridgeStatus, 'state' | 'text'> = { state: 'starting', text: 'Connecting to both sites.' };
  private site?: SiteStatus;
  private peer?: SiteStatus;
  private claim?: WriterClaim;
  private isLoginRefused = false;
  private repliedAt: number;
  private syncedAt?: number;
  /** The bridge and the replication ID of the stream that this site receives. */
  private stream?: { readonly from: Bridge; readonly replicationId?: string };
  private cached?: { readonly version: number; readonly data: Data; readonly status?: SiteStatus };

  /** @param other returns the other site's bridge, if it runs and the network is intact */
  constructor(
    readonly topology: Topology,
    private readonly other: () => Bridge | undefined,
  ) {
    this.repliedAt = topology.around.now;
  }

  get status(): BridgeStatus {
    const { site, peer, isLoginRefused } = this;
    const syncedAt = site?.record.role === 'active' ? undefined : (this.syncedAt ?? site?.record.syncedAt);
    const lagSeconds = this.source ? 0 : syncedAt && (this.topology.around.now - syncedAt) / 1000;
    return { version: 1, ...this.summary, site, peer, isLoginRefused, lagSeconds };
  }

  poll(): void {
    const other = this.other();
    if (other) this.repliedAt = this.topology.around.now;
    this.isLoginRefused = other !== undefined && other.topology.password !== this.topology.password;
    this.peer = this.isLoginRefused ? undefined : other?.observe();
    this.claim = this.isLoginRefused && other?.site ? claimOf(other.site) : undefined;
  }

  step(): void {
    try {
      const site = this.observe();
      if (!site) throw new Refused("This site's agents have not reported the ID of its data set yet.");
      this.site = site;
      if (site.record.role !== 'standby' || site.record.version === 0) this.syncedAt = undefined;
      if (!this.request || !this.advance(this.request, site)) this.runRoutine(site);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      if (this.request?.command === 'follow') this.request = undefined;
      this.summary = { state: 'starting', text: error.message };
    }
  }

  /** Passes the other site's new writes on to this site. */
  forward(): void {
    const { topology, source } = this;
    if (!source && topology.link === this) topology.link = undefined;
    if (!source) return;
    if (topology.data !== source.data) topology.around.replace(topology, source.data);
    if (this.site?.record.role === 'standby') this.syncedAt = topology.around.now;
  }

  beat(): void {
    const { topology } = this;
    const { heartbeats, position } = topology.data;
    if (!position || !topology.acceptsWrites || this.site?.record.role !== 'active') return;
    const earlier = heartbeats.filter(([stream]) => stream !== position.replicationId);
    const heartbeat = [position.replicationId, Math.floor(topology.around.now / 1000)] as const;
    topology.data = changed(topology.data, { heartbeats: [...earlier, heartbeat] });
  }

  /** The other site, while the replication link to it is open. */
  private get source(): Topology | undefined {
    const { stream } = this;
    const from = stream?.from.topology;
    const isOpen = this.topology.link === this && this.other() === stream?.from;
    if (isOpen && from?.data.position && from.data.position.replicationId === stream?.replicationId) return from;
    this.stream = undefined;
    return undefined;
  }

  private observe(): SiteStatus | undefined {
    const { version, data, pods, master } = this.topology;
    if (this.cached?.version === version && this.cached.data === data) return this.cached.status;
    const replica = infoOf(data, 'slave');
    const infos = pods.map((pod) => (pod?.isRunning ? (pod === master ? infoOf(data, 'master') : replica) : undefined));
    const heartbeats = infos.map((info) => (info ? [...data.heartbeats] : []));
    this.cached = { version, data, status: summarize({ agents: this.topology.statuses, infos }, heartbeats) };
    return this.cached.status;
  }

  /** Takes the next step of the user's command, and returns whether that step has changed the record. */
  private advance(request: SiteRequest, site: SiteStatus): boolean {
    const { around } = this.topology;
    const step = decideRequest(request, site, this.peer, around.now);
    if (step.do === 'finish' || step.do === 'refuse') this.request = undefined;
    if (step.do === 'refuse') around.log(`  refused: ${step.text}`);
    if (step.do !== 'save' || this.lacksHead(site)) return false;
    if (step.replace) this.topology.orderHead({ order: 'replace', keys: step.replace.keys, file: 'dump.rdb' });
    this.save(site, step.record);
    around.count(`${request.command} makes a site ${step.record.role}`);
    return true;
  }

  private runRoutine(site: SiteStatus): void {
    const { topology, peer, claim, syncedAt } = this;
    const { now } = topology.around;
    const isPeerLost = now - this.repliedAt >= PEER_LOST_MS || this.request?.command === 'force-promote';
    const { state, text, save, action } = decideRoutine(site, peer, { claim, isPeerLost, now });
    this.summary = { state: action === 'replicate' && this.source ? 'following' : state, text };
    if (this.lacksHead(site)) return;
    if (save) {
      this.save(site, save);
      topology.around.count(`the bridge makes a site ${save.role}${claim ? ' without a login' : ''}`);
    } else if (action === 'allow-start') {
      const stopped = topology.pods.filter((pod) => pod?.phase === 'active' && !pod.isRunning && pod.hold);
      for (const pod of stopped) if (pod?.setting === 'standbyOf') topology.order(pod.ordinal, { order: action });
    } else if (syncedAt !== undefined && site.record.syncedAt === undefined && !this.request && !site.isRestoring) {
      this.save(site, { ...site.record, syncedAt });
    } else if (action === 'replicate' && peer && !this.source) this.replicate(peer);
  }

  private replicate(peer: SiteStatus): void {
    const { topology } = this;
    const from = this.other();
    const { position } = from?.topology.data ?? {};
    if (!from?.topology.master || from.topology.password !== topology.password) return;
    if (position?.replicationId !== peer.position?.replicationId) return;
    topology.orderHead({ order: 'attach', host: 'bridge', port: 1, source: peer.id });
    topology.link = this;
    this.stream = { from, replicationId: position?.replicationId };
    topology.load(from.topology.data);
  }

  private save({ record }: SiteStatus, change: SiteChange): void {
    const { topology } = this;
    if (change.role !== record.role || change.follows !== record.follows) this.stream = undefined;
    if (change.syncedAt === undefined) this.syncedAt = undefined;
    const ordinal = storingAgent(topology.statuses, topology.master?.ordinal ?? -1, record);
    topology.order(ordinal ?? -1, { order: 'writer', writer: { ...change, version: record.version + 1 } });
  }

  private lacksHead({ record }: SiteStatus): boolean {
    return record.role !== 'active' && this.topology.head === undefined;
  }
}
