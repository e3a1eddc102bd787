import { writeSync } from 'node:fs';
import { printable } from './terminal.js';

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
