import { RedisClient } from '../../redis/client.js';
import { Connection, type ConnectionOptions } from '../../redis/connection.js';
import type { Argument } from '../../redis/encode.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { keyCounts } from '../../redis/info.js';
import { describe, type Failure, type Reply } from '../../redis/outcome.js';
import { LIMITS } from '../../redis/parser.js';
import { CHECKPOINT_KEY } from './checkpoint-signer.js';
import { nullIfUnavailable } from './commands.js';

/** Binary data as a string with one character for each byte, so that it can be compared and kept in a Set. */
export type Bytes = string;

export function bufferOf(bytes: Bytes): Buffer {
  return Buffer.from(bytes, 'latin1');
}

/** The server replied with an error. The connection is still usable. */
export class ServerError extends Error {}

const SCAN_COUNT = 500;

/** The timeout for a reply. The value is high because the server may be serializing a large value. */
const REPLY_TIMEOUT_MS = 20_000;

/**
 * The parser's limits for replies that can hold a whole value. A reply becomes a string, and 500 MiB is about the
 * longest string that Node.js supports.
 */
const BINARY_LIMITS = { ...LIMITS, replyBytes: 500 * 1024 * 1024 };

/**
 * A Redis client for binary keys and values: the strings in its replies are `Bytes`. An error reply throws a
 * `ServerError`. Commands are pipelined if the caller sends several without waiting.
 */
export class ByteClient extends RedisClient {
  private closeReason?: Error;

  /** @param onMessage receives the published messages on a connection that only subscribes */
  constructor(endpoint: Endpoint, onMessage?: (channel: string, message: Reply) => void) {
    const options: ConnectionOptions = {
      encoding: 'latin1',
      limits: BINARY_LIMITS,
      maxPending: Number.POSITIVE_INFINITY,
      idleTimeoutMs: REPLY_TIMEOUT_MS,
      onPush: (push) => onMessage?.(String(push.at(-2)), push.at(-1) ?? null),
    };
    super(Connection.open({ ...endpoint, connectTimeoutMs: REPLY_TIMEOUT_MS }, options));
  }

  /**
   * Runs the commands in a transaction, and returns the reply to each, including error replies. Returns null if a
   * watched key has changed.
   */
  async tryTransaction(commands: readonly (readonly Argument[])[]): Promise<readonly Reply[] | null> {
    const replies = await Promise.all([['MULTI'], ...commands, ['EXEC']].map((command) => this.execute(command)));
    return replies.at(-1) as readonly Reply[] | null;
  }

  /** Runs the commands in a transaction, and returns the reply to each. Throws if any command fails. */
  async transaction(commands: readonly (readonly Argument[])[]): Promise<readonly Reply[]> {
    const replies = (await this.tryTransaction(commands)) ?? [];
    const error = errorIn(replies);
    if (error !== undefined) throw new ServerError(error);
    return replies;
  }

  /** Returns the number of keys in each database that is not empty. */
  async databases(): Promise<Map<number, number>> {
    return keyCounts(await this.info('keyspace'));
  }

  async select(database: number): Promise<void> {
    await this.ask('SELECT', String(database));
  }

  /** Yields the keys of a database in pages, except for the mover's own checkpoint key. A key can appear twice. */
  async *scan(database: number): AsyncGenerator<Bytes[]> {
    let cursor = '0';
    do {
      // The caller may select another database between pages.
      await this.select(database);
      const [next, keys] = await this.ask<[string, Bytes[]]>('SCAN', cursor, 'COUNT', String(SCAN_COUNT));
      yield keys.filter((key) => database !== 0 || key !== CHECKPOINT_KEY);
      cursor = next;
    } while (cursor !== '0');
  }

  /** Returns the keys that do not exist in the selected database. */
  async missing(keys: readonly Bytes[]): Promise<Bytes[]> {
    const counts = await Promise.all(keys.map((key) => this.ask('EXISTS', bufferOf(key))));
    return keys.filter((_, index) => counts[index] === 0);
  }

  /** Closes the connection. Pending and later commands throw `reason`, unless the connection had already failed. */
  override close(reason = new Error('The mover closed the connection.')): void {
    if (this.connection.state !== 'closed') this.closeReason = reason;
    super.close();
  }

  protected override errorFor(failure: Failure, [name]: readonly Argument[]): Error {
    // A rejected login is an error reply too, but it must not count as the refusal of a command.
    if (failure !== this.connection.failure) return new ServerError(`${name} failed: ${describe(failure)}`);
    return this.closeReason ?? new Error(`${this.address}: ${describe(failure)}`);
  }
}

/** Returns the text of an error reply, or of the first error inside an array. */
export function errorIn(reply: Reply): string | undefined {
  if (typeof reply !== 'object' || reply === null) return undefined;
  if ('error' in reply) return reply.error;
  for (const one of reply) {
    const error = errorIn(one);
    if (error !== undefined) return error;
  }
  return undefined;
}

/** The command that returns a key's TTL on a server. */
export interface ExpiryCommand {
  readonly name: 'PEXPIRETIME' | 'PTTL';
  /**
   * Converts a reply to the expiry time in milliseconds since 1970. A negative reply (no TTL or no key) is returned as
   * is.
   */
  toTime(reply: number): number;
}

/**
 * Chooses the command for reading TTLs on a server. `PEXPIRETIME` is exact, but servers before Redis 7 only have
 * `PTTL`.
 */
export async function expiryCommand(server: ByteClient): Promise<ExpiryCommand> {
  const isExact = (await server.ask('PEXPIRETIME', CHECKPOINT_KEY).catch(nullIfUnavailable)) !== null;
  if (isExact) return { name: 'PEXPIRETIME', toTime: (reply) => reply };
  return { name: 'PTTL', toTime: (reply) => (reply < 0 ? reply : Date.now() + reply) };
}
