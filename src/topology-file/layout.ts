import {
  beginsWithKey,
  type Entry,
  entriesOf,
  type LayoutError,
  layoutError,
  readValue,
  withoutColon,
} from './lines.js';

/** A block of keys or list items that have the same indentation. */
interface Level {
  readonly indent: number;
  readonly isList: boolean;
  /** The key that contains this block. Undefined at the top level. */
  readonly parent?: string;
  /** The most recent key in the block. */
  last: string;
  readonly line: number;
}

const SPACES = ['no spaces', '1 space'];

/**
 * Finds the first error in indentation, colons, quotes or brackets. It is used after the YAML parser has rejected the
 * text, because the parser reports most of these errors several lines too late, and in terms of its grammar.
 * @param isKnown returns whether a path is a valid key, so that the error can suggest the right indentation
 * @returns undefined if no error is found, in which case the parser's message is used
 */
export function findLayoutError(
  text: string,
  isKnown: (path: readonly string[]) => boolean = () => false,
): LayoutError | undefined {
  const lines = text.replace(/^\uFEFF/, '').split(/\r?\n/);
  const levels: Level[] = [];
  let above: Entry | undefined;
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i] ?? '';
    const content = line.trimStart();
    if (content === '' || content.startsWith('#') || /^(---|\.\.\.)(\s|$)/.test(line)) continue;
    const indent = line.length - content.length;
    const tab = line.slice(0, indent).indexOf('\t');
    if (tab >= 0) return layoutError(i, tab, 'YAML does not allow tabs for indentation. Use spaces.');
    // This line continues the value of the previous line.
    if (above && above.value !== '' && indent > above.indent && !beginsWithKey(content)) continue;

    const entries = entriesOf(content, indent, i);
    if (!entries) return withoutColon(content, indent, i);
    for (const entry of entries) {
      const misplaced = place(entry, levels, above, isKnown);
      if (misplaced) return misplaced;
      above = entry;
    }
    if (!above) continue;
    const { error: wrong, end } = readValue(above, lines);
    if (wrong) return wrong;
    i = end;
  }
  return undefined;
}

/** Adds an entry to its block in `levels`. Returns an error if its indentation fits no block. */
function place(
  entry: Entry,
  levels: Level[],
  above: Entry | undefined,
  isKnown: (path: readonly string[]) => boolean,
): LayoutError | undefined {
  const { indent, isItem, name, line } = entry;
  const begin = () => {
    levels.push({ indent, isList: isItem, parent: above?.name, last: name, line });
    return undefined;
  };
  const passed: Level[] = [];
  for (let level = levels.at(-1); level; level = levels.at(-1)) {
    // A list can have the same indentation as its parent key, so the kind of block must match too.
    if (level.indent === indent && level.isList === isItem) {
      level.last = name;
      return undefined;
    }
    if (level.indent === indent && isItem) {
      if (above?.value === '' && !above.isItem && above.indent === indent) return begin();
      return layoutError(line, indent, `a list item cannot appear among keys such as '${level.last}'. Remove the '-'.`);
    }
    if (level.indent < indent) {
      if (passed.length > 0) return between(entry, level, passed, levels, isKnown);
      if (above?.value === '') return begin();
      const many = spaces(indent - level.indent);
      return layoutError(
        line,
        indent,
        `'${name}' is indented under '${above?.name}', which already has a value. Remove ${many}.`,
      );
    }
    if (level.indent === indent && levels.length > 1 && levels.at(-2)?.indent !== indent) {
      return layoutError(
        line,
        indent,
        `the key '${name}' cannot appear among list items. Align it with '${level.parent}'.`,
      );
    }
    passed.push(level);
    levels.pop();
  }
  const first = passed.at(-1);
  if (!first) return begin();
  const message = `this key is indented by ${spaces(first.indent)}, but '${name}' on line ${line + 1} by ${spaces(indent)}. Start all top-level keys in the same column.`;
  return layoutError(first.line, first.indent, message);
}

/** Returns the error for a key or list item whose indentation lies between those of an outer and an inner block. */
function between(
  { line, indent, name, isItem }: Entry,
  outer: Level,
  passed: readonly Level[],
  levels: readonly Level[],
  isKnown: (path: readonly string[]) => boolean,
): LayoutError {
  const inner = passed.find(({ isList }) => isList === isItem) ?? passed.at(-1) ?? outer;
  const path = (level: Level) => [
    ...levels.slice(1).map(({ parent = '' }) => parent),
    ...(level === inner ? [inner.parent ?? ''] : []),
    name,
  ];
  const alignWith = (level: Level) => `${spaces(level.indent)} to align it with '${level.last}'`;
  const fitting = [inner, outer].filter((level) => (isItem ? level.isList : isKnown(path(level))));
  const [certain, ...others] = fitting;
  const remedy = certain && others.length === 0 ? alignWith(certain) : `${alignWith(inner)}, or ${alignWith(outer)}`;
  return layoutError(
    line,
    indent,
    `'${name}' is indented by ${spaces(indent)}, which matches no key above it. Use ${remedy}.`,
  );
}

function spaces(count: number): string {
  return SPACES[count] ?? `${count} spaces`;
}
