import type { Reply } from '../../redis/outcome.js';
import type { Position } from '../replication/replication.js';
import type { Command } from './commands.js';
import { isOwnKey, MARKER, markerText } from './marker.js';
import { errorIn, type Pipe } from './pipe.js';

/** What is said between servers, or to whoever listens at this moment, and is no data. */
const NO_DATA = new Set(['PING', 'REPLCONF', 'PUBLISH', 'SPUBLISH', 'MULTI', 'EXEC', 'SELECT']);

/** Whether it changes what anybody has stored. */
export function isData({ name, first }: Command): boolean {
  return !NO_DATA.has(name) && !isOwnKey(first);
}

/** Of one transaction: the server that carries it out serves nobody else meanwhile. */
const MAX_COMMANDS = 2000;
const MAX_BYTES = 1024 * 1024;

/** The data are no longer those of the other side: something else has written here. */
export class Diverged extends Error {}

/**
 * Writes what the other side wrote, in the same order, in transactions that end with the place reached. One is under way at a
 * time: if it fails nothing behind it may be written. What comes meanwhile makes the next one.
 */
export class Batches {
  /** Up to there all is written. Absent: what came before it is not yet. */
  written?: Position;
  /** What waits, bytes. */
  waiting = 0;
  private commands: { readonly command: Command; readonly behind: Position }[] = [];
  private begun: Position;
  private isUnderWay = true;
  private limit = Number.POSITIVE_INFINITY;
  /** The other side's own transaction must not be torn. */
  private inTransaction = false;

  /** @param failed told why it cannot go on */
  constructor(
    private readonly start: Position,
    private readonly pipe: Pipe,
    private readonly failed: (why: Error) => void,
    private readonly moved: () => void,
  ) {
    this.begun = start;
  }

  /** All that came before is written: now this can be. */
  begin(): void {
    this.isUnderWay = false;
    this.written = this.start;
    this.moved();
    this.send();
  }

  /** In which the command works that was taken last. */
  get database(): number {
    return this.begun.database;
  }

  /** Nothing more is written that lies behind this offset, until another one is given. */
  stopAt(offset: number): void {
    this.limit = offset;
    this.send();
  }

  take(command: Command, offset: number): void {
    const { history } = this.begun;
    const database = command.name === 'SELECT' ? Number(command.first.toString()) : this.begun.database;
    this.begun = { history, offset, database };
    if (command.name === 'MULTI') this.inTransaction = true;
    if (command.name === 'EXEC') this.inTransaction = false;
    this.commands.push({ command, behind: this.begun });
    this.waiting += command.bytes.length;
    this.send();
  }

  private send(): void {
    if (this.isUnderWay || this.inTransaction || this.commands.length === 0) return;
    const batch = this.nextBatch();
    const behind = batch.at(-1)?.behind;
    if (!behind) return;
    if (batch.every(({ command }) => !isData(command))) {
      this.arrived(behind);
      return;
    }
    this.isUnderWay = true;
    let refusal: string | undefined;
    const queued = (reply: Reply) => {
      refusal ??= errorIn(reply);
    };
    this.pipe.send(['MULTI'], queued);
    let database: number | undefined;
    for (const { command, behind: after } of batch) {
      if (!isData(command)) continue;
      if (after.database !== database) {
        database = after.database;
        this.pipe.send(['SELECT', String(database)], queued);
      }
      this.pipe.sendBytes(command.bytes, queued);
    }
    this.pipe.send(['SELECT', '0'], queued);
    this.pipe.send(['SET', MARKER, markerText(behind)], queued);
    this.pipe.send(['EXEC'], (reply) => {
      this.isUnderWay = false;
      const error = errorIn(reply);
      if (refusal !== undefined) this.failed(new Error(refusal));
      else if (error !== undefined) this.failed(new Diverged(error));
      else {
        this.arrived(behind);
        this.send();
      }
    });
  }

  /** As much as is there, within bounds, but no part of a transaction. */
  private nextBatch() {
    let count = 0;
    let bytes = 0;
    let isTorn = false;
    for (const { command, behind } of this.commands) {
      if (!isTorn && (count >= MAX_COMMANDS || bytes >= MAX_BYTES || behind.offset > this.limit)) break;
      count++;
      bytes += command.bytes.length;
      if (command.name === 'MULTI') isTorn = true;
      if (command.name === 'EXEC') isTorn = false;
    }
    this.waiting -= bytes;
    return this.commands.splice(0, count);
  }

  private arrived(position: Position): void {
    this.written = position;
    this.moved();
  }
}
