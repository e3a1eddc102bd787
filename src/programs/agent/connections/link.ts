import { Connection } from '../../../redis/connection.js';
import type { Outcome, Reply } from '../../../redis/outcome.js';
import { LIMITS, type ParserLimits } from '../../../redis/parser.js';
import type { LinkCredentials } from '../secrets/accounts.js';
import type { EndpointResolver } from '../secrets/tls-store.js';

export interface LinkProps {
  readonly host: string;
  readonly port: number;
  readonly keys: LinkCredentials;
  /** Maps the address to the endpoint to connect to. */
  readonly endpointOf: EndpointResolver;
  /** The agent's clock, in milliseconds. */
  now(): number;
  /** The commands to send first on each new connection. */
  readonly setup?: readonly (readonly string[])[];
  onReady?(): void;
  /** Called when the connection closes. `wasEstablished` is true if it had been established. */
  onClosed?(wasEstablished: boolean): void;
  onPush?(push: readonly Reply[]): void;
}

type OutcomeCallback = (outcome: Outcome) => void;

/**
 * The timeout for the TCP connection, the TLS handshake and `AUTH` together. A lost packet is resent only after one
 * second, so waiting longer is no faster than a new attempt.
 */
export const CONNECT_TIMEOUT_MS = 1000;
export const REQUEST_TIMEOUT_MS = 1000;

/**
 * The size limits for replies that the agent parses. The largest expected reply is `CLIENT LIST`, about 4 MiB with
 * 10,000 clients. The agent has a heap of only 48 MiB, and a peer may be hostile.
 */
export const AGENT_LIMITS: ParserLimits = { ...LIMITS, replyBytes: 6 * 1024 * 1024 };

interface SentCommand {
  readonly args: readonly string[];
  readonly timeoutMs?: number;
}

interface LinkSession {
  readonly connection: Connection;
  readyAt?: number;
  /** Whether the agent closed this connection because the peer did not reply. */
  isAborted: boolean;
}

/**
 * A connection to a server or Sentinel that is opened on demand. If it closes, the next command reopens it. During a
 * password rotation, it tries the second password if the first is rejected.
 */
export class Link {
  private session?: LinkSession;
  /** Whether to log in with the second password (`accepted`) instead of the first (`used`). */
  private usesSecondPassword = false;

  constructor(private readonly props: LinkProps) {}

  /** The time at which the current connection was established. Undefined if there is none. */
  get connectedSince(): number | undefined {
    return this.session?.readyAt;
  }

  /**
   * Sends a command and calls `done` exactly once.
   * @param timeoutMs how long to wait for the reply. By default, waits until the reply arrives or the connection
   *   closes.
   */
  ask(args: readonly string[], done: OutcomeCallback, timeoutMs?: number): void {
    const attempts = this.props.keys.accepted === undefined ? 1 : 2;
    this.send({ args, timeoutMs }, done, attempts);
  }

  /** Like `ask()`, but returns the outcome as a promise, and always has a timeout. */
  request(args: readonly string[], timeoutMs = REQUEST_TIMEOUT_MS): Promise<Outcome> {
    return new Promise((resolve) => this.ask(args, resolve, timeoutMs));
  }

  /** Sends a command, and returns its reply. Returns undefined if the command fails. */
  async replyTo(args: readonly string[], timeoutMs?: number): Promise<Reply | undefined> {
    const outcome = await this.request(args, timeoutMs);
    return outcome.kind === 'reply' ? outcome.reply : undefined;
  }

  /** Sends commands in one pipeline, and returns whether all of them have succeeded. */
  async runAll(commands: readonly (readonly string[])[], timeoutMs?: number): Promise<boolean> {
    const outcomes = await Promise.all(commands.map((command) => this.request(command, timeoutMs)));
    return outcomes.every(({ kind }) => kind === 'reply');
  }

  /** Closes the connection. Each pending command gets the outcome `silent` (no reply). */
  abort(): void {
    const { session } = this;
    if (!session) return;
    session.isAborted = true;
    this.end(session);
    session.connection.close();
  }

  private send(query: SentCommand, done: OutcomeCallback, attempts: number): void {
    this.session ??= this.open();
    const { session } = this;
    const { args, timeoutMs } = query;
    void session.connection.send(args, timeoutMs).then((outcome) => {
      if (outcome.kind === 'denied' && session.readyAt === undefined && attempts > 1) {
        if (this.session === undefined || this.session === session) this.usesSecondPassword = !this.usesSecondPassword;
        this.end(session);
        this.send(query, done, attempts - 1);
        return;
      }
      done(session.isAborted ? { kind: 'silent', afterMs: 0 } : outcome);
    });
  }

  private open(): LinkSession {
    const { host, port, keys, endpointOf, setup, onPush } = this.props;
    const password = this.usesSecondPassword && keys.accepted !== undefined ? keys.accepted : keys.used;
    const connection = Connection.open(
      { ...endpointOf(host, port), user: keys.user, password, connectTimeoutMs: CONNECT_TIMEOUT_MS },
      {
        setup,
        limits: AGENT_LIMITS,
        onPush,
        onClosed: () => {
          this.end(session);
          this.props.onClosed?.(session.readyAt !== undefined);
        },
      },
    );
    const session: LinkSession = { connection, isAborted: false };
    void connection.ready.then((outcome) => {
      if (connection.state !== 'ready') return;
      session.readyAt = this.props.now();
      if (outcome.kind === 'reply' || outcome.kind === 'error') this.props.onReady?.();
    });
    return session;
  }

  private end(session: LinkSession): void {
    if (this.session === session) this.session = undefined;
  }
}
