import { type Info, parseInfo } from '../../../redis/info.js';
import { type RunningEngine, Untranslatable } from '../../replication/engine.js';
import { restoreCommands } from '../../replication/rdb/to-commands.js';
import type { Argument } from '../../replication/resp.js';
import { type ByteClient, type Bytes, bufferOf } from '../byte-client.js';
import { type ExpiryCommand, expiryCommand } from '../expiry.js';
import type { KeyRef } from './key-finder.js';

/** A key as it is on the writer. */
export interface KeyCopy extends KeyRef {
  /** The commands that replace the key on the follower. */
  readonly commands: Argument[][];
  /** Why the follower cannot hold the value. */
  readonly refusal?: string;
  readonly type: string;
}

/** The size of a value is unknown until it has been read, so each batch is sized by the previous one. */
const BATCH_BYTES = 2 * 1024 * 1024;
const MAX_BATCH_KEYS = 250;

/** Reads whole keys from the writer, and converts them to commands that the follower understands. */
export class KeyReader {
  /** The number of keys to pass to the next `read()`. */
  batchSize = 1;

  static async between(writer: ByteClient, follower: RunningEngine): Promise<KeyReader> {
    return new KeyReader(writer, follower, await expiryCommand(writer));
  }

  private constructor(
    private readonly writer: ByteClient,
    private readonly follower: RunningEngine,
    private readonly expiry: ExpiryCommand,
  ) {}

  /** Reads the keys and `INFO replication` in one transaction, so the values belong to exactly that offset. */
  async read(keys: readonly KeyRef[]): Promise<{ copies: KeyCopy[]; info: Info }> {
    const reads = keys.flatMap(({ database, key }) => [
      ['SELECT', String(database)],
      ['TYPE', key],
      ['DUMP', key],
      [this.expiry.name, key],
    ]);
    const [info, ...replies] = await this.writer.transaction([['INFO', 'replication'], ...reads]);
    let bytes = 1;
    const copies = keys.map((ref, index) => {
      const [, type, payload, ttl] = replies.slice(4 * index, 4 * index + 4) as [string, string, Bytes | null, number];
      bytes += payload?.length ?? 0;
      return { ...ref, type, ...this.convert(ref.key, payload, ttl) };
    });
    this.batchSize = Math.min(Math.ceil((keys.length * BATCH_BYTES) / bytes), 2 * this.batchSize, MAX_BATCH_KEYS);
    return { copies, info: parseInfo(String(info)) };
  }

  private convert(key: Buffer, payload: Bytes | null, ttl: number): Pick<KeyCopy, 'commands' | 'refusal'> {
    if (payload === null) return { commands: [['UNLINK', key]] };
    const expiresAt = ttl < 0 ? undefined : this.expiry.toTime(ttl);
    try {
      return { commands: restoreCommands({ key, payload: bufferOf(payload), expiresAt }, this.follower) };
    } catch (error) {
      if (error instanceof Untranslatable) return { commands: [], refusal: error.message };
      throw error;
    }
  }
}
