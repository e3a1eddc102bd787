import { print, printBytes, printJson } from './print.js';
import { onTerminal, printable } from './terminal.js';

/** Moves the cursor to the start of the line and erases the line. */
const CLEAR_LINE = '\r\x1b[K';
const SECOND_MS = 1000;

export interface ProgressOptions {
  /** Whether to show a counter of the seconds since the last printed line. @default onTerminal() */
  readonly live?: boolean;
  /** Writes to the terminal if `live` is true. @default - standard output */
  readonly write?: (text: string) => void;
}

/**
 * Runs `work` with a function that prints progress lines. On a terminal, a counter shows the seconds since the last
 * line.
 * @param json if true, no progress is printed, because standard output is reserved for the JSON result
 */
export async function withProgress<T>(
  json: boolean | undefined,
  work: (report: (line: string) => void) => Promise<T>,
): Promise<T> {
  if (json) return work(() => {});
  const progress = new Progress();
  return work(progress.print).finally(() => progress.end());
}

/** Runs a command whose only result is its progress. With `json`, all progress lines are printed together at the end. */
export async function withSteps(json: boolean | undefined, work: (report: (line: string) => void) => Promise<void>) {
  if (!json) return withProgress(json, work);
  const steps: string[] = [];
  await work((step) => steps.push(step));
  printJson({ done: true, steps });
}

/**
 * Prints the progress of a long command. On a terminal, a counter below the last line shows the seconds since that line
 * was printed. Without a terminal, there is no counter.
 */
export class Progress {
  private readonly live: boolean;
  private readonly write: (text: string) => void;
  private since = Date.now();
  private shown = false;
  private readonly timer?: NodeJS.Timeout;

  constructor({ live = onTerminal(), write }: ProgressOptions = {}) {
    this.live = live;
    this.write = write ?? ((text) => printBytes(Buffer.from(text)));
    if (!live) return;
    this.timer = setInterval(() => this.show(), SECOND_MS);
    // The timer must not keep the process alive.
    this.timer.unref();
  }

  readonly print = (line: string): void => {
    this.clear();
    this.since = Date.now();
    if (this.live) this.write(`${printable(line)}\n`);
    else print(line);
  };

  end(): void {
    clearInterval(this.timer);
    this.clear();
  }

  private show(): void {
    const seconds = Math.round((Date.now() - this.since) / SECOND_MS);
    // An open prompt has put the terminal into raw mode, and its line must not be overwritten.
    if (seconds < 2 || process.stdin.isRaw) return;
    this.write(`${CLEAR_LINE}… ${seconds} s`);
    this.shown = true;
  }

  private clear(): void {
    if (this.shown) this.write(CLEAR_LINE);
    this.shown = false;
  }
}
