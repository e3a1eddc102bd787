import { fstatSync } from 'node:fs';

/** Standard output and standard error, by their numbers. */
export type Stream = 1 | 2;

/** Whether somebody reads this on a terminal. */
export function onTerminal(stream: Stream = 1): boolean {
  return process.env.TERM !== 'dumb' && isTerminal(stream);
}

/** Node's module is loaded only where the answer may be yes: it takes as long as to write a manifest. */
function isTerminal(stream: Stream): boolean {
  try {
    return fstatSync(stream).isCharacterDevice() && process.getBuiltinModule('node:tty').isatty(stream);
  } catch {
    // It is closed.
    return false;
  }
}

const COLOURS = { red: 31, green: 32, yellow: 33, bold: 1, dim: 2 } as const;

/**
 * Colours on a terminal, and plain text elsewhere.
 * @see https://no-color.org
 */
export function coloured(colour: keyof typeof COLOURS, text: string, stream: Stream = 1): string {
  return !process.env.NO_COLOR && onTerminal(stream) ? `\x1b[${COLOURS[colour]}m${text}\x1b[0m` : text;
}

const OWN_COLOUR = `\x1b\\[(?:0|${Object.values(COLOURS).join('|')})m`;
/** Control characters, line separators, and the characters that change the direction of text. */
const CONTROL = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;
const KEPT_IN_OUTPUT = new RegExp(`(${OWN_COLOUR}|[\n\t])`);

/** Replaces all control characters, including line breaks, with `\uXXXX`, which is also valid inside a JSON string. */
export function escapeControls(text: string): string {
  return text.replace(CONTROL, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/**
 * Escapes the control characters with which a name from a cluster, a bucket or a file could control the terminal. Line
 * breaks, tabs and the colours of `coloured` are kept.
 */
export function printable(text: string): string {
  const isKept = (index: number) => index % 2 === 1;
  return text
    .split(KEPT_IN_OUTPUT)
    .map((part, index) => (isKept(index) ? part : escapeControls(part)))
    .join('');
}

/** From the top of the empty screen. */
export const CLEAR = '\x1b[H\x1b[2J';

/** One line on standard error that is rewritten, where somebody reads it on a terminal; elsewhere nothing. */
export function progressLine(): { show(text: string): void; clear(): void } {
  if (!onTerminal(2)) return { show: () => {}, clear: () => {} };
  return {
    show: (text) => process.stderr.write(`\r${printable(text)}\x1b[K`),
    clear: () => process.stderr.write('\r\x1b[K'),
  };
}
