import { fstatSync } from 'node:fs';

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

/** Creates a status line that is overwritten in place. The line is shown only if standard error is a terminal. */
export function progressLine(): { show(text: string): void; clear(): void } {
  if (!onTerminal(2)) return { show: () => {}, clear: () => {} };
  return {
    show: (text) => process.stderr.write(`\r${printable(text)}\x1b[K`),
    clear: () => process.stderr.write('\r\x1b[K'),
  };
}
