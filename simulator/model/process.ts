import type { EventQueue, ScheduledEvent } from './events.js';
import { type Channel, COMMANDS, REPLICATION, type SimulatedNetwork } from './network.js';
import type { PortName } from './packet-filter.js';

/** Input that is queued while a process is stalled or busy. `refused` is called if the process exits first. */
interface Waiting {
  readonly run: () => void;
  readonly refused?: () => void;
  readonly channel: Channel;
}

/** The result of the TLS handshake and authentication. */
export type HandshakeResult = 'in' | 'denied' | 'untrusted';

/** A client or process at the other end of a connection to a `Process`. It is notified when that `Process` exits. */
export interface ProcessPeer {
  readonly host: number;
  /**
   * The channel on which this peer is notified of the exit. The notification arrives after that channel's earlier data.
   * @default COMMANDS
   */
  readonly channel?: Channel;
  /**
   * Called when the connections to `process` close. `life` identifies the run of the process that had accepted them.
   */
  closed(process: Process, life: number): void;
}

/**
 * A server or Sentinel process, which can run, stall (SIGSTOP), block and exit. Input that arrives while the process is
 * stalled or busy is queued. The process later handles that input first and in order, even if the sender has timed out.
 */
export abstract class Process {
  abstract readonly port: PortName;
  alive = false;
  /** The number of times that the process has started. It identifies the current run of the process. */
  life = 0;
  startedAt = 0;
  /** The time at which the current stall began. Undefined if the process is not stalled. */
  stoppedAt?: number;
  /** The start and end of the last completed stall. */
  stalled?: { readonly since: number; readonly until: number };
  /** The passwords that the process uses and accepts. */
  passwords: SimulatedPasswords = { used: '' };
  certificate: CertificateModel = { id: '', expiresAt: Number.POSITIVE_INFINITY };
  protected busyUntil = 0;
  /** The start time of the latest busy period, in which the process was blocked (for example by an fsync). */
  private busySince = 0;
  private previousBusySince = 0;
  private isBusyAgain = false;
  private stops = 0;
  private inbox: Waiting[] = [];
  /** The timer that handles the queued input when the busy period ends. */
  private waking?: ScheduledEvent = undefined;
  private readonly peers: ProcessPeer[] = [];

  constructor(
    protected readonly events: EventQueue,
    readonly network: SimulatedNetwork,
    readonly host: number,
  ) {}

  get stopped(): boolean {
    return this.stops > 0;
  }

  /** Whether the process would reply immediately. */
  get responsive(): boolean {
    return this.alive && this.stops === 0 && this.busyUntil <= this.events.now;
  }

  /** How long the process has been blocked in its current system call, in milliseconds. */
  get blockedMs(): number {
    return this.busyUntil > this.events.now ? this.events.now - this.busySince : 0;
  }

  /** How long a request can have waited, in milliseconds. One that arrives during an fsync also waits for the next. */
  get longestWaitMs(): number {
    return this.blockedMs > 0 && this.isBusyAgain ? this.events.now - this.previousBusySince : this.blockedMs;
  }

  /** Whether PING gets an error that Sentinel treats as a failure. */
  get refusesPing(): boolean {
    return false;
  }

  /** Whether the process has replied to a request that arrived at the time `at`. */
  hasAnswered(at: number): boolean {
    return this.alive && (this.responsive || this.previousBusySince >= at);
  }

  setCredentials({ passwords, certificate }: Credentials): void {
    this.passwords = passwords;
    this.certificate = certificate;
  }

  /**
   * Returns the result of a TLS handshake and login with the given passwords. A connection within a pod skips the
   * certificate check.
   */
  handshake({ used, accepted }: SimulatedPasswords, isWithinPod = false): HandshakeResult {
    if (!isWithinPod && this.certificate.expiresAt <= this.events.now) return 'untrusted';
    const { passwords } = this;
    const takes = (password: string | undefined) =>
      password !== undefined && (password === passwords.used || password === passwords.accepted);
    return takes(used) || takes(accepted) ? 'in' : 'denied';
  }

  watch(peer: ProcessPeer): void {
    this.peers.push(peer);
  }

  /**
   * Handles input by calling `run`, now or later if the process is stalled or busy. Calls `refused` instead if the
   * process has exited, or has restarted since the sender connected.
   * @param life The process's start count (`Process.life`) when the sender connected.
   */
  receive(run: () => void, refused?: () => void, life = this.life, channel: Channel = COMMANDS): void {
    if (!this.alive || life !== this.life) refused?.();
    else if (this.stops > 0 || this.busyUntil > this.events.now || this.inbox.length > 0) {
      this.inbox.push({ run, refused, channel });
      this.wakeWhenFree();
    } else this.turn(run);
  }

  /** Sends a reply on a connection that this process accepted at the time `since`. */
  send(to: number, run: () => void, since?: number, bytes = 0): void {
    this.network.send(this.host, to, run, since, COMMANDS, this, bytes);
  }

  protected get readsReplicationFirst(): boolean {
    return false;
  }

  /** Runs one iteration of the event loop. */
  protected turn(run: () => void): void {
    run();
  }

  /** Blocks the process for `ms` milliseconds, as an fsync does. */
  occupy(ms: number): void {
    const until = this.events.now + ms;
    if (until <= this.busyUntil) return;
    if (this.busyUntil <= this.events.now) {
      this.isBusyAgain = this.busyUntil === this.events.now;
      this.previousBusySince = this.busySince;
      this.busySince = this.events.now;
    }
    this.busyUntil = until;
    this.waking?.cancel();
    this.waking = undefined;
    if (this.inbox.length > 0) this.wakeWhenFree();
  }

  /** Schedules the queued input for the end of the busy period. */
  private wakeWhenFree(): void {
    if (this.waking !== undefined || this.busyUntil <= this.events.now) return;
    this.waking = this.events.at(this.busyUntil, () => {
      this.waking = undefined;
      this.wake();
    });
  }

  private wake(): void {
    if (this.stops > 0 || !this.alive) return;
    if (this.busyUntil > this.events.now) return;
    const { inbox } = this;
    if (inbox.length === 0) return;
    this.inbox = [];
    // Order is preserved within a channel, but either channel may be read first.
    const first: Channel = this.readsReplicationFirst ? REPLICATION : COMMANDS;
    this.turn(() => {
      for (const { run, channel } of inbox) if (channel === first) run();
      for (const { run, channel } of inbox) if (channel !== first) run();
    });
  }

  /**
   * Suspends the process, like SIGSTOP, and returns a function that resumes it. If several stalls overlap, the process
   * resumes when the last stall ends.
   */
  stop(): () => void {
    const { life } = this;
    if (this.stops++ === 0) this.stoppedAt = this.events.now;
    return () => {
      if (this.life !== life || !this.alive || --this.stops > 0) return;
      const stoppedAt = this.stoppedAt as number;
      this.stoppedAt = undefined;
      this.stalled = { since: stoppedAt, until: this.events.now };
      this.wake();
      this.resumed();
    };
  }

  /** Called when a stall ends, after the queued input is handled. */
  protected resumed(): void {}

  protected begin(): void {
    this.alive = true;
    this.life++;
    this.startedAt = this.events.now;
    this.stops = 0;
    this.stoppedAt = undefined;
    this.stalled = undefined;
    this.busyUntil = 0;
    this.busySince = 0;
    this.previousBusySince = 0;
  }

  /** Terminates the process. If `silently` is true, peers do not see their connections close, as in a node loss. */
  end(silently = false): void {
    if (!this.alive) return;
    this.alive = false;
    this.busyUntil = 0;
    this.waking?.cancel();
    this.waking = undefined;
    const { inbox } = this;
    this.inbox = [];
    for (const { refused } of inbox) refused?.();
    this.network.filter.discard(({ from, listener }) => from === this.host && listener.port === this.port);
    this.ended();
    if (silently) return;
    const { life } = this;
    for (const peer of this.peers) {
      this.network.send(this.host, peer.host, () => peer.closed(this, life), undefined, peer.channel, this);
    }
  }

  abstract get name(): string;

  protected abstract ended(): void;
}

/** The password used for outgoing connections, and a second one that is also accepted during a rotation. */
export interface SimulatedPasswords {
  readonly used: string;
  readonly accepted?: string;
}

export interface CertificateModel {
  readonly id: string;
  /** The expiry time, in simulated milliseconds. */
  expiresAt: number;
}

/** The passwords and certificate that a process runs with. */
export interface Credentials {
  readonly passwords: SimulatedPasswords;
  readonly certificate: CertificateModel;
}
