import { fstatSync, writeSync } from 'node:fs';

/**
 * Writes a line to standard output. Avoids `console.log`, whose first call is slow because it initializes
 * `process.stdout`.
 */
export function print(text: string): void {
  printBytes(Buffer.from(`${printable(text)}\n`));
}

export function printError(text: string): void {
  console.error(printable(text));
}

export function printBytes(bytes: Buffer): void {
  let written = 0;
  try {
    while (written < bytes.length) written += writeSync(1, bytes, written);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // EAGAIN means that a non-blocking pipe is full, so let the stream write the rest. EPIPE means that the reader,
    // such as `head`, has exited.
    if (code === 'EAGAIN') process.stdout.write(bytes.subarray(written));
    else if (code !== 'EPIPE') throw error;
  }
}

export function printJson(value: unknown): void {
  print(JSON.stringify(value, undefined, 2));
}

/** Prints a command's result: `data` with `--json`, and `text` otherwise. */
export function printResult(json: boolean | undefined, data: unknown, text: string): void {
  if (json) printJson(data);
  else print(text);
}

/** The line width of wrapped output, in characters. */
export const WIDTH = 100;

/** Breaks a text into lines of at most `width` characters. All lines but the first start with `indent`. */
export function wrapped(text: string, width: number, indent = ''): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    if (line !== '' && line.length + 1 + word.length > width) {
      lines.push(line);
      line = `${indent}${word}`;
    } else {
      line = line === '' ? word : `${line} ${word}`;
    }
  }
  return [...lines, line];
}

/** A file descriptor: 1 for standard output, 2 for standard error. */
export type Stream = 1 | 2;

/** Whether a stream is a terminal that supports escape sequences. */
export function onTerminal(stream: Stream = 1): boolean {
  return process.env.TERM !== 'dumb' && isTerminal(stream);
}

/** Whether a stream is a TTY. To keep startup fast, `node:tty` is loaded only if the stream is a character device. */
function isTerminal(stream: Stream): boolean {
  try {
    return fstatSync(stream).isCharacterDevice() && process.getBuiltinModule('node:tty').isatty(stream);
  } catch {
    // The stream is closed.
    return false;
  }
}

const COLORS = { red: 31, green: 32, yellow: 33, bold: 1, dim: 2 } as const;

/**
 * Colors text if the stream is a terminal and `NO_COLOR` is not set.
 * @see https://no-color.org
 */
export function colored(color: keyof typeof COLORS, text: string, stream: Stream = 1): string {
  return !process.env.NO_COLOR && onTerminal(stream) ? `\x1b[${COLORS[color]}m${text}\x1b[0m` : text;
}

const OWN_COLOR = `\x1b\\[(?:0|${Object.values(COLORS).join('|')})m`;
/** Control characters, line separators, and the characters that change the direction of text. */
const CONTROL = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;
const KEPT_IN_OUTPUT = new RegExp(`(${OWN_COLOR}|[\n\t])`);

/** Replaces all control characters, including line breaks, with `\uXXXX` escapes, which are also valid in JSON. */
export function escapeControls(text: string): string {
  return text.replace(CONTROL, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/**
 * Escapes control characters, so that text from a cluster, a bucket or a file cannot control the terminal. Keeps line
 * breaks, tabs and the color codes that `colored()` adds.
 */
export function printable(text: string): string {
  const isKept = (index: number) => index % 2 === 1;
  return text
    .split(KEPT_IN_OUTPUT)
    .map((part, index) => (isKept(index) ? part : escapeControls(part)))
    .join('');
}

/** Clears the screen and moves the cursor to the top left. */
export const CLEAR = '\x1b[H\x1b[2J';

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
