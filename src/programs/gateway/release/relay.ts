import type { CloseReason } from '../../../contract/relay.js';
import { Batches, sessionsOf } from './batches.js';
import type { ReadCallback } from './clean-reads.js';
import { Drain } from './drain.js';
import { GroupCommit } from './group-commit.js';
import type { NewClient, RelayHost, RelaySession, ReplicationView } from './host.js';
import { Orphans } from './orphans.js';
import { StallWatch } from './stall-watch.js';
import { Tenure } from './tenure.js';

/** The errors for commands that were not executed. Clients know their first words from the server. */
const NO_MAJORITY = 'NOREPLICAS Not enough good replicas to confirm a reply.';
const NOT_MASTER = "READONLY You can't write against a read only replica. This port serves only the master's clients.";
const UNAVAILABLE = 'MASTERDOWN This server is not the master, and is not connected to one.';

/**
 * Admits the clients of a `durable` topology, and keeps their replies until a rule in `rules.ts` releases them. It does no
 * I/O, so it also runs in the simulator. Timers decide only when to forward and when to give up.
 *
 * Each session belongs to one `Tenure`. When that ends, its sessions are closed, or wait as `Orphans`.
 */
export class Relay {
  private readonly batches: Batches;
  private readonly groups: GroupCommit;
  private readonly stalls: StallWatch;
  private readonly drains: Drain;
  private tenure: Tenure;
  private orphans?: Orphans;
  private isScheduled = false;

  constructor(private readonly host: RelayHost) {
    this.batches = new Batches(host, () => {
      this.schedule();
      this.stalls.start();
    });
    this.groups = new GroupCommit(host);
    this.stalls = new StallWatch(host, this.batches, () => this.tenure, {
      lacksReplicas: () => this.refuseReads(),
      giveUp: (reason, cause) => this.fail(reason, cause),
    });
    this.drains = new Drain(host, () => this.tenure.sessions.keys());
    this.tenure = this.newTenure();
  }

  /** How long the oldest reply or new client has waited, or 0. */
  get waitedMs(): number {
    return this.batches.waitedMs;
  }

  /** Connects to the server if necessary. Call it before a new client does, because clients can use up `maxclients`. */
  prepare(): void {
    if (!this.tenure.confirmer.isConnected) this.batches.collect();
  }

  /**
   * Admits a client at once if the master is working, so that its command keeps its order among those of other clients.
   * Otherwise, the client waits for a confirmation, and can still get an error for a command that was not executed.
   */
  accept(client: NewClient): void {
    if (this.admitsAtOnce) this.admit(client, this.batches.nextTicket);
    else this.batches.collect().clients.push(client);
  }

  /** Calls `forward` when the request that just arrived should go to the server. */
  submit(forward: () => void, mayWrite: () => boolean): void {
    this.stalls.start();
    this.groups.submit(() => {
      this.tenure.awaitsReply = true;
      forward();
    }, mayWrite);
  }

  /**
   * Checks a reply that has just arrived and depends only on these keys, and calls `done` later. Returns false instead if
   * the reply must be held.
   */
  check(session: RelaySession, keys: readonly string[], done: ReadCallback): boolean {
    const { tenure } = this;
    if (!tenure.isMaster || this.drains.isSuspended || !tenure.sessions.has(session)) return false;
    tenure.awaitsReply = false;
    return tenure.reads.check(keys, tenure.confirmer.access, done);
  }

  /**
   * Returns a positive ticket for the reply that just arrived. Calls `release` with that ticket once the reply is safe to
   * send, or else closes the session. Keeps the order.
   */
  hold(session: RelaySession, release: (ticket: number) => void): number {
    if (!this.tenure.sessions.has(session)) return Infinity;
    this.tenure.awaitsReply = false;
    const { replies, ticket } = this.batches.collect();
    replies.push({ session, release, offset: undefined });
    return ticket;
  }

  /** Records the master's offset just after the write whose reply a session has held last. */
  noteWrite(session: RelaySession, offset: number): void {
    const last = this.batches.lastReplyOf(session);
    if (last) last.offset = offset;
  }

  ended(session: RelaySession): void {
    this.tenure.sessions.delete(session);
  }

  /**
   * Briefly stops forwarding requests, and calls `done` once no reply is outstanding. Call this before a switchover
   * pauses the master, because a paused master cannot confirm its last writes.
   */
  drain(done: () => void): void {
    this.drains.start(done);
    this.groups.startGroup();
    // Requests may still be on their way to the server. Their replies arrive during this confirmation.
    this.batches.collect();
  }

  close(): void {
    this.fail('server-unavailable', 'the gateway is stopping');
    this.orphans?.close();
  }

  private get admitsAtOnce(): boolean {
    return this.tenure.confirmer.isEstablished && !this.drains.isSuspended && !this.stalls.isStalled;
  }

  private newTenure(): Tenure {
    return new Tenure(this.host, this.batches, this.groups, {
      schedule: () => this.schedule(),
      release: (ticket, view) => this.release(ticket, view),
      // One of the new clients may want to kill the script.
      busy: () => this.admitWaiting(),
      // The agent closes connections so that clients look up the master again. New clients must do so too.
      disconnected: (cause) => this.refuse(this.batches.takeClients(), 'server-unavailable', cause),
      ended: (reason, cause) => this.endTenure(reason, cause),
      failed: (cause) => this.fail('server-unavailable', cause),
      replaced: (tenure, peer, master) => {
        if (this.tenure === tenure) this.fail('role-changed', `${peer} has become the master`);
        if (this.orphans?.tenure === tenure) this.releaseOrphans(master);
      },
    });
  }

  /** Continues after this turn of the event loop, so that all replies of the turn share a batch, and delay a drain. */
  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    this.host.defer(() => {
      this.isScheduled = false;
      const { confirmer } = this.tenure;
      try {
        if (confirmer.isIdle && this.batches.isEmpty) this.drains.finish();
        else confirmer.proceed();
      } catch (error) {
        this.fail('server-unavailable', (error as Error).message);
      }
    });
  }

  private release(lastTicket: number, view: ReplicationView): void {
    const { tenure, groups, drains } = this;
    const { waitedMs } = this;
    const batches = this.batches.takeUpTo(lastTicket);
    tenure.peers.reset();
    tenure.reads.confirmed(lastTicket);
    if (view.role === 'master') {
      this.host.report.confirmed(waitedMs / 1000);
      this.releaseOrphans(view);
    } else drains.resume();
    if (!groups.isOpen) groups.released(sessionsOf(batches).size);
    for (const { replies, clients, ticket } of batches) {
      for (const { release } of replies) release(ticket);
      for (const client of clients) this.admit(client, ticket);
      // A session whose buffer was full reads the rest of its replies only now.
      if (replies.length > 0 && drains.isRunning) this.batches.collect();
    }
    // A later client must not overtake them.
    if (this.admitsAtOnce) this.admitWaiting();
  }

  private releaseOrphans(master: ReplicationView): void {
    this.orphans?.release(master);
    this.orphans = undefined;
  }

  /** @param ticket see `Tenure.sessions` */
  private admit(client: NewClient, ticket: number): void {
    if (client.port === 'master' && !this.tenure.isMaster) {
      const cause = 'a client connected to the master-only port, but this server is a replica';
      this.refuse([client], 'not-master', cause, NOT_MASTER);
      return;
    }
    const session = client.admit();
    if (!session) return;
    this.tenure.sessions.set(session, ticket);
    if (this.drains.isSuspended) session.suspend(true);
    session.start();
  }

  private admitWaiting(): void {
    for (const client of this.batches.takeClients()) this.admit(client, this.batches.nextTicket);
  }

  private refuse(clients: readonly NewClient[], reason: CloseReason, cause: string, error?: string): void {
    for (const client of clients) client.refuse(error);
    this.host.report.closed(reason, clients.length, cause);
  }

  /** Replies to the held reads with an error. New clients are admitted, because the server itself refuses their writes. */
  private refuseReads(): void {
    this.batches.dropReplies((session) => session.refuseReads(NO_MAJORITY));
    this.admitWaiting();
  }

  /** Ends the tenure, and refuses the new clients. */
  private fail(reason: CloseReason, cause: string): void {
    this.endTenure(reason, cause);
    this.refuse(this.batches.takeClients(), reason, cause, reason === 'unconfirmed' ? NO_MAJORITY : UNAVAILABLE);
    this.batches.clear();
  }

  /** Closes all sessions, except those whose replies a new master may still confirm. New clients keep waiting. */
  private endTenure(reason: CloseReason, cause: string): void {
    const { tenure, host } = this;
    const close = (sessions: readonly RelaySession[]) =>
      host.report.closed(reason, sessions.filter((session) => session.close()).length, cause);
    tenure.end();
    this.tenure = this.newTenure();
    const held = this.batches.takeReplies();
    const orphans = new Orphans(tenure, reason === 'unconfirmed' ? [] : held, close);
    close([...tenure.sessions.keys()].filter((session) => !orphans.sessions.has(session)));
    tenure.sessions.clear();
    this.groups.startGroup();
    this.tenure.awaitsReply = false;
    this.schedule();
    if (orphans.sessions.size === 0) return;
    this.orphans?.close();
    this.orphans = orphans;
    orphans.search(host, () => this.batches.collect());
  }
}
