import type { Argument } from '../../../redis/encode.js';
import { type Info, parseInfo } from '../../../redis/info.js';
import { type RunningEngine, Untranslatable } from '../../replication/engine.js';
import { restoreCommands } from '../../replication/rdb/to-commands.js';
import { type ByteClient, type Bytes, bufferOf, type ExpiryCommand, expiryCommand } from '../byte-client.js';
import type { KeyRef } from './keys.js';

/** A key that was read from the side that accepts writes, ready to be written to the copy. */
export interface KeyCopy extends KeyRef {
  /** The commands that replace the key in the copy. */
  readonly commands: Argument[][];
  /** An error message, set only if the receiving server cannot store this value. */
  readonly refusal?: string;
  readonly type: string;
}

/**
 * The target size of a batch of keys. The size of a value is unknown until it has been read, so the number of keys in a
 * batch is estimated from the previous batch.
 */
const BATCH_BYTES = 2 * 1024 * 1024;
const MAX_BATCH_KEYS = 250;

/**
 * Reads whole keys from the side that accepts writes, and converts them to commands that the other side's engine
 * supports.
 */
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

  /**
   * Reads the keys and `INFO replication` in one transaction, so the values are exactly those at the reported
   * replication offset.
   */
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
