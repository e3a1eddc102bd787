/** A position in the text. Lines and columns start at 0. */
interface TextPosition {
  readonly line: number;
  readonly column: number;
}

const CLOSING: Readonly<Record<string, string>> = { '{': '}', '[': ']' };

interface Scan {
  /** The line in which the value ends. */
  readonly end: number;
  readonly problem?: TextPosition & { readonly message: string };
}

type OpenBracket = TextPosition & { readonly bracket: string };

/**
 * Finds the end of a YAML value in brackets or quotes. An unclosed bracket or quote is reported at its opening
 * position.
 * @param ends returns true for a line that is not part of the value, which stops the scan
 */
export function scanBrackets(lines: readonly string[], start: TextPosition, ends: (line: string) => boolean): Scan {
  const open: OpenBracket[] = [];
  for (let line = start.line; line < lines.length; line++) {
    const text = lines[line] ?? '';
    if (line > start.line && ends(text)) break;
    const scan = scanLine(text, line === start.line ? start : { line, column: 0 }, open);
    if (scan) return scan;
  }
  const last = open.at(-1);
  if (!last) return { end: start.line };
  return stop(last, `this ${last.bracket} is never closed. Add a ${CLOSING[last.bracket]} after its contents.`);
}

/**
 * Updates `open`, the stack of unclosed brackets, from one line. Returns undefined if the value continues on the next
 * line.
 */
function scanLine(text: string, { line, column: first }: TextPosition, open: OpenBracket[]): Scan | undefined {
  for (let column = first; column < text.length; column++) {
    const letter = text[column] ?? '';
    const here = { line, column };
    const before = text[column - 1] ?? ' ';
    if (letter === '#' && /\s/.test(before)) break;
    // Inside a word, a single quote is an apostrophe.
    if ((letter === '"' || letter === "'") && /[\s[{,:]/.test(before)) {
      const end = endOfQuote(text, column);
      if (end === undefined)
        return stop(here, `this ${letter} is never closed. Add another ${letter} at the end of the string.`);
      column = end;
    } else if (letter in CLOSING) {
      open.push({ ...here, bracket: letter });
    } else if (letter === '}' || letter === ']') {
      const { bracket = '' } = open.pop() ?? {};
      const expected = CLOSING[bracket];
      if (expected !== letter) return stop(here, `expected ${expected} to close the preceding ${bracket}`);
    }
    if (open.length === 0) return endOfValue(text, { line, column: column + 1 });
  }
  return undefined;
}

/** Returns the scan result for a value that ends at this position. Only a comment may follow on the same line. */
function endOfValue(text: string, { line, column }: TextPosition): Scan {
  const trailing = /^\s*([^\s#].*)$/.exec(text.slice(column))?.[1];
  if (trailing === undefined) return { end: line };
  return stop(
    { line, column: text.indexOf(trailing, column) },
    `unexpected text after the value. Remove '${trailing}'.`,
  );
}

function stop(place: TextPosition, message: string): Scan {
  return { end: place.line, problem: { ...place, message } };
}

/** Returns the index of the closing quote, or undefined if it is not on this line. */
function endOfQuote(text: string, start: number): number | undefined {
  const rest = text.slice(start);
  const [quoted] = (rest.startsWith('"') ? /^"(?:[^"\\]|\\.)*"/ : /^'(?:[^']|'')*'/).exec(rest) ?? [];
  return quoted === undefined ? undefined : start + quoted.length - 1;
}
