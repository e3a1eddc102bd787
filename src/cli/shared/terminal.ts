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

/** From the top of the empty screen. */
export const CLEAR = '\x1b[H\x1b[2J';

/** One line on standard error that is rewritten, where somebody reads it on a terminal; elsewhere nothing. */
export function progressLine(): { show(text: string): void; clear(): void } {
  if (!onTerminal(2)) return { show: () => {}, clear: () => {} };
  return {
    show: (text) => process.stderr.write(`\r${text}\x1b[K`),
    clear: () => process.stderr.write('\r\x1b[K'),
  };
}
