import type { Endpoint } from '../../redis/endpoint.js';
import { type Info, parseInfo } from '../../redis/info.js';
import { isList, type Reply } from '../../redis/outcome.js';
import type { Argument } from '../replication/resp.js';
import { MARKER_KEY } from './marker.js';
import { errorIn, Pipe, type PipeOptions } from './pipe.js';

/** Binary data as a string with one character for each byte, so that it can be compared and kept in a Set. */
export type Bytes = string;

export function bufferOf(bytes: Bytes): Buffer {
  return Buffer.from(bytes, 'latin1');
}

/** The server replied with an error. The connection is still usable. */
export class ServerError extends Error {}

const SCAN_COUNT = 500;

/** A Redis client for binary keys and values. Commands are pipelined if the caller sends several without waiting. */
export class ByteClient {
  private readonly pipe: Pipe;
  private readonly waiting = new Set<(reason: Error) => void>();
  private failure?: Error;

  constructor(endpoint: Endpoint, onMessage?: PipeOptions['onMessage']) {
    this.pipe = new Pipe(endpoint, (reason) => this.close(reason), { onMessage });
  }

  /**
   * Sends a command and returns the reply, whose strings are `Bytes`. Throws a `ServerError` for an error reply. If the
   * connection has closed, throws the error that closed it.
   */
  ask<T extends Reply = Reply>(...command: Argument[]): Promise<T> {
    return this.send(command) as Promise<T>;
  }

  /** Like `ask()`, for commands that have more arguments than a function call can take. */
  send(command: readonly Argument[]): Promise<Reply> {
    if (this.failure) return Promise.reject(this.failure);
    return new Promise((resolve, reject) => {
      this.waiting.add(reject);
      this.pipe.send(command, (reply) => {
        this.waiting.delete(reject);
        const error = isList(reply) ? undefined : errorIn(reply);
        if (error === undefined) resolve(reply);
        else reject(new ServerError(`${command[0]} failed: ${error}`));
      });
    });
  }

  /**
   * Runs the commands in a transaction, and returns the reply to each, including error replies. Returns null if a
   * watched key has changed.
   */
  async tryTransaction(commands: readonly (readonly Argument[])[]): Promise<readonly Reply[] | null> {
    const replies = await Promise.all([['MULTI'], ...commands, ['EXEC']].map((command) => this.send(command)));
    return replies.at(-1) as readonly Reply[] | null;
  }

  /** Runs the commands in a transaction, and returns the reply to each. Throws if any command fails. */
  async transaction(commands: readonly (readonly Argument[])[]): Promise<readonly Reply[]> {
    const replies = (await this.tryTransaction(commands)) ?? [];
    const error = errorIn(replies);
    if (error !== undefined) throw new ServerError(error);
    return replies;
  }

  async info(section: string): Promise<Info> {
    return parseInfo(await this.ask<string>('INFO', section));
  }

  /** Returns the number of keys in each database that is not empty. */
  async databases(): Promise<Map<number, number>> {
    const lines = (await this.ask<string>('INFO', 'keyspace')).matchAll(/^db(\d+):keys=(\d+)/gm);
    return new Map([...lines].map(([, database, keys]) => [Number(database), Number(keys)]));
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
      yield keys.filter((key) => database !== 0 || key !== MARKER_KEY);
      cursor = next;
    } while (cursor !== '0');
  }

  /** Returns the keys that do not exist in the selected database. */
  async missing(keys: readonly Bytes[]): Promise<Bytes[]> {
    const counts = await Promise.all(keys.map((key) => this.ask('EXISTS', bufferOf(key))));
    return keys.filter((_, index) => counts[index] === 0);
  }

  close(reason = new Error('The mover closed the connection.')): void {
    this.failure ??= reason;
    this.pipe.close();
    for (const reject of this.waiting) reject(reason);
    this.waiting.clear();
  }
}
