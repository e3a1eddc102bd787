import { CommandFramer, Frame } from '../../replication/framer.js';
import type { SourceLink } from '../../replication/source-link.js';
import type { Task } from '../../runtime/task.js';
import type { StreamPosition } from '../decide/sync-plan.js';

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
export class CommandQueue {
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
  for (let at = bytes.indexOf('\n') + 1; at < bytes.length; ) {
    const start = bytes.indexOf('\n', at) + 1;
    const end = start + Number.parseInt(bytes.toString('latin1', at + 1, start), 10);
    bounds.push(start, end);
    at = end + 2;
  }
  return new Frame(first.name, bytes, true, true, bounds);
}
