import type { CloseReason, RelayAccess } from '../../../contract/relay.js';
import { describe, type Failure } from '../../../redis/outcome.js';
import { CleanReads, type ReadCallback } from './clean-reads.js';
import { GroupCommit } from './group-commit.js';
import type {
  FileExtent,
  NewClient,
  RelayHost,
  RelayLink,
  RelaySession,
  ReplicationView,
  WaitCommand,
  WaitResult,
} from './host.js';
import { type Batch, Orphans, sessionsOf } from './orphans.js';
import { PeerWatch } from './peer-watch.js';
import { hasWritten, nextWait } from './rules.js';

/** How long replies wait while most other servers are down, or while a replica's own server stalls. */
const MAX_STALL_MS = 30_000;
/** A longer wait for the server counts as a stall. During a stall, the relay looks for a new master this often. */
const STALL_MS = 250;
const RETRY_MS = 10;
const NEW_MASTER_POLL_MS = 25;
/** How long requests stay suspended after a drain, so that the agent has time to pause the master. */
const SUSPEND_MS = 1000;
/**
 * After this many confirmations with writes, the relay expects another write. If it is wrong, a read takes one more round
 * trip. With 1, that would apply to every read of a client that alternates between reads and writes.
 */
const STEADY_WRITES = 2;
/** After a faster fsync, asking the replicas for theirs again costs more than it saves. */
const MIN_ACK_REQUEST_MS = 0.8;
/** The errors for commands that were not executed. Clients know their first words from the server. */
const NO_MAJORITY = 'NOREPLICAS Not enough good replicas to confirm a reply.';
const NOT_MASTER = "READONLY You can't write against a read only replica. This port serves only the master's clients.";
const UNAVAILABLE = 'MASTERDOWN This server is not the master, and is not connected to one.';
const TENURE_ENDED = "the server's role or replication ID has changed";

/** A command that the relay has added to the replication stream, behind everything on which a batch's replies depend. */
interface Marker {
  /** The marker also covers all earlier batches. */
  readonly batch: Batch;
  /** The master's offset just before the marker. Infinite until it has been read. */
  offset: number;
  /** The version of the master's file at that offset. */
  fileVersion?: string;
  extent?: FileExtent;
  /** The relay's fsync of that file. */
  flush?: 'running' | 'done' | 'failed';
  afterFlush?: () => void;
  isPublished: boolean;
}

/**
 * Decides when the clients of a `durable` topology get their replies. It does no I/O, so it also runs in the simulator.
 *
 * A reply is released only once a majority has confirmed a marker that was sent after the reply arrived. One
 * confirmation runs at a time, and serves all clients. Timers decide only when to forward and when to give up.
 * `CleanReads` releases most reads sooner.
 *
 * A tenure is a period in which the server keeps its role and replication ID. Each session belongs to one tenure, so a
 * reply from before a restart or a full sync is never confirmed afterwards. When a tenure ends, its held replies are
 * released only if the new master has inherited their data.
 */
export class Relay {
  private readonly sessions = new Set<RelaySession>();
  private tenure?: ReplicationView;
  private access: RelayAccess = { peers: [], required: Infinity, timeoutMs: 0 };
  private batches: Batch[] = [];
  /** The last of `batches`, until the offset is requested for it. */
  private openBatch?: Batch;
  private orphans?: Orphans;
  private closeOrphans = (): void => {};
  /** Identifies the running confirmation. The results of any other are ignored. */
  private confirmation?: object;
  private link?: RelayLink;
  /**
   * Sends markers while `link` is blocked, because a reply without a marker cannot survive a crash. The links then swap
   * roles. The replicas have processed the marker by that time, so its confirmation takes one round trip instead of two.
   */
  private spareLink?: RelayLink;
  /** The last marker that `spareLink` has sent, unless it has failed. */
  private nextMarker?: Marker;
  /** The `fileVersion` of the last confirmed marker. A majority has that data on disk. */
  private confirmedVersion?: string;
  /** The number of confirmations in a row that may have included a write. */
  private writesInARow = 0;
  private readonly groups: GroupCommit;
  private readonly reads: CleanReads;
  private isScheduled = false;
  private isWatching = false;
  /** Whether no reply has arrived since the last request was forwarded. */
  private awaitsReply = false;
  /** Whether the last wait found fewer peers connected than a confirmation needs. */
  private lacksReplicas = false;
  private lastTicket = 0;
  private readonly peers: PeerWatch;
  private readonly drains: (() => void)[] = [];
  private suspension?: object;

  constructor(private readonly host: RelayHost) {
    this.groups = new GroupCommit(host);
    this.peers = new PeerWatch(host);
    this.reads = new CleanReads(host, () => this.openBatch?.ticket ?? this.lastTicket + 1);
  }

  /** How long the oldest reply or new client has waited, or 0. */
  get waitedMs(): number {
    const [oldest] = this.batches;
    return oldest ? this.host.now() - oldest.since : 0;
  }

  /** Connects to the server if necessary. Call it before a new client does, because clients can use up `maxclients`. */
  prepare(): void {
    if (this.link?.isClosed !== false) this.collect();
  }

  /** Admits or refuses a client after the next confirmation. */
  accept(client: NewClient): void {
    this.collect().clients.push(client);
  }

  /** Calls `forward` when the request that just arrived should go to the server. */
  submit(forward: () => void, mayWrite: () => boolean): void {
    this.watch();
    this.groups.submit(() => {
      this.awaitsReply = true;
      forward();
    }, mayWrite);
  }

  /**
   * Checks a reply that has just arrived and depends only on these keys, and calls `done` later. Returns false instead if
   * the reply must be held.
   */
  check(session: RelaySession, keys: readonly string[], done: ReadCallback): boolean {
    if (this.tenure?.role !== 'master' || this.suspension || !this.sessions.has(session)) return false;
    this.awaitsReply = false;
    return this.reads.check(keys, this.access, done);
  }

  /**
   * Returns a positive ticket for the reply that just arrived. Calls `release` with that ticket once the reply is safe to
   * send, or else closes the session. Keeps the order.
   */
  hold(session: RelaySession, release: (ticket: number) => void): number {
    if (!this.sessions.has(session)) return Infinity;
    this.awaitsReply = false;
    const { replies, ticket } = this.collect();
    replies.push({ session, release });
    return ticket;
  }

  /** Records the master's offset just after the write whose reply a session has held last. */
  noteWrite(session: RelaySession, offset: number): void {
    const isOwn = (reply: { readonly session: RelaySession }) => reply.session === session;
    const last = this.batches.findLast(({ replies }) => replies.some(isOwn))?.replies.findLast(isOwn);
    if (last) last.offset = offset;
  }

  ended(session: RelaySession): void {
    this.sessions.delete(session);
  }

  /**
   * Briefly stops forwarding requests, and calls `done` once no reply is outstanding. Call this before a switchover
   * pauses the master, because a paused master cannot confirm its last writes.
   */
  drain(done: () => void): void {
    // The agent waits one second for a drain. A drain that takes longer must not keep SCRIPT KILL from the server.
    this.suspend(2 * SUSPEND_MS);
    this.groups.startGroup();
    this.drains.push(done);
    // Requests may still be on their way to the server. Their replies arrive during this confirmation.
    this.collect();
  }

  close(): void {
    this.fail('server-unavailable', 'the gateway is stopping');
    this.closeOrphans();
  }

  private collect(): Batch {
    if (this.openBatch) return this.openBatch;
    this.openBatch = { ticket: ++this.lastTicket, since: this.host.now(), replies: [], clients: [] };
    this.batches.push(this.openBatch);
    this.schedule();
    this.watch();
    return this.openBatch;
  }

  /** Continues after this turn of the event loop, so that all replies of the turn share a batch, and delay a drain. */
  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    this.host.defer(() => {
      this.isScheduled = false;
      try {
        if (this.confirmation) this.markAhead();
        else if (this.batches.length > 0) this.confirm();
        else if (this.drains.length > 0) this.finishDrain();
      } catch (error) {
        this.fail('server-unavailable', (error as Error).message);
      }
    });
  }

  private openLink(): RelayLink {
    if (this.link?.isClosed === false) return this.link;
    // Unlike a master, a replica can have the same replication ID again after a restart or a time as master.
    if (this.tenure?.role === 'replica') this.endTenure('server-unavailable', 'the server closed the connection');
    this.access = this.host.access();
    // Each tenure starts with a new link, and the new settings may require another majority.
    this.confirmedVersion = undefined;
    this.link = this.host.connect();
    return this.link;
  }

  private confirm(): void {
    const link = this.openLink();
    const { nextMarker, spareLink } = this;
    this.nextMarker = undefined;
    if (this.tenure?.role !== 'master') {
      const covered = this.batches.length;
      this.confirmation = {};
      this.openBatch = undefined;
      link.info(
        this.ifSameTenure(this.confirmation, (view) => this.checkRole(view, covered)),
        false,
      );
    } else if (nextMarker && spareLink?.isClosed === false) {
      [this.link, this.spareLink] = [spareLink, link];
      this.waitForMajority(spareLink, nextMarker);
    } else this.waitForMajority(link, this.mark(link, this.tenure));
  }

  private markAhead(): void {
    const { tenure, openBatch, nextMarker } = this;
    if (tenure?.role !== 'master' || !openBatch?.replies.length || nextMarker?.isPublished === false) return;
    if (this.spareLink?.isClosed !== false) this.spareLink = this.host.connect();
    this.nextMarker = this.mark(this.spareLink, tenure);
  }

  private mark(link: RelayLink, tenure: ReplicationView): Marker {
    const sentAt = this.host.now();
    const marker: Marker = { batch: this.batches.at(-1) as Batch, offset: Infinity, isPublished: false };
    this.openBatch = undefined;
    const discard = (failure: Failure) => {
      if (this.nextMarker === marker) this.nextMarker = undefined;
      if (this.confirmation === marker) this.retryOrFail(failure);
    };
    link.info((view) => {
      if ('kind' in view) discard(view);
      else if (isSameTenure(tenure, view)) {
        marker.offset = view.offset;
        marker.fileVersion = view.fileVersion;
        marker.batch.offset ??= view.offset;
        marker.extent = view.fileSize;
        if (hasWritten(this.confirmedVersion, view.fileVersion)) this.flush(marker, this.host.now() - sentAt);
      } else if (this.tenure === tenure) this.endTenure('role-changed', TENURE_ENDED);
    }, true);
    link.publish((failure) => {
      marker.isPublished = !failure;
      if (failure) discard(failure);
      else if (this.openBatch) this.schedule();
    });
    return marker;
  }

  /** @param waitedMs how long the marker has waited for the server, which may have run the fsync itself */
  private flush(marker: Marker, waitedMs: number): void {
    marker.flush = 'running';
    if (marker.batch.replies.length > 0) this.groups.close();
    this.host.file.flush(marker.extent, (isOnDisk, ms) => {
      marker.flush = isOnDisk ? 'done' : 'failed';
      this.groups.observeMarker(Math.max(waitedMs, ms));
      if (this.confirmation !== marker) return;
      if (marker.afterFlush) marker.afterFlush();
      // A request that is sent now reaches the replicas just after their fsync, one round trip before that of `WAITAOF`.
      else if (ms >= MIN_ACK_REQUEST_MS) this.host.requestAcks(this.access);
    });
  }

  /**
   * Calls `next` once the marker's fsync has ended. It fails if the files' sizes prove nothing, as at the end of a rewrite.
   * It is then repeated if the server reports that its files have the writes. Otherwise, a new marker replaces this one.
   */
  private afterFlush(marker: Marker, { fsynced }: WaitResult, next: () => void): void {
    if (marker.flush === 'failed' && marker.extent !== 'appended' && fsynced?.locally) {
      marker.extent = 'appended';
      marker.flush = undefined;
    }
    if (marker.flush === undefined) this.flush(marker, 0);
    if (marker.flush === 'running') marker.afterFlush = next;
    else this.confirmLater();
  }

  private waitForMajority(link: RelayLink, marker: Marker): void {
    const { access } = this;
    const needsFsync = () => hasWritten(this.confirmedVersion, marker.fileVersion);
    const wait = (command: WaitCommand, replicas: number) => {
      const done = (result: WaitResult) => {
        const next = nextWait(result, access, marker.offset, needsFsync(), marker.flush === 'done');
        if (next === 'flush') return this.afterFlush(marker, result, () => done(result));
        if (!next) {
          this.writesInARow = needsFsync() ? this.writesInARow + 1 : 0;
          this.confirmedVersion = marker.fileVersion;
          this.reads.confirmed(marker.batch.ticket);
          return this.release(result, this.batches.indexOf(marker.batch) + 1);
        }
        this.lacksReplicas = connectedPeers(result, access) < access.required;
        wait(...next);
      };
      // Waiting for the marker's INFO would cost a second write to the server.
      const expectsFsync = marker.offset === Infinity ? this.writesInARow >= STEADY_WRITES : needsFsync();
      link.wait(command, replicas, this.ifSameTenure(marker, done), expectsFsync);
    };
    this.confirmation = marker;
    wait('WAIT', access.required);
    this.markAhead();
  }

  /** Wraps a callback so that it runs only if its confirmation is still running, and the tenure has not ended. */
  private ifSameTenure<View extends ReplicationView>(confirmation: object, next: (view: View) => void) {
    return (result: View | Failure) => {
      if (this.confirmation !== confirmation) return;
      if ('kind' in result) this.retryOrFail(result);
      else if (!this.tenure || isSameTenure(this.tenure, result)) next(result);
      else this.endTenure('role-changed', TENURE_ENDED);
    };
  }

  private checkRole(view: ReplicationView, covered: number): void {
    this.tenure ??= view;
    if (view.role === 'master') this.confirmAgain();
    else if (view.linkUp) this.release(view, covered);
    else this.fail('server-unavailable', 'this replica is not connected to a master');
  }

  private confirmAgain(): void {
    this.confirmation = undefined;
    this.schedule();
  }

  private release(view: ReplicationView, covered: number): void {
    const batches = this.batches.splice(0, covered);
    this.peers.reset();
    this.lacksReplicas = false;
    if (view.role === 'master') {
      this.host.report.confirmed((this.host.now() - (batches[0] as Batch).since) / 1000);
      this.releaseOrphans(view);
    } else if (this.suspension) this.suspend(0);
    if (!this.groups.isOpen) this.groups.released(sessionsOf(batches).size);
    for (const { replies, clients, ticket } of batches) {
      for (const { release } of replies) release(ticket);
      for (const client of clients) this.admit(client, view);
      // A session whose buffer was full reads the rest of its replies only now.
      if (replies.length > 0 && this.drains.length > 0 && this.suspension) this.collect();
    }
    this.confirmAgain();
  }

  private admit(client: NewClient, { role }: ReplicationView): void {
    if (client.port === 'master' && role !== 'master') {
      const cause = 'a client connected to the master-only port, but this server is a replica';
      this.refuse([client], 'not-master', cause, NOT_MASTER);
      return;
    }
    const session = client.admit();
    if (!session) return;
    this.sessions.add(session);
    if (this.suspension) session.suspend(true);
    session.start();
  }

  private refuse(clients: readonly NewClient[], reason: CloseReason, cause: string, error?: string): void {
    for (const client of clients) client.refuse(error);
    this.host.report.closed(reason, clients.length, cause);
  }

  private takeClients(): NewClient[] {
    return this.batches.flatMap(({ clients }) => clients.splice(0));
  }

  private retryOrFail(failure: Failure): void {
    const { tenure } = this;
    if (failure.kind === 'busy' || failure.kind === 'silent') {
      // One of the new clients may want to kill the script.
      if (tenure) for (const client of this.takeClients()) this.admit(client, tenure);
    } else if (failure.kind === 'refused' && !failure.isNotListening && tenure?.role === 'master') {
      // The agent closes connections so that clients look up the master again. New clients must do so too.
      this.refuse(this.takeClients(), 'server-unavailable', failure.message);
    } else {
      this.fail('server-unavailable', describe(failure));
      return;
    }
    this.confirmLater();
  }

  private confirmLater(): void {
    const delay = {};
    this.confirmation = delay;
    this.host.after(RETRY_MS, () => this.confirmation === delay && this.confirmAgain());
  }

  private fail(reason: CloseReason, cause: string): void {
    this.endTenure(reason, cause);
    this.refuse(this.takeClients(), reason, cause, reason === 'unconfirmed' ? NO_MAJORITY : UNAVAILABLE);
    this.batches = [];
    this.openBatch = undefined;
  }

  /** Closes all sessions, except those whose replies a new master may still confirm. New clients keep waiting. */
  private endTenure(reason: CloseReason, cause: string): void {
    const { tenure, host } = this;
    this.reads.stop();
    host.file.reset();
    const held = this.batches.map((batch) => ({ ...batch, replies: batch.replies.splice(0) }));
    const orphans = tenure && reason !== 'unconfirmed' ? new Orphans(tenure, held) : undefined;
    const close = (sessions: RelaySession[]) =>
      host.report.closed(reason, sessions.filter((session) => session.close()).length, cause);
    close([...this.sessions].filter((session) => !orphans?.sessions.has(session)));
    this.sessions.clear();
    this.groups.startGroup();
    this.awaitsReply = false;
    this.tenure = undefined;
    this.peers.reset();
    this.lacksReplicas = false;
    this.link?.close();
    this.spareLink?.close();
    this.nextMarker = undefined;
    this.confirmAgain();
    if (!orphans?.sessions.size) return;

    for (const session of orphans.sessions) session.suspend(true);
    this.closeOrphans();
    this.orphans = orphans;
    this.closeOrphans = () => {
      if (this.orphans !== orphans) return;
      this.orphans = undefined;
      close([...orphans.sessions]);
    };
    this.pollForOrphans(orphans, host.now() + this.access.timeoutMs);
  }

  private pollForOrphans(orphans: Orphans, deadline: number): void {
    this.host.after(NEW_MASTER_POLL_MS, () => {
      if (this.orphans === orphans && this.host.now() >= deadline) this.closeOrphans();
      if (this.orphans !== orphans) return;
      this.findNewMaster(orphans.tenure);
      // The pod's own server may be elected again.
      this.collect();
      this.pollForOrphans(orphans, deadline);
    });
  }

  private findNewMaster(tenure: ReplicationView): void {
    this.peers.ask(this.access.peers, tenure, (peer, view) => {
      if (this.tenure === tenure) this.fail('role-changed', `${peer} has become the master`);
      if (this.orphans?.tenure === tenure) this.releaseOrphans(view);
    });
  }

  private releaseOrphans(master: ReplicationView): void {
    this.orphans?.release(master);
    this.closeOrphans();
  }

  /** Limits the wait for a stalled server, which may be a hung or paused master that has been replaced. */
  private watch(): void {
    if (this.isWatching) return;
    this.isWatching = true;
    this.host.after(STALL_MS, () => {
      this.isWatching = false;
      // A hung server and a blocking command both cause silence. An empty batch is confirmed only in the second case.
      if (this.awaitsReply && this.batches.length === 0) {
        this.awaitsReply = false;
        this.collect();
      }
      if (this.batches.length === 0) return;
      const { tenure, waitedMs } = this;
      if (tenure?.role === 'master') this.watchMaster(tenure, waitedMs);
      else if (waitedMs >= MAX_STALL_MS) this.fail('server-unavailable', `the server stalled for ${MAX_STALL_MS} ms`);
      this.watch();
    });
  }

  /**
   * A held reply belongs to a command that was executed, so dropping it loses a popped job or makes a client repeat a write.
   * The relay therefore waits as long as no other server can have become the master.
   */
  private watchMaster(tenure: ReplicationView, waitedMs: number): void {
    const { peers, timeoutMs } = this.access;
    if (waitedMs >= STALL_MS) this.findNewMaster(tenure);
    if (waitedMs < timeoutMs) return;
    if (this.peers.haveMajority(peers, 'away')) {
      this.fail('unconfirmed', `this master has been cut off from most servers for ${timeoutMs} ms`);
      return;
    }
    if (this.lacksReplicas) this.refuseReads(tenure);
    const heldSince = this.batches.find(({ replies }) => replies.length > 0)?.since ?? Infinity;
    // A firewall that rejects packets makes running servers seem down.
    if (this.host.now() - heldSince >= MAX_STALL_MS && this.peers.haveMajority(peers, 'away', 'down'))
      this.fail('unconfirmed', `most servers have been down for ${MAX_STALL_MS} ms`);
  }

  /** Replies to the held reads with an error. New clients are admitted, because the server itself refuses their writes. */
  private refuseReads(tenure: ReplicationView): void {
    const holding = sessionsOf(this.batches);
    const refused = new Set([...holding].filter((session) => session.refuseReads(NO_MAJORITY)));
    for (const batch of this.batches) batch.replies = batch.replies.filter(({ session }) => !refused.has(session));
    for (const client of this.takeClients()) this.admit(client, tenure);
    const needed = [this.batches[0], this.openBatch, this.nextMarker?.batch, (this.confirmation as Marker)?.batch];
    this.batches = this.batches.filter((batch) => batch.replies.length > 0 || needed.includes(batch));
  }

  private finishDrain(): void {
    if (this.suspension) this.suspend(SUSPEND_MS);
    for (const done of this.drains.splice(0)) done();
  }

  /** Stops forwarding requests for `ms` milliseconds from now. 0 resumes forwarding. */
  private suspend(ms: number): void {
    const suspension = ms > 0 ? {} : undefined;
    this.suspension = suspension;
    for (const session of this.sessions) session.suspend(ms > 0);
    if (suspension) this.host.after(ms, () => this.suspension === suspension && this.suspend(0));
  }
}

function connectedPeers({ replicas }: ReplicationView, { peers }: RelayAccess): number {
  return replicas.filter(({ host, state }) => state === 'online' && peers.includes(host)).length;
}

function isSameTenure(one: ReplicationView, other: ReplicationView): boolean {
  return one.role === other.role && one.replicationId === other.replicationId;
}
