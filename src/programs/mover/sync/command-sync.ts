import { queryInfo } from '../../../redis/client.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { engineOf, Untranslatable } from '../../replication/engine.js';
import { CommandFramer, Frame } from '../../replication/framer.js';
import type { SourceLink } from '../../replication/source-link.js';
import { CommandTranslator, commandTable } from '../../replication/translate-command.js';
import type { Task } from '../../runtime/task.js';
import { ByteClient } from '../byte-client.js';
import type { Checkpoint, StreamPosition } from '../decide/sync-plan.js';
import type { Roles } from '../roles.js';
import type { ServerConnection } from '../side.js';
import { KeyFinder } from './key-finder.js';
import { KeyReader } from './key-reader.js';
import { DirtyKeys, keyId } from './keys.js';
import { offsetOfWriter, type Sync } from './session.js';
import type { Sink } from './sink.js';
import type { StreamWrite, TranslatedWrite } from './stream-write.js';

export interface CommandSyncOptions {
  /** The replication link to the side that accepts writes. Its stream starts at `checkpoint.clean`. */
  readonly link: SourceLink;
  readonly checkpoint: Checkpoint;
  readonly sink: Sink;
  readonly translator: CommandTranslator;
  readonly finder: KeyFinder;
  readonly reader: KeyReader;
  readonly task: Task;
}

const NOT_DATA = new Set(['', 'PING', 'REPLCONF', 'PUBLISH', 'SPUBLISH', 'MULTI', 'EXEC', 'SELECT']);
/** The minimum time between two calls of `repair()`. It limits how often a frequently written key is copied again. */
const REPAIR_INTERVAL_MS = 100;
const REFUSED_INTERVAL_MS = 2000;
/**
 * How often the checkpoint (the position from which copying resumes) is saved if there are no writes. The replication
 * offset advances even on an idle master, so an old position would eventually drop out of the replication backlog.
 */
const CHECKPOINT_INTERVAL_MS = 1000;

/**
 * Forwards a replication stream command by command to the side that holds the copy.
 *
 * If a command cannot be translated, or may have had a different effect on the copy, its keys are marked as dirty (to
 * be copied again). A later command that uses a dirty key is skipped, and all keys of that command become dirty too.
 *
 * To repair a dirty key, the mover reads its whole value from the master, together with the master's replication
 * offset. It writes the value to the copy once it has forwarded the stream up to that offset.
 */
class CommandSync implements Sync {
  private readonly queue: CommandQueue;
  private readonly dirty = new DirtyKeys();
  refusals: readonly string[] = [];
  private position: StreamPosition;
  private readonly repairs = { requested: 0, finished: 0, dueAt: 0 };
  private savedAt = Number.NEGATIVE_INFINITY;
  private isFrozen = false;

  constructor(private readonly options: CommandSyncOptions) {
    const { link, checkpoint, task } = options;
    this.position = { ...checkpoint.clean, replicationId: link.position.replicationId };
    this.queue = new CommandQueue(this.position, task);
    task.tick(REPAIR_INTERVAL_MS);
    for (const loop of [this.queue.read(link), this.run()]) {
      // Ignore errors after `freeze()`. An error would close the link to the head, and the promotion needs that link
      // even if the source has failed.
      task.spawn(loop.catch((error: Error) => (this.isFrozen ? undefined : Promise.reject(error))));
    }
  }

  get offset(): number {
    return this.position.offset;
  }

  get keysBehind(): number {
    return this.dirty.size;
  }

  async catchUp(writer: ServerConnection): Promise<void> {
    const { repairs, options } = this;
    const offset = await offsetOfWriter(writer, this.position.replicationId);
    await options.task.until(() => this.offset >= offset);
    const request = ++repairs.requested;
    options.task.notify();
    await options.task.until(() => repairs.finished >= request);
  }

  freeze(): void {
    this.isFrozen = true;
  }

  private async run(): Promise<void> {
    const { repairs, dirty, queue } = this;
    const isRepairDue = () =>
      repairs.requested > repairs.finished || (dirty.size > 0 && performance.now() >= repairs.dueAt);
    for (;;) {
      await this.options.task.until(() => !queue.isEmpty || isRepairDue());
      if (isRepairDue()) await this.repair();
      if (!queue.isEmpty) await this.applyBatch(Number.POSITIVE_INFINITY);
    }
  }

  private async applyBatch(limit: number): Promise<void> {
    const { checkpoint, finder, sink, link, task } = this.options;
    const { dirty, position: start } = this;
    const batch = this.queue.take(limit);
    const end = batch.at(-1)?.end ?? start;
    const commands = batch.filter(({ frame }) => !NOT_DATA.has(frame.name));
    const keys = await Promise.all(commands.map(({ frame, end }) => finder.keysOf(frame, end.database)));
    const writes = commands.flatMap(({ frame, end }, index) => {
      const write = { frame, database: end.database, keys: keys[index] ?? [] };
      // An earlier mover has applied this command, but may not have repaired its keys.
      const isReplayed = end.offset <= checkpoint.applied.offset;
      const translated = isReplayed || dirty.includesAny(write.keys) ? undefined : this.translate(write);
      this.track(write, translated === undefined, start);
      return translated ?? [];
    });
    const isCheckpointDue = performance.now() - this.savedAt > CHECKPOINT_INTERVAL_MS;
    if (end.offset >= checkpoint.applied.offset && (writes.length > 0 || isCheckpointDue)) {
      this.assertRunning();
      const suspects = await sink.apply(writes, { applied: end, clean: dirty.oldestPosition ?? start });
      for (const write of writes) this.track(write, suspects.has(write) || dirty.includesAny(write.keys), start);
      this.savedAt = performance.now();
    }
    this.position = end;
    link.acknowledge(end.offset);
    task.notify();
  }

  private track({ frame, keys }: StreamWrite, isWrong: boolean, position: StreamPosition): void {
    if (isWrong) this.dirty.add(keys, position);
    if (frame.name === 'SWAPDB') this.dirty.swap(Number(frame.args[1]), Number(frame.args[2]), position);
  }

  private translate(write: StreamWrite): TranslatedWrite | undefined {
    // The patterns of SORT read keys that are not among its arguments.
    if (write.frame.name === 'SORT') return undefined;
    try {
      return { ...write, bytes: this.options.translator.translate(write.frame) };
    } catch (error) {
      if (error instanceof Untranslatable && write.keys.length > 0) return undefined;
      throw error;
    }
  }

  /**
   * Copies the keys in `dirty` again, because their values in the copy may be wrong. Keys that are added to `dirty` in
   * the meantime are left for the next call.
   */
  private async repair(): Promise<void> {
    const { reader, sink, task } = this.options;
    const { dirty, repairs } = this;
    const request = repairs.requested;
    const refused = new Map<string, string>();
    for (let left = dirty.size; left > 0;) {
      const keys = dirty.oldest(Math.min(left, reader.batchSize), (id) => refused.has(id));
      const { copies, info } = await reader.read(keys);
      if (info.get('master_replid') !== this.position.replicationId) throw new Error('The writer has failed over.');
      await this.applyUpTo(Number(info.get('master_repl_offset')));
      this.assertRunning();
      const refusals = await Promise.all(copies.map((copy) => copy.refusal ?? sink.replace(copy)));
      for (const [index, copy] of copies.entries()) {
        const refusal = refusals[index];
        if (refusal === undefined) dirty.delete(copy);
        else refused.set(keyId(copy), refusal);
      }
      left -= keys.length;
    }
    this.refusals = [...refused.values()];
    repairs.dueAt = performance.now() + (refused.size > 0 ? REFUSED_INTERVAL_MS : REPAIR_INTERVAL_MS);
    repairs.finished = request;
    task.notify();
  }

  private async applyUpTo(offset: number): Promise<void> {
    if (this.offset > offset) throw new Error("The mover's replication offset is ahead of the master's.");
    while (this.offset < offset) {
      await this.options.task.until(() => !this.queue.isEmpty);
      const before = this.offset;
      await this.applyBatch(offset);
      if (this.offset === before) throw new Error(`The offset ${offset} is in the middle of a command.`);
    }
  }

  private assertRunning(): void {
    this.options.task.signal.throwIfAborted();
    if (this.isFrozen) throw new Error('The copy is frozen.');
  }
}

type StreamOptions = Pick<CommandSyncOptions, 'link' | 'checkpoint' | 'sink' | 'task'>;

/**
 * Starts forwarding commands to `follower`, the server that holds the copy. Also connects to the master that accepts
 * writes. If a command cannot be replayed, its keys are read from that master instead.
 */
export async function startCommandSync(roles: Roles, follower: Endpoint, options: StreamOptions): Promise<CommandSync> {
  const writer = options.task.own(new ByteClient(await roles.writer.masterEndpoint()));
  const engine = engineOf(await queryInfo(follower));
  const [{ known }, finder, reader] = await Promise.all([
    commandTable(follower),
    KeyFinder.at(writer),
    KeyReader.between(writer, engine),
  ]);
  return new CommandSync({ ...options, translator: new CommandTranslator(engine, known), finder, reader });
}

/**
 * Returns the position from which copying continues after a dump has been loaded. The selected database comes from the
 * dump's header field `repl-stream-db`.
 */
export function checkpointOfDump(link: SourceLink, aux: ReadonlyMap<string, string>): Checkpoint {
  const position = { ...link.position, database: Math.max(0, Number(aux.get('repl-stream-db') ?? 0)) };
  return { applied: position, clean: position };
}

/** A whole command of the replication stream. */
export interface StreamCommand {
  readonly frame: Frame;
  /** The position after the command. */
  readonly end: StreamPosition;
}

/** Reading from the source pauses while this many bytes are queued. */
const MAX_QUEUED_BYTES = 4 * 1024 * 1024;

/**
 * The maximum number of commands in a batch. Each batch runs as one transaction, during which the receiving server
 * serves no other client.
 */
const MAX_BATCH_COMMANDS = 2000;
const MAX_BATCH_BYTES = 1024 * 1024;

/** Buffers the commands of a replication stream, and returns them in batches that never split a transaction. */
class CommandQueue {
  private readonly commands: StreamCommand[] = [];

  constructor(
    private readonly start: StreamPosition,
    private readonly task: Task,
  ) {}

  get isEmpty(): boolean {
    return this.commands.length === 0;
  }

  /** Fills the queue until the link fails. */
  async read(link: SourceLink): Promise<void> {
    const { commands, task } = this;
    const framer = new CommandFramer();
    const parts: Frame[] = [];
    const transaction: StreamCommand[] = [];
    let { replicationId, offset, database } = this.start;
    for await (const chunk of link.stream()) {
      for (const part of framer.push(chunk)) {
        parts.push(part);
        if (!part.isLast) continue;
        const frame = joined(parts.splice(0));
        offset += frame.bytes.length;
        if (frame.name === 'SELECT') database = Number(frame.args[1]);
        transaction.push({ frame, end: { replicationId, offset, database } });
        if (transaction[0]?.frame.name === 'MULTI' && frame.name !== 'EXEC') continue;
        for (const command of transaction.splice(0)) commands.push(command);
      }
      task.notify();
      await task.until(() => (commands.at(-1)?.end.offset ?? 0) - (commands[0]?.end.offset ?? 0) < MAX_QUEUED_BYTES);
    }
  }

  /** Removes and returns the next batch. It contains no command that ends after the replication offset `limit`. */
  take(limit: number): StreamCommand[] {
    let count = 0;
    let bytes = 0;
    let isInTransaction = false;
    for (const { frame, end } of this.commands) {
      const isFull = count >= MAX_BATCH_COMMANDS || bytes >= MAX_BATCH_BYTES;
      if (end.offset > limit || (isFull && !isInTransaction)) break;
      count++;
      bytes += frame.bytes.length;
      if (frame.name === 'MULTI' || frame.name === 'EXEC') isInTransaction = frame.name === 'MULTI';
    }
    this.task.notify();
    return this.commands.splice(0, count);
  }
}

/**
 * Joins the frames of a large command into one frame. `CommandFramer` splits large commands, but the mover needs the
 * whole command to find its keys.
 */
function joined(parts: readonly Frame[]): Frame {
  const [first] = parts as [Frame];
  if (parts.length === 1) return first;
  const bytes = Buffer.concat(parts.map((part) => part.bytes));
  const bounds: number[] = [];
  for (let at = bytes.indexOf('\n') + 1; at < bytes.length;) {
    const start = bytes.indexOf('\n', at) + 1;
    const end = start + Number.parseInt(bytes.toString('latin1', at + 1, start), 10);
    bounds.push(start, end);
    at = end + 2;
  }
  return new Frame(first.name, bytes, true, true, bounds);
}
