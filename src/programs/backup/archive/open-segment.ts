import type { Segment } from './segments.js';

/**
 * The prefix of a timestamp line, which gives the time of the commands that follow. Redis uses the same format in an
 * append-only file with `aof-timestamp-enabled`.
 */
export const TIMESTAMP_PREFIX = '#TS:';

/**
 * A part of the replication stream that is still being recorded. It has the format of an append-only file, with a
 * timestamp before the first command of each second.
 */
export class OpenSegment {
  private readonly pieces: Buffer[] = [];
  private second = 0;
  /** The size of the recorded commands in bytes, without the timestamps. */
  bytes = 0;
  /** The time at which the first write arrived, in ms since 1970. */
  firstWriteAt?: number;

  /** @param startedAt when recording started, in ms since 1970 */
  constructor(
    readonly startedAt: number,
    readonly start: Pick<Segment, 'replicationId' | 'from' | 'isFirst' | 'flush'>,
  ) {}

  /** Appends one command or one whole transaction. */
  add(pieces: readonly Buffer[], now: number): void {
    const second = Math.floor(now / 1000);
    if (second !== this.second) this.pieces.push(Buffer.from(`${TIMESTAMP_PREFIX}${second}\r\n`));
    this.second = second;
    for (const piece of pieces) {
      this.pieces.push(piece);
      this.bytes += piece.length;
    }
  }

  /**
   * Returns the description and the content of the finished segment.
   * @returns undefined if nothing was recorded
   */
  finish(now: number): { readonly segment: Segment; readonly content: Buffer } | undefined {
    if (this.bytes === 0) return undefined;
    const begin = Math.floor(this.startedAt / 1000);
    const end = Math.max(begin, Math.floor(now / 1000));
    return {
      segment: { ...this.start, to: this.start.from + this.bytes, begin, end },
      content: Buffer.concat(this.pieces),
    };
  }
}
