import { OPERATION_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { RedisClient } from '../../redis/client.js';
import { Connection } from '../../redis/connection.js';
import type { Address, Endpoint } from '../../redis/endpoint.js';
import type { Failure, Outcome, Reply } from '../../redis/outcome.js';
import { checkEach, type Remedy } from './finding.js';

/** A network failure or timeout. Unlike an error reply, it gives no information about the server's configuration. */
export class NoReply extends Error {}

export class ReplyError extends Error {}

export interface CommandTarget {
  /**
   * Sends a command and returns its reply.
   * @throws ReplyError if the reply is an error
   * @throws NoReply if there is no reply
   */
  ask(command: string, ...args: string[]): Promise<unknown>;
  close(): void;
}

export type CheckLogin = Pick<Endpoint, 'user' | 'password' | 'tls'>;

/** A direct connection to one server or Sentinel. It has timeouts and never reconnects. */
export class CheckConnection extends RedisClient implements CommandTarget {
  protected override errorFor(outcome: Failure): Error {
    return failure(outcome, this.address);
  }

  /** Sends a command that is expected to fail. Returns the error reply, or undefined if the command succeeded. */
  async errorOf(...command: string[]): Promise<string | undefined> {
    const outcome = await this.send(command);
    if (outcome.kind === 'reply') return undefined;
    const error = failure(outcome, this.address);
    if (error instanceof ReplyError) return error.message;
    throw error;
  }
}

/**
 * Returns the reply of a successful command.
 * @throws ReplyError or NoReply if the command failed
 */
export function replyIn(outcome: Outcome, address: string): Reply {
  if (outcome.kind === 'reply') return outcome.reply;
  throw failure(outcome, address);
}

export function failure(outcome: Failure, address: string): ReplyError | NoReply {
  switch (outcome.kind) {
    case 'silent':
      return new NoReply(`${address}: ${noReplyMessage(outcome.message)}`);
    case 'refused':
    case 'untrusted':
      return new NoReply(`${address}: ${outcome.message}`);
    default:
      return new ReplyError(outcome.message);
  }
}

export function noReplyMessage(reason?: string): string {
  return reason ?? `no reply within ${OPERATION_TIMEOUT_MS / 1000} s`;
}

/** Opens a connection for the duration of `use`. A failure to connect is reported by the first command. */
export function connected<T>(
  address: Address,
  { user, password, tls }: CheckLogin,
  use: (connection: CheckConnection) => Promise<T>,
): Promise<T> {
  const connection = Connection.open({ ...address, user, password, tls, connectTimeoutMs: OPERATION_TIMEOUT_MS });
  return withConnection(new CheckConnection(connection, OPERATION_TIMEOUT_MS), use);
}

export async function withConnection<C extends CommandTarget, T>(
  connection: C,
  use: (connection: C) => Promise<T>,
): Promise<T> {
  try {
    return await use(connection);
  } finally {
    connection.close();
  }
}

/** Like `checkEach()`, but passes `check` a new connection to each address. */
export function checkEachConnection(
  addresses: readonly Address[],
  login: CheckLogin,
  remedy: Remedy,
  check: (connection: CheckConnection) => Promise<string | undefined>,
): Promise<void> {
  return checkEach(addresses, (address) => connected(address, login, check), remedy);
}
