import type { Socket } from 'node:net';
import { type Argument, encode, encodeCommands } from './encode.js';
import { authCommand, dial, type Endpoint, needsNoPassword, outcomeOfError } from './endpoint.js';
import { type Failure, isList, kindOfError, type Outcome, type Reply } from './outcome.js';
import { Parser, type ParserLimits, ProtocolError } from './parser.js';
import { Timer } from './timer.js';

export type { Endpoint } from './endpoint.js';

export interface ConnectionOptions {
  /** Called once when the connection fails or the peer closes it. Not called after `close()`. */
  onClosed?(outcome: Failure): void;
  /** Receives Pub/Sub messages and RESP3 pushes. */
  onPush?(push: readonly Reply[]): void;
  /** Commands that are sent after authentication and before any others. Their replies are ignored. */
  readonly setup?: readonly (readonly string[])[];
  /**
   * The size limits for replies.
   * @default LIMITS
   */
  readonly limits?: ParserLimits;
  /**
   * The maximum number of commands that can await a reply. Further commands are not sent, and get the outcome `silent`.
   * @default 10000
   */
  readonly maxPending?: number;
  /**
   * How the strings in replies are decoded. `latin1` preserves binary data, with one character for each byte.
   * @default 'utf8'
   */
  readonly encoding?: 'utf8' | 'latin1';
  /**
   * Closes the connection if a command is pending and no data has moved for this many milliseconds. Unlike a command's
   * timeout, this allows for large values and long pipelines.
   * @default - no timeout
   */
  readonly idleTimeoutMs?: number;
}

export type ConnectionState = 'connecting' | 'ready' | 'closed';

type Settle = (outcome: Outcome) => void;

/** A command that awaits its reply. It stays queued after a timeout, so that later replies match their commands. */
interface Pending {
  settle?: Settle;
  timer?: Timer;
  readonly sentAt: number;
  /** The number of confirmations that a subscribe command still awaits, one per channel. */
  confirmations: number;
}

const CONFIRMATIONS = ['subscribe', 'psubscribe', 'ssubscribe'];
const MESSAGES = ['message', 'pmessage', 'smessage'];

const CONNECT_TIMEOUT_MS = 1000;
const MAX_PENDING = 10_000;

/**
 * A pipelined connection to a server or Sentinel. It never reconnects or resends a command. Each command resolves with
 * an `Outcome` and never rejects. A reply that arrives after its timeout is discarded, and later replies still match
 * their commands.
 *
 * A stall of this process does not cause false timeouts, because data that has arrived is read first.
 */
export class Connection {
  /** Resolves when the connection is established and authenticated, or has failed. */
  readonly ready: Promise<Outcome>;
  /** Resolves with the reason when the connection closes. */
  readonly closed: Promise<Failure>;
  private readonly socket: Socket;
  private readonly parser: Parser;
  private readonly openedAt = performance.now();
  private readonly pending: Pending[] = [];
  /**
   * The number of entries at the start of `pending` that have received their reply. They are removed in bulk, because a
   * `shift()` for each reply is slow on a long array.
   */
  private replied = 0;
  private settleReady: Settle = () => {};
  private settleClosed: (outcome: Failure) => void = () => {};
  private readyAt?: number;
  private ended?: Failure;
  private outbox: (readonly Argument[])[] = [];
  private flushing = false;
  /**
   * True while commands are held back until `AUTH` succeeds, so that they never run as the wrong user.
   *
   * Waiting also preserves the `maxclients` error. A full server sends that error and closes the connection at once. If
   * another command were written right after `AUTH`, that write would fail first and hide the error.
   */
  private held = false;
  private subscribed = false;
  private connectTimer?: Timer;

  /** Starts connecting and returns immediately. Commands can be sent before the connection is ready. */
  static open(endpoint: Endpoint, options: ConnectionOptions = {}): Connection {
    return new Connection(endpoint, options);
  }

  private constructor(
    readonly endpoint: Endpoint,
    private readonly options: ConnectionOptions,
  ) {
    this.ready = new Promise((resolve) => {
      this.settleReady = resolve;
    });
    this.closed = new Promise((resolve) => {
      this.settleClosed = resolve;
    });
    this.parser = new Parser((reply, push) => this.receive(reply, push), options.limits, options.encoding);
    this.socket = dial(endpoint, (chunk) => this.take(chunk));
    this.socket.on('error', (error) => this.end(outcomeOfError(error, this.waitedMs())));
    this.socket.on('close', () => this.end({ kind: 'refused', message: 'the connection was closed' }));
    if (options.idleTimeoutMs) this.closeWhenIdle(options.idleTimeoutMs);
    this.authenticate();
  }

  /** The reason why the connection has closed. Undefined while it is open. */
  get failure(): Failure | undefined {
    return this.ended;
  }

  get state(): ConnectionState {
    if (this.ended) return 'closed';
    return this.readyAt === undefined ? 'connecting' : 'ready';
  }

  /**
   * The time at which the oldest pending command began to wait for its reply, by `performance.now()`. Time spent
   * connecting is excluded, because it does not reflect the server's health. A command that timed out stays pending
   * until its reply arrives.
   */
  get oldestPendingSince(): number | undefined {
    const oldest = this.pending[this.replied];
    if (this.state !== 'ready' || !oldest) return undefined;
    return Math.max(oldest.sentAt, this.readyAt as number);
  }

  /** The peer's IP address, once connected. */
  get remoteAddress(): string | undefined {
    return this.socket.remoteAddress;
  }

  /**
   * Sends a command and resolves with its outcome. A timeout does not close the connection, and the command may still
   * run.
   * @param timeoutMs how long to wait for the reply. If omitted, there is no timeout.
   */
  send(args: readonly Argument[], timeoutMs?: number): Promise<Outcome> {
    if (this.ended) return Promise.resolve(this.ended);
    const oldest = this.pending[this.replied];
    const count = this.pending.length - this.replied;
    if (oldest && count >= (this.options.maxPending ?? MAX_PENDING)) {
      const afterMs = performance.now() - oldest.sentAt;
      return Promise.resolve({ kind: 'silent', afterMs, message: `${count} commands without a reply` });
    }
    return new Promise((settle) => this.enqueue(args, settle, timeoutMs));
  }

  /** Closes the connection. Pending commands get the outcome `refused`. */
  close(): void {
    this.finish({ kind: 'refused', message: 'the connection was closed locally' });
  }

  private closeWhenIdle(afterMs: number): void {
    this.socket.setTimeout(afterMs).on('timeout', () => {
      if (this.pending.length > 0) this.end({ kind: 'silent', afterMs });
    });
  }

  private authenticate(): void {
    const { tls, connectTimeoutMs = CONNECT_TIMEOUT_MS } = this.endpoint;
    const auth = authCommand(this.endpoint);
    this.connectTimer = new Timer(connectTimeoutMs, () => {
      if (this.readyAt === undefined) this.end({ kind: 'silent', afterMs: this.waitedMs() });
    });
    if (!auth) {
      this.socket.once(tls ? 'secureConnect' : 'connect', () => this.becomeReady({ kind: 'reply', reply: 'OK' }));
    } else {
      this.enqueue(auth, (outcome) => {
        if (this.ended) return;
        const isOpen = outcome.kind === 'error' && needsNoPassword(outcome.message);
        if (outcome.kind === 'reply' || isOpen) this.becomeReady(outcome);
        else this.end(outcome);
      });
      this.flush();
      this.held = true;
    }
    for (const command of this.options.setup ?? []) this.enqueue(command);
  }

  private becomeReady(outcome: Outcome): void {
    this.readyAt = performance.now();
    this.connectTimer?.stop();
    this.held = false;
    this.flush();
    this.settleReady(outcome);
  }

  private enqueue(args: readonly Argument[], settle?: Settle, timeoutMs?: number): void {
    const sentAt = performance.now();
    const confirmations = CONFIRMATIONS.includes(String(args[0]).toLowerCase()) ? args.length - 1 : 0;
    const entry: Pending = { settle, sentAt, confirmations };
    if (timeoutMs !== undefined) {
      const late = () => conclude(entry, { kind: 'silent', afterMs: performance.now() - sentAt });
      entry.timer = new Timer(timeoutMs, late);
    }
    this.pending.push(entry);
    this.outbox.push(args);
    if (this.flushing) return;
    // Send all commands of this tick in one write.
    this.flushing = true;
    process.nextTick(() => {
      this.flushing = false;
      this.flush();
    });
  }

  private flush(): void {
    if (this.ended || this.held || this.outbox.length === 0) return;
    const { outbox } = this;
    this.socket.write(outbox.every(isText) ? outbox.map(encode).join('') : encodeCommands(outbox));
    this.outbox = [];
  }

  private take(chunk: Buffer): void {
    if (this.ended) return;
    try {
      this.parser.take(chunk);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.end({ kind: 'refused', message: error.message });
    }
  }

  private receive(reply: Reply, push: boolean): void {
    if (this.ended) return;
    const kind = isList(reply) ? reply[0] : undefined;
    const oldest = this.pending[this.replied];
    // In RESP3, a subscription's confirmation is a push, and there is no other reply.
    if (oldest && oldest.confirmations > 0 && CONFIRMATIONS.includes(String(kind))) {
      this.subscribed = true;
      oldest.confirmations--;
      if (oldest.confirmations > 0) return;
    } else if (isList(reply) && (push || (this.subscribed && MESSAGES.includes(String(kind))))) {
      this.options.onPush?.(reply);
      return;
    }
    const outcome = outcomeOf(reply);
    if (oldest && 2 * ++this.replied >= this.pending.length) {
      this.pending.splice(0, this.replied);
      this.replied = 0;
    }
    if (oldest) conclude(oldest, outcome);
    // A server can send an error without a command, for example when it has reached `maxclients`.
    else if (outcome.kind !== 'reply') this.end(outcome);
    else this.end({ kind: 'refused', message: 'malformed reply: it arrived while no command was pending' });
  }

  /**
   * Returns how long the oldest pending command has waited, in milliseconds. If there is none, returns the age of the
   * connection.
   */
  private waitedMs(): number {
    return performance.now() - (this.oldestPendingSince ?? this.openedAt);
  }

  private end(outcome: Failure): void {
    if (this.ended) return;
    this.finish(outcome);
    this.options.onClosed?.(outcome);
  }

  private finish(outcome: Failure): void {
    if (this.ended) return;
    this.ended = outcome;
    this.connectTimer?.stop();
    this.socket.destroy();
    this.outbox = [];
    for (const entry of this.pending.splice(0)) conclude(entry, outcome);
    this.settleReady(outcome);
    this.settleClosed(outcome);
  }
}

/** Sends one command over a new connection, and then closes it. The timeout includes connecting. */
export async function ask(
  endpoint: Endpoint,
  args: readonly string[],
  timeoutMs = 1000,
  limits?: ParserLimits,
): Promise<Outcome> {
  const connectTimeoutMs = Math.min(endpoint.connectTimeoutMs ?? timeoutMs, timeoutMs);
  const connection = Connection.open({ ...endpoint, connectTimeoutMs }, { limits });
  const outcome = await connection.send(args, timeoutMs);
  connection.close();
  return outcome;
}

function isText(command: readonly Argument[]): command is readonly string[] {
  return command.every((argument) => typeof argument === 'string');
}

function conclude(entry: Pending, outcome: Outcome): void {
  const { settle, timer } = entry;
  entry.settle = undefined;
  entry.timer = undefined;
  timer?.stop();
  settle?.(outcome);
}

function outcomeOf(reply: Reply): Outcome {
  if (typeof reply !== 'object' || reply === null || isList(reply)) return { kind: 'reply', reply };
  return { kind: kindOfError(reply.error), message: reply.error };
}
