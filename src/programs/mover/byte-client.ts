import type { Endpoint } from '../../redis/endpoint.js';
import { type Info, parseInfo } from '../../redis/info.js';
import type { Reply } from '../../redis/outcome.js';
import type { Argument } from '../replication/rdb/restore.js';
import { isOwnKey } from './marker.js';
import { errorIn, Pipe, type PipeOptions } from './pipe.js';

/** Any bytes as a string, one character for each, so that they can be compared and kept in a Set. */
export type Bytes = string;

export function bufferOf(bytes: Bytes): Buffer {
  return Buffer.from(bytes, 'latin1');
}

/** Keys that one SCAN is asked for. */
const PAGE = 500;

/** Asks a server about keys and values that need not be text. Commands that are not awaited one by one are pipelined. */
export class ByteClient {
  private readonly pipe: Pipe;
  private readonly waiting = new Set<(why: Error) => void>();
  private failure?: Error;

  constructor(endpoint: Endpoint, onMessage?: PipeOptions['onMessage']) {
    this.pipe = new Pipe(endpoint, (why) => this.close(why), { isBinary: true, onMessage });
  }

  /**
   * @returns the reply, whose strings are `Bytes`
   * @throws Error - with what the server said, or why the connection has ended
   */
  ask<T extends Reply = Reply>(...command: Argument[]): Promise<T> {
    if (this.failure) return Promise.reject(this.failure);
    return new Promise((resolve, reject) => {
      this.waiting.add(reject);
      this.pipe.send(command, (reply) => {
        this.waiting.delete(reject);
        const error = errorIn(reply);
        if (error === undefined) resolve(reply as T);
        else reject(new Error(`${command[0]} is refused: ${error}`));
      });
    });
  }

  /** @returns the reply to each command */
  async transaction(commands: readonly (readonly Argument[])[]): Promise<readonly Reply[]> {
    const replies = await Promise.all([['MULTI'], ...commands, ['EXEC']].map((command) => this.ask(...command)));
    return replies.at(-1) as readonly Reply[];
  }

  async info(section: string): Promise<Info> {
    return parseInfo(await this.ask<string>('INFO', section));
  }

  /** Those that have keys, and how many. */
  async databases(): Promise<Map<number, number>> {
    const lines = (await this.ask<string>('INFO', 'keyspace')).matchAll(/^db(\d+):keys=(\d+)/gm);
    return new Map([...lines].map(([, database, keys]) => [Number(database), Number(keys)]));
  }

  async select(database: number): Promise<void> {
    await this.ask('SELECT', String(database));
  }

  /** The applications' keys, a page at a time; one may come twice. Another database may be selected between pages. */
  async *scan(database: number): AsyncGenerator<Bytes[]> {
    let cursor = '0';
    do {
      await this.select(database);
      const [next, keys] = await this.ask<[string, Bytes[]]>('SCAN', cursor, 'COUNT', String(PAGE));
      yield keys.filter((key) => !isOwnKey(bufferOf(key)));
      cursor = next;
    } while (cursor !== '0');
  }

  /** Those of the keys that the selected database does not have. */
  async missing(keys: readonly Bytes[]): Promise<Bytes[]> {
    const counts = await Promise.all(keys.map((key) => this.ask('EXISTS', bufferOf(key))));
    return keys.filter((_, index) => counts[index] === 0);
  }

  close(why = new Error('it was ended here')): void {
    this.failure ??= why;
    this.pipe.close();
    for (const reject of this.waiting) reject(why);
    this.waiting.clear();
  }
}
