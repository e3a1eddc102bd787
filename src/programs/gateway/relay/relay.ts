import { randomUUID } from 'node:crypto';
import type { Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type CloseReason, isRelaySource, type RelayAccess } from '../../../contract/relay.js';
import type { Address } from '../../../redis/address.js';
import { type Confirmation, Confirmer, NotConfirmed, relayEndpoint } from './confirmer.js';
import { EchoDetector } from './echo-detector.js';
import type { RelayReport } from './report.js';
import { Session, type SessionOwner } from './session.js';
import { sourceAddress } from './source-address.js';

/**
 * The limit for the total size of the buffered replies of all clients. Above the limit, the relay buffers only one
 * chunk at a time for each client. Above twice the limit, the client with the largest buffer is disconnected.
 */
const MAX_TOTAL_BYTES = 16 * 1024 * 1024;
/**
 * How long forwarding of requests stays suspended after `drain()`. This gives the agent time to pause the master for a
 * switchover. Forwarding resumes sooner if the server becomes a replica.
 */
const SUSPEND_MS = 1000;

/**
 * The relay's two ports. The `master` port accepts clients only if the pod's server is a master whose replicas confirm
 * its writes. The `read` port accepts clients in that case too, and also if the server is a replica that is connected
 * to its master.
 */
export type RelayPort = 'master' | 'read';

export interface RelayOptions {
  readonly server: Address;
  /** Returns the current credentials for the relay's own connections. Called for each connection, and may throw. */
  readonly access: () => RelayAccess;
  readonly report: RelayReport;
}

/** The sessions and new clients that wait for the same confirmation from the replicas. */
interface Batch {
  /** The time at which the batch was created, in milliseconds of `performance.now()`. */
  readonly since: number;
  readonly sessions: Set<Session>;
  readonly newClients: Map<Socket, RelayPort>;
}

/**
 * The proxy between clients and the pod's server in the `durable` profile. It holds each reply until it has confirmed
 * that enough replicas have all writes. A confirmation counts only for the replies that arrived before it began. One
 * confirmation runs at a time and serves all clients. If it fails, or if the server's role or replication ID has
 * changed, all connections are closed.
 *
 * A new client also waits for a confirmation. This ties its session to the current server process and replication ID,
 * so that a reply from before a restart or a full sync is never confirmed afterwards.
 */
export class Relay implements SessionOwner {
  bufferedBytes = 0;
  readonly sessions = new Set<Session>();
  readonly drainToken = randomUUID();
  private readonly echoes = new EchoDetector(this.sessions, () =>
    relayEndpoint(this.options.server, this.options.access()),
  );
  private admitted = 0;
  private confirmer?: Confirmer;
  private term?: string;
  private next?: Batch;
  private running?: Promise<void>;
  private isSuspended = false;
  private resumeTimer?: NodeJS.Timeout;

  constructor(private readonly options: RelayOptions) {}

  /** @param client a socket that is paused and allows half-open connections */
  accept(client: Socket, port: RelayPort): void {
    client.on('error', () => client.destroy());
    // If a replica replicates through the relay and announces one of the relay's ports, Sentinel connects to the
    // relay's own source address. Such connections are refused.
    if (isRelaySource(client.localAddress ?? '')) client.destroy();
    else this.nextBatch().newClients.set(client, port);
  }

  /**
   * Briefly stops forwarding requests, and resolves once all outstanding replies have been released to the clients.
   *
   * Call this before a switchover pauses the master. A paused master cannot confirm writes, so writes that are still
   * unconfirmed at the pause would appear to fail.
   */
  async drain(): Promise<void> {
    this.suspend(true);
    // Requests may still be on their way to the server. Their replies arrive during this confirmation.
    this.nextBatch();
    while (this.running) {
      await this.running;
      // Such a reply may be read after the confirmation's own reply, in the same turn. It then starts another batch.
      await nextTurn();
    }
    clearTimeout(this.resumeTimer);
    this.resumeTimer = setTimeout(() => this.suspend(false), SUSPEND_MS);
  }

  close(): void {
    clearTimeout(this.resumeTimer);
    this.confirmer?.close();
    for (const session of this.sessions) session.destroy();
  }

  holds(session: Session): void {
    this.nextBatch().sessions.add(session);
  }

  buffered(bytes: number): void {
    this.bufferedBytes += bytes;
    if (bytes <= 0 || this.bufferedBytes <= 2 * MAX_TOTAL_BYTES) return;
    const largest = [...this.sessions].reduce((one, other) => (other.bufferedBytes > one.bufferedBytes ? other : one));
    largest.destroy();
    this.options.report.closed('overflow', 1, 'too many clients read their replies too slowly');
  }

  isFull(): boolean {
    return this.bufferedBytes >= MAX_TOTAL_BYTES;
  }

  ended(session: Session): void {
    this.sessions.delete(session);
  }

  private suspend(isSuspended: boolean): void {
    clearTimeout(this.resumeTimer);
    this.isSuspended = isSuspended;
    for (const session of this.sessions) session.suspend(isSuspended);
  }

  private nextBatch(): Batch {
    this.next ??= { since: performance.now(), sessions: new Set(), newClients: new Map() };
    this.running ??= this.run();
    return this.next;
  }

  private async run(): Promise<void> {
    do {
      // All replies that arrive in this turn of the event loop share the confirmation.
      await nextTurn();
      const batch = this.next as Batch;
      this.next = undefined;
      await this.serve(batch);
    } while (this.next);
    this.running = undefined;
  }

  private async serve({ since, sessions, newClients }: Batch): Promise<void> {
    const { report } = this.options;
    for (const session of sessions) session.cover();
    try {
      const { role, term } = await this.confirm(since);
      if (term !== this.term) this.closeSessions('role-changed', "the server's role or replication ID has changed");
      this.term = term;
      if (role === 'replica' && this.isSuspended) this.suspend(false);
      for (const session of sessions) this.release(session);
      if (role === 'master') report.confirmed((performance.now() - since) / 1000);
      for (const [client, port] of newClients) this.admit(client, port, role);
    } catch (error) {
      const reason = error instanceof NotConfirmed ? error.reason : 'server-unavailable';
      const { message } = error as Error;
      this.confirmer?.close();
      this.closeSessions(reason, message);
      for (const client of newClients.keys()) client.destroy();
      report.closed(reason, newClients.size, message);
    }
  }

  private release(session: Session): void {
    session.release();
    // A client that waits for each reply has received nothing during its confirmation, so it never causes a check.
    if (session.isHolding || session.isEchoing) this.echoes.check();
  }

  private async confirm(since: number): Promise<Confirmation> {
    if (this.confirmer?.isClosed !== false) {
      this.closeSessions('server-unavailable', "the relay's connection to the server was closed");
      this.confirmer = new Confirmer(this.options.server, this.options.access(), this.drainToken);
    }
    const { confirmer } = this;
    const { required, timeoutMs } = confirmer.access;
    let isLate = false;
    const abort = () => {
      isLate = true;
      confirmer.close();
    };
    const timer = setTimeout(abort, Math.max(1, since + timeoutMs - performance.now()));
    try {
      return await confirmer.confirm();
    } catch (error) {
      if (!isLate) throw error;
      throw new NotConfirmed(
        'unconfirmed',
        `fewer than ${required} of the replicas confirmed the writes within ${timeoutMs} ms`,
      );
    } finally {
      clearTimeout(timer);
    }
  }

  private admit(client: Socket, port: RelayPort, role: Confirmation['role']): void {
    if (client.destroyed) return;
    if (port === 'master' && role !== 'master') {
      client.destroy();
      this.options.report.closed(
        'not-master',
        1,
        'a client connected to the master-only port, but this server is a replica',
      );
      return;
    }
    const localAddress = sourceAddress(this.admitted++);
    const session = new Session(client, { ...this.options.server, localAddress }, this);
    this.sessions.add(session);
    if (this.isSuspended) session.suspend(true);
  }

  private closeSessions(reason: CloseReason, message: string): void {
    const closed = [...this.sessions].filter((session) => session.close());
    this.options.report.closed(reason, closed.length, message);
  }
}
