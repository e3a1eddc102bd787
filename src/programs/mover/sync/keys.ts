import type { Argument } from '../../../redis/encode.js';
import { type Info, parseInfo } from '../../../redis/info.js';
import { type RunningEngine, Untranslatable } from '../../replication/engine.js';
import type { Frame } from '../../replication/framer.js';
import { restoreCommands } from '../../replication/rdb/to-commands.js';
import { type ByteClient, type Bytes, bufferOf, type ExpiryCommand, expiryCommand } from '../byte-client.js';
import { type CommandSpec, parseCommandSpecs } from '../commands.js';
import type { StreamPosition } from '../decide/sync-plan.js';

export interface KeyRef {
  readonly database: number;
  readonly key: Buffer;
}

/**
 * Finds the keys among a command's arguments, using `COMMAND` and `COMMAND GETKEYS` on the server that sent the
 * command.
 */
export class KeyFinder {
  private readonly specs: ReadonlyMap<string, CommandSpec>;

  static async at(server: ByteClient): Promise<KeyFinder> {
    return new KeyFinder(server, parseCommandSpecs(await server.ask('COMMAND')));
  }

  private constructor(
    private readonly server: ByteClient,
    specs: readonly CommandSpec[],
  ) {
    this.specs = new Map(specs.map((spec) => [spec.name.toUpperCase(), spec]));
  }

  async keysOf(frame: Frame, database: number): Promise<KeyRef[]> {
    const keys = this.fixedKeys(frame) ?? (await this.askForKeys(frame));
    const other = otherDatabase(frame);
    const databases = other === undefined ? [database] : [database, other];
    return databases.flatMap((index) => keys.map((key) => ({ database: index, key })));
  }

  private fixedKeys({ name, args }: Frame): Buffer[] | undefined {
    const spec = this.specs.get(name);
    if (!spec || spec.flags.includes('movablekeys') || spec.subcommands.length > 0) return undefined;
    const [first, last, step] = spec.keyRange;
    if (first === 0) return [];
    return args.slice(first, (last < 0 ? args.length + last : last) + 1).filter((_, index) => index % step === 0);
  }

  private async askForKeys({ args }: Frame): Promise<Buffer[]> {
    const keys = await this.server.ask<Bytes[]>('COMMAND', 'GETKEYS', ...args).catch((error: Error) => {
      if (/no key arguments/.test(error.message)) return [];
      throw error;
    });
    return keys.map(bufferOf);
  }
}

function otherDatabase({ name, args }: Frame): number | undefined {
  if (name === 'MOVE') return Number(args[2]);
  const option = name === 'COPY' ? args.findIndex((arg, index) => index > 2 && /^DB$/i.test(String(arg))) : -1;
  return option < 0 ? undefined : Number(args[option + 1]);
}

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

/** The maximum number of keys that can wait to be copied again. More would not fit into the mover's memory. */
const MAX_DIRTY_KEYS = 1_000_000;

/**
 * The keys whose value in the copy may be wrong, and that must be copied again. For each key, the class stores a
 * position in the replication stream at which the value was still correct.
 */
export class DirtyKeys {
  private readonly positions = new Map<string, StreamPosition>();

  get size(): number {
    return this.positions.size;
  }

  /**
   * A position in the replication stream at which every dirty key was still correct. This is the position stored for
   * the key that has been dirty the longest.
   */
  get oldestPosition(): StreamPosition | undefined {
    return this.positions.values().next().value;
  }

  oldest(count: number, skip: (id: string) => boolean): KeyRef[] {
    const keys: KeyRef[] = [];
    for (const id of this.positions.keys()) {
      if (keys.length === count) break;
      if (!skip(id)) keys.push(keyOf(id));
    }
    return keys;
  }

  includesAny(keys: readonly KeyRef[]): boolean {
    return this.size > 0 && keys.some((key) => this.positions.has(keyId(key)));
  }

  add(keys: readonly KeyRef[], position: StreamPosition): void {
    for (const id of keys.map(keyId)) if (!this.positions.has(id)) this.positions.set(id, position);
    if (this.size > MAX_DIRTY_KEYS) throw new Error('Keys are written faster than the mover can copy them.');
  }

  /**
   * Marks each dirty key of either database as dirty in both, because `SWAPDB` moves its possibly wrong value to the
   * other database.
   */
  swap(one: number, other: number, position: StreamPosition): void {
    const affected = [...this.positions.keys()].map(keyOf).filter(({ database }) => [one, other].includes(database));
    const swapped = affected.map(({ database, key }) => ({ database: database === one ? other : one, key }));
    this.add(swapped, position);
  }

  delete(key: KeyRef): void {
    this.positions.delete(keyId(key));
  }
}

export function keyId({ database, key }: KeyRef): string {
  return `${database} ${key.toString('latin1')}`;
}

function keyOf(id: string): KeyRef {
  return { database: Number.parseInt(id, 10), key: bufferOf(id.slice(id.indexOf(' ') + 1)) };
}
