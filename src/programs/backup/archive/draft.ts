import type { Part } from './parts.js';

/** Begins the line that says when what follows was written, as servers put it into their own files (`aof-timestamp-enabled`). */
export const STAMP = '#TS:';

/** A part that is being written: an append-only file with a time before the first command of each second. */
export class Draft {
  private readonly pieces: Buffer[] = [];
  private second = 0;
  private to: number;
  bytes = 0;
  /** When the first of what somebody has stored came, in ms since 1970. */
  dataSince?: number;

  constructor(
    readonly begin: number,
    private readonly start: Pick<Part, 'history' | 'from' | 'isFirst'>,
  ) {
    this.to = start.from;
  }

  /**
   * @param commands that belong together: no part and no time divides a transaction
   * @param offset behind them
   */
  add(commands: readonly Buffer[], offset: number, now: number): void {
    const second = Math.floor(now / 1000);
    if (second !== this.second) this.pieces.push(Buffer.from(`${STAMP}${second}\r\n`));
    this.second = second;
    this.pieces.push(...commands);
    this.bytes += offset - this.to;
    this.to = offset;
  }

  /** @returns undefined where nothing has come */
  finish(now: number): { readonly part: Part; readonly content: Buffer } | undefined {
    if (this.pieces.length === 0) return undefined;
    const [begin, end] = [this.begin, now].map((ms) => Math.floor(ms / 1000)) as [number, number];
    return {
      part: { ...this.start, to: this.to, begin, end: Math.max(begin, end) },
      content: Buffer.concat(this.pieces),
    };
  }
}
