import { scanBrackets } from './brackets.js';
import type { FilePosition } from './problem.js';

/** A syntax error in the YAML of a topology file, and how to fix it. */
export interface LayoutError {
  readonly position: FilePosition;
  readonly message: string;
}

/** A key or a list item in one line of the file. */
export interface Entry {
  /** The line number, starting at 0. */
  readonly line: number;
  readonly indent: number;
  readonly isItem: boolean;
  /** The key, or `-` for a list item. */
  readonly name: string;
  /** The text after the key or `-`, without any leading anchor or tag. Empty if only a comment follows. */
  readonly value: string;
  /** The column at which the value starts. */
  readonly valueAt: number;
}

const KEY = /^([\w./-]+|<<|"[^"]*"|'[^']*')\s*:(?:\s+|$)/;

export function beginsWithKey(text: string): boolean {
  return KEY.test(text);
}

/**
 * Parses the keys and list items that start on one line. For example, `- name: a` has a list item and a key. Returns
 * undefined if the line starts with neither.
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

/** Scans an entry's value. Returns the line in which it ends, and any syntax error. */
export function readValue(
  entry: Entry,
  lines: readonly string[],
): { readonly error?: LayoutError; readonly end: number } {
  const { line, indent, name, value, valueAt } = entry;
  const wrong = (message: string) => ({ error: layoutError(line, valueAt, message), end: line });
  if (/^[|>]/.test(value)) {
    // A block scalar includes all following lines that are indented further.
    const after = lines.findIndex((next, i) => i > line && isShallow(next, indent));
    return { end: (after < 0 ? lines.length : after) - 1 };
  }
  if (/^[[{"']/.test(value)) {
    // A closing bracket may have the same indentation as the key.
    const isOver = (next: string) => isShallow(next, indent) && !/^\s*[}\]]/.test(next);
    const { problem, end } = scanBrackets(lines, { line, column: valueAt }, isOver);
    return problem ? { error: layoutError(problem.line, problem.column, problem.message), end } : { end };
  }
  if (/^[@`%]|^\*(\s|$)/.test(value)) {
    return wrong(`a value that begins with ${value[0]} must be in quotes: "${value}"`);
  }
  const plain = value.replace(/\s#.*$/, '');
  const [inner] = /^[\w-]+:(?=\s|$)/.exec(plain) ?? [];
  if (inner === undefined || entry.isItem) return { end: line };
  return wrong(
    `two keys are on one line. Write '${name}: { ${plain} }', or move '${inner}' to the next line and indent it by 2 more spaces.`,
  );
}

/** Returns the error for a line that looks like a key with a missing or malformed colon. */
export function withoutColon(content: string, indent: number, line: number): LayoutError | undefined {
  const [, key, sign = '', rest = ''] = /^([A-Za-z][\w-]*)(\s*[:=]\s*|\s+|$)(.*)$/.exec(content) ?? [];
  if (key === undefined) return undefined;
  const value = rest.replace(/\s+#.*$/, '');
  const should = `Write '${key}:${value === '' ? '' : ` ${value}`}'.`;
  const end = indent + key.length;
  if (sign.startsWith(':')) return layoutError(line, end + 1, `a space is missing after the colon. ${should}`);
  if (sign.includes('='))
    return layoutError(line, end, `YAML separates a key and its value with a colon, not '='. ${should}`);
  return layoutError(line, end, `a colon is missing after '${key}'. ${should}`);
}

function isShallow(line: string, indent: number): boolean {
  return line.trim() !== '' && line.length - line.trimStart().length <= indent;
}

/** Creates a syntax error at a position. `line` and `column` start at 0. */
export function layoutError(line: number, column: number, message: string): LayoutError {
  return { position: { line: line + 1, column: column + 1 }, message };
}
