import { ask, type Connection } from './connection.js';
import type { Argument } from './encode.js';
import { type Endpoint, formatAddress } from './endpoint.js';
import { type Info, infoIn, parseInfo } from './info.js';
import { describe, type Failure, type Outcome, type Reply } from './outcome.js';

/** The error of a command that was not sent, got no reply, or got an error reply. */
export class CommandFailed extends Error {
  constructor(
    message: string,
    readonly kind: Failure['kind'],
  ) {
    super(message);
  }
}

/** A connection whose commands share one timeout, and throw if they fail. It never reconnects. */
export class RedisClient {
  /** @param timeoutMs how long to wait for each reply. If omitted, there is no timeout. */
  constructor(
    protected readonly connection: Connection,
    private readonly timeoutMs?: number,
  ) {}

  get endpoint(): Endpoint {
    return this.connection.endpoint;
  }

  get address(): string {
    return formatAddress(this.endpoint);
  }

  /** Sends a command, and returns its reply. Throws if the server replies with an error, or does not reply in time. */
  ask<T extends Reply = Reply>(...command: Argument[]): Promise<T> {
    return this.execute(command) as Promise<T>;
  }

  /** Like `ask()`, for commands that have more arguments than a function call can take. */
  async execute(command: readonly Argument[]): Promise<Reply> {
    const outcome = await this.send(command);
    if (outcome.kind === 'reply') return outcome.reply;
    throw this.errorFor(outcome, command);
  }

  /** Sends a command, and returns its outcome instead of throwing. */
  send(command: readonly Argument[]): Promise<Outcome> {
    return this.connection.send(command, this.timeoutMs);
  }

  async info(section: string): Promise<Info> {
    return parseInfo(String(await this.ask('INFO', section)));
  }

  close(): void {
    this.connection.close();
  }

  protected errorFor(failure: Failure, command: readonly Argument[]): Error {
    return new Error(`${command.slice(0, 2).join(' ')} failed on ${this.address}: ${describe(failure)}.`);
  }
}

const QUERY_TIMEOUT_MS = 10_000;

/**
 * Sends one command on a new connection.
 * @throws Error - if the server does not reply, or replies with an error
 */
export async function query(server: Endpoint, ...command: string[]): Promise<Reply> {
  const outcome = await ask(server, command, QUERY_TIMEOUT_MS);
  if (outcome.kind === 'reply') return outcome.reply;
  throw new Error(`${command[0]} failed on ${server.host}:${server.port}: ${describe(outcome)}`);
}

/** Reads the default sections of INFO. The field `modules` lists the names of all modules, separated by commas. */
export async function queryInfo(server: Endpoint): Promise<Info> {
  return infoIn(String(await query(server, 'INFO')));
}
