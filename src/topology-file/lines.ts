import { unclosed } from './brackets.js';
import type { Position } from './problem.js';

/** A syntax error in the YAML of a topology file, and how to fix it. */
export interface LayoutFault {
  readonly position: Position;
  readonly message: string;
}

/** A key with its value, or an item of a list. */
export interface Entry {
  /** From 0. */
  readonly line: number;
  readonly indent: number;
  readonly isItem: boolean;
  /** `-` of an item. */
  readonly name: string;
  /** Without anchor, tag and comment; empty where it follows in the next lines. */
  readonly value: string;
  /** Column of the value, from 0. */
  readonly valueAt: number;
}

const KEY = /^([\w./-]+|<<|"[^"]*"|'[^']*')\s*:(?:\s+|$)/;

export function beginsWithKey(text: string): boolean {
  return KEY.test(text);
}

/**
 * What a line holds: `- name: shop` is an item, and a key in it.
 * @returns undefined where it is neither
 */
export function entriesOf(content: string, indent: number, line: number): Entry[] | undefined {
  const [item] = /^-(?:\s+|$)/.exec(content) ?? [];
  if (item === undefined) {
    const [start, name = ''] = KEY.exec(content) ?? [];
    if (start === undefined) return undefined;
    return [{ line, indent, isItem: false, name, ...valuePart(content.slice(start.length), indent + start.length) }];
  }
  const rest = content.slice(item.length);
  const at = indent + item.length;
  const inside = KEY.test(rest) || /^-\s/.test(rest) ? entriesOf(rest, at, line) : undefined;
  return [{ line, indent, isItem: true, name: '-', ...valuePart(inside ? '' : rest, at) }, ...(inside ?? [])];
}

function valuePart(text: string, column: number): Pick<Entry, 'value' | 'valueAt'> {
  const [marks = ''] = /^(?:[&!]\S*\s*)*/.exec(text) ?? [];
  const value = text.slice(marks.length);
  return { value: value.startsWith('#') ? '' : value.trimEnd(), valueAt: column + marks.length };
}

/** @returns the last line that the value takes, or what is wrong with it */
export function readValue(
  entry: Entry,
  lines: readonly string[],
): { readonly fault?: LayoutFault; readonly end: number } {
  const { line, indent, name, value, valueAt } = entry;
  const wrong = (message: string) => ({ fault: fault(line, valueAt, message), end: line });
  if (/^[|>]/.test(value)) {
    // A text of several lines: all that are deeper.
    const after = lines.findIndex((next, i) => i > line && isShallow(next, indent));
    return { end: (after < 0 ? lines.length : after) - 1 };
  }
  if (/^[[{"']/.test(value)) {
    // A bracket may be closed in the column of its key.
    const isOver = (next: string) => isShallow(next, indent) && !/^\s*[}\]]/.test(next);
    const { problem, end } = unclosed(lines, { line, column: valueAt }, isOver);
    return problem ? { fault: fault(problem.line, problem.column, problem.message), end } : { end };
  }
  if (/^[@`%]|^\*(\s|$)/.test(value)) {
    return wrong(`a value that begins with ${value[0]} must be in quotes: "${value}"`);
  }
  const plain = value.replace(/\s#.*$/, '');
  const [inner] = /^[\w-]+:(?=\s|$)/.exec(plain) ?? [];
  if (inner === undefined || entry.isItem) return { end: line };
  return wrong(
    `two keys stand in one line: write ${name}: { ${plain} }, or put '${inner}' into the next line, indented by 2 more`,
  );
}

/** Of a line that is neither a key nor an item. */
export function withoutColon(content: string, indent: number, line: number): LayoutFault | undefined {
  const [, key, sign = '', rest = ''] = /^([A-Za-z][\w-]*)(\s*[:=]\s*|\s+|$)(.*)$/.exec(content) ?? [];
  if (key === undefined) return undefined;
  const value = rest.replace(/\s+#.*$/, '');
  const should = `write '${key}:${value === '' ? '' : ` ${value}`}'`;
  const end = indent + key.length;
  if (sign.startsWith(':')) return fault(line, end + 1, `a space is missing behind the colon: ${should}`);
  if (sign.includes('=')) return fault(line, end, `a key and its value have a colon between them: ${should}`);
  return fault(line, end, `a colon is missing behind '${key}': ${should}`);
}

function isShallow(line: string, indent: number): boolean {
  return line.trim() !== '' && line.length - line.trimStart().length <= indent;
}

/** @param line from 0 @param column from 0 */
export function fault(line: number, column: number, message: string): LayoutFault {
  return { position: { line: line + 1, column: column + 1 }, message };
}
