import {
  type Document,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type Pair,
  parseDocument,
  visit,
  type YAMLError,
} from 'yaml';
import type { Path } from '../constructs/schema/read-context.js';
import { type FilePosition, sortProblems, TopologyFileError } from './problem.js';

/** A parsed YAML file. It keeps the position of every key and value, for error messages. */
export class TopologyDocument {
  /** The file's content. */
  readonly value: Record<string, unknown>;
  private readonly lines = new LineCounter();
  private readonly document: Document;

  /** @throws TopologyFileError if the text is not a valid YAML mapping */
  constructor(
    readonly file: string,
    text: string,
  ) {
    // Enable merge keys (`<<: *default`). They are only part of YAML 1.1, but users expect them.
    this.document = parseDocument(text, {
      lineCounter: this.lines,
      prettyErrors: false,
      merge: true,
      keepSourceTokens: true,
    });
    const mistakes = this.findErrors(text);
    if (mistakes.length > 0) throw this.errorFor(mistakes.map((mistake) => withoutPassword(text, mistake)));
    try {
      this.value = this.document.toJS({ maxAliasCount: MAX_ALIASES });
    } catch (error) {
      // toJS() throws on a merge of something other than a mapping, and on nested aliases that could expand to
      // gigabytes.
      const message = /merge/i.test((error as Error).message)
        ? "'<<' must refer to a mapping or a list of mappings"
        : `YAML aliases must not expand to more than ${MAX_ALIASES} values`;
      throw this.errorFor([{ offset: this.firstAlias(), message }]);
    }
  }

  /**
   * Returns the position of the key or the value at a path. If the path does not exist, returns the position of its
   * deepest existing ancestor.
   */
  positionOf(part: 'key' | 'value', path: Path): FilePosition {
    let offset = 0;
    let node: unknown = this.document.contents;
    for (const key of path) {
      const pair = findChild(node, key);
      if (!pair) break;
      offset = startOf(pair[part]) ?? startOf(pair.key) ?? startOf(pair.value) ?? offset;
      node = pair.value;
    }
    return this.position(offset);
  }

  /** Returns the scalar at a path as the user typed it. For example, `8.10` stays `8.10`, although it parses as 8.1. */
  typed(path: Path): string | undefined {
    let node: unknown = this.document.contents;
    for (const key of path) node = findChild(node, key)?.value;
    return isScalar(node) ? node.source : undefined;
  }

  private errorFor(mistakes: readonly SyntaxMistake[]): TopologyFileError {
    const { file } = this;
    const problems = mistakes.map(({ offset, message }) => ({ file, position: this.position(offset), message }));
    return new TopologyFileError(sortProblems(problems));
  }

  private findErrors(text: string): SyntaxMistake[] {
    const conflict = text.search(/^<{7} /m);
    if (conflict >= 0) return [{ offset: conflict, message: 'the file has a merge conflict. Resolve it.' }];
    // Ignore BAD_INDENT, which the parser reports for a closing bracket that is aligned with its key. That style is
    // common, and parsers accept it.
    const warnings = this.document.warnings.filter(({ code }) => code !== 'BAD_INDENT');
    const errors = [...this.document.errors, ...warnings];
    const mistakes: SyntaxMistake[] = [];
    for (const error of errors.slice(0, MAX_ERRORS)) {
      const [offset] = error.pos;
      const message = error.code === 'DUPLICATE_KEY' ? this.describeRepetition(offset) : EXPLAINED[error.code];
      // Errors of other kinds usually follow from the first error.
      if (message === undefined) return [mistakes[0] ?? explainSyntaxError(text, this.document, error)];
      mistakes.push({ offset, message });
    }
    if (mistakes.length > 0) return mistakes;
    const { contents } = this.document;
    if (contents === null || (isScalar(contents) && contents.value === null)) {
      return [{ offset: 0, message: `the file is empty. Add at least one key, such as ${SMALLEST}.` }];
    }
    if (!isMap(contents)) {
      const message = `a topology must be a mapping of keys to values, such as ${SMALLEST}`;
      const offset = startOf(contents) ?? 0;
      return [missingColon(text, offset) ?? { offset, message }];
    }
    return this.findUnsupported();
  }

  /**
   * Returns errors for non-string keys and keys such as `__proto__`, which schema validation would miss, and for
   * aliases without an anchor. It avoids the YAML library's `resolve`, which searches the whole document for each
   * alias.
   */
  private findUnsupported(): SyntaxMistake[] {
    const unsupported: SyntaxMistake[] = [];
    const anchors = new Set<string>();
    const add = (node: unknown, message: string) => {
      unsupported.push({ offset: startOf(node) ?? 0, message });
    };
    visit(this.document, {
      Pair: (_, { key }) => {
        const name = isScalar(key) ? key.value : undefined;
        if (isMerge(key)) return;
        if (isMap(key)) add(key, 'templates such as {{ … }} are not expanded. Write the value, or put it in quotes.');
        else if (typeof name !== 'string') add(key, 'the key before a colon must be a string');
        else if (PROTOTYPE_KEYS.includes(name)) add(key, `'${name}' is unknown here`);
      },
      Node: (_, node) => {
        if (!isAlias(node)) {
          if (node.anchor) anchors.add(node.anchor);
        } else if (!anchors.has(node.source)) {
          add(node, `the alias *${node.source} is undefined. Add the anchor &${node.source} to an earlier value.`);
        }
      },
    });
    return unsupported;
  }

  private describeRepetition(offset: number): string {
    let message = 'this key is set twice. Remove one of them.';
    visit(this.document, {
      Map: (_, { items }) => {
        const names = items.map(({ key }) =>
          isScalar(key) ? { name: key.value, at: key.range?.[0] ?? 0 } : undefined,
        );
        const second = names.find((each) => each?.at === offset);
        const first = names.find((each) => each?.name === second?.name);
        if (!second || !first) return undefined;
        message = `'${second.name}' is already set on line ${this.position(first.at).line}. Remove one of them.`;
        return visit.BREAK;
      },
    });
    return message;
  }

  private firstAlias(): number {
    let offset = 0;
    visit(this.document, {
      Alias: (_, alias) => {
        offset = startOf(alias) ?? 0;
        return visit.BREAK;
      },
    });
    return offset;
  }

  /** Converts an index in the file's text to a line and a column. */
  private position(offset: number): FilePosition {
    const { line, col } = this.lines.linePos(offset);
    return { line: Math.max(line, 1), column: Math.max(col, 1) };
  }
}

const MAX_ERRORS = 10;
const MAX_ALIASES = 100;
const PROTOTYPE_KEYS = ['__proto__', 'prototype', 'constructor'];
const SMALLEST = "'memory: 1Gi'";

const EXPLAINED: Readonly<Record<string, string>> = {
  MULTIPLE_DOCS:
    "a file can contain only one topology. Remove the '---', and move any keys after it to their own file.",
  // The library's message would quote the value, which may be a password.
  TAG_RESOLVE_FAILED: 'a value that begins with ! must be in quotes. YAML tags are not supported.',
  TAB_AS_INDENT: 'YAML does not allow tabs for indentation. Use spaces.',
};

function findChild(node: unknown, key: PropertyKey): Pair | { key: undefined; value: unknown } | undefined {
  if (isMap(node))
    return node.items.find((pair) => String(isScalar(pair.key) ? pair.key.value : pair.key) === String(key));
  if (isSeq(node)) return key in node.items ? { key: undefined, value: node.items[Number(key)] } : undefined;
  // Aliases are not followed, so an error within one is reported at the alias.
  return undefined;
}

function isMerge(key: unknown): boolean {
  return isScalar(key) && (key.value === '<<' || typeof key.value === 'symbol');
}

function startOf(node: unknown): number | undefined {
  if (!isNode(node) || !node.range) return undefined;
  // An empty value has no useful position, so the caller falls back to the key.
  return node.range[0] === node.range[1] ? undefined : node.range[0];
}

// The `yaml` library describes errors in terms of its grammar, and often reports them after the mistake. These
// functions use its errors and its syntax tree to find the mistake and suggest a fix.

/** A mistake in the YAML of a topology file, and how to fix it. */
export interface SyntaxMistake {
  /** The index of the mistake in the file's text. */
  readonly offset: number;
  readonly message: string;
}

const CLOSING: Readonly<Record<string, string>> = { '{': '}', '[': ']', '"': '"', "'": "'" };

/** Explains an error of a document that was parsed from `text` with `keepSourceTokens`. */
function explainSyntaxError(text: string, document: Document, error: YAMLError): SyntaxMistake {
  const { code, message, pos } = error;
  // An error can point at the blank lines and comments before the mistake.
  const offset = pos[0] + (/^(?:\s|#.*)*/.exec(text.slice(pos[0]))?.[0].length ?? 0);
  const { before, rest } = lineAround(text, offset);
  const at = (message: string) => ({ offset, message });
  const unexplained = {
    offset: pos[0],
    message: `invalid YAML: ${message}. Correct the value, or put it in single quotes.`,
  };
  if (/^Missing closing|end with a [}\]]$/.test(message)) return unclosed(text, document, pos[0]) ?? unexplained;
  if (code === 'BAD_SCALAR_START' || (code === 'BAD_ALIAS' && /^\*(\s|$)/.test(rest))) return unquoted(text, offset);
  // The library reads a step at the start of a cron schedule as an alias, and reports the next field.
  const step = /\*\/\d+ +$/.exec(before)?.[0];
  if (step) return unquoted(text, offset - step.length);
  if (/['"]$/.test(before) && /^\w/.test(rest))
    return at(`the string ends at the preceding quote. Inside quotes, write '' for ' and \\" for ".`);
  if (before.trim() === '') return missingColon(text, offset) ?? misaligned(text, document, offset) ?? unexplained;
  if (code === 'UNEXPECTED_TOKEN') return at(`unexpected text after the value. Remove '${rest}'.`);
  if (code === 'BLOCK_IN_FLOW') return at('a comma is missing. Separate the entries in brackets with commas.');
  if (code !== 'BLOCK_AS_IMPLICIT_KEY') return unexplained;
  // If a key is indented too far, the library reads it as a continuation of the previous value.
  const joined = document.errors.find((other) => other.code === 'MULTILINE_IMPLICIT_KEY' && other.pos[0] === offset);
  if (joined) {
    const keyOffset = joined.pos[1] - lineAround(text, joined.pos[1]).before.trimStart().length;
    return misaligned(text, document, keyOffset, offset) ?? unexplained;
  }
  const [inner] = /^[\w-]+:(?=\s|$)/.exec(rest) ?? [];
  if (!inner) return at(`a value that contains a colon must be in quotes: "${rest}"`);
  return at(
    `two keys are on one line. Write '${before.trim()} { ${rest} }', or move '${inner}' to the next line and indent it by 2 more spaces.`,
  );
}

/** Matches text that ends within the value of `literal`. The value continues on lines that are indented further. */
const LITERAL_AT_END = /(?:^|\n)( *)(?! ).*?\bliteral\b['"]?[\s:=]*(.*(?:[\r\n]+\1 .*)*)$/;

/** Replaces a message that quotes any part of `auth.literal`, because errors end up in CI logs. */
function withoutPassword(text: string, { offset, message }: SyntaxMistake): SyntaxMistake {
  const { rest } = lineAround(text, offset);
  const [, , password = ''] = LITERAL_AT_END.exec(text.slice(0, offset) + rest) ?? [];
  const parts = [rest, ...password.split(/[\s'",{}[\]]/)].filter(Boolean);
  if (password === '' || !parts.some((part) => message.includes(part))) return { offset, message };
  return { offset, message: "invalid YAML around the password. Write auth: { literal: 'PASSWORD' }, with the quotes." };
}

/** Explains a value whose first character has a meaning in YAML. */
function unquoted(text: string, offset: number): SyntaxMistake {
  const { before, rest } = lineAround(text, offset);
  const value = /[[{]/.test(before) ? rest.replace(/\s*(, |[\]}]).*/, '') : rest;
  return { offset, message: `a value that begins with ${value[0]} must be in quotes: "${value}"` };
}

/** Explains the text at `offset` if it looks like a key with a missing or malformed colon. */
function missingColon(text: string, offset: number): SyntaxMistake | undefined {
  const { rest } = lineAround(text, offset);
  const [, key, sign = '', value] = /^([A-Za-z][\w-]*)(:(?=\S)|\s*=\s*|\s+(?![\s:])|$)(.*)$/.exec(rest) ?? [];
  if (key === undefined) return undefined;
  const fix = `Write '${`${key}: ${value}`.trimEnd()}'.`;
  const end = offset + key.length;
  if (sign === ':') return { offset: end + 1, message: `a space is missing after the colon. ${fix}` };
  const problem = sign.includes('=')
    ? "YAML separates a key and its value with a colon, not '='"
    : `a colon is missing after '${key}'`;
  return { offset: end, message: `${problem}. ${fix}` };
}

/** Finds the innermost quote or bracket that is still open at `end`. */
function unclosed(text: string, document: Document, end: number): SyntaxMistake | undefined {
  const isOpen = ({ srcToken: token }: Node) =>
    token?.type === 'flow-collection'
      ? token.end[0]?.source !== CLOSING[token.start.source]
      : token !== undefined && 'source' in token && /^(["'])(?!.*\1$)/s.test(token.source);
  const offset = lastNodeBefore(document, end, isOpen)?.offset;
  if (offset === undefined) return undefined;
  const opening = text.charAt(offset);
  const closing = CLOSING[opening];
  if (/[}\]]/.test(text.charAt(end)) && text[end] !== closing)
    return { offset: end, message: `expected ${closing} to close the preceding ${opening}` };
  const fix = opening === closing ? `another ${closing} at the end of the string` : `a ${closing} after its contents`;
  return { offset, message: `this ${opening} is never closed. Add ${fix}.` };
}

/**
 * Lists the indentations that would be valid for the key or list item at `offset`.
 * @param validUntil the end of the text that the library has parsed as intended
 */
function misaligned(text: string, document: Document, offset: number, validUntil = offset): SyntaxMistake | undefined {
  const [name] = /^-(?=\s|$)|^\S+?(?=\s*:(\s|$))/.exec(lineAround(text, offset).rest) ?? [];
  if (name === undefined) return undefined;
  const isItem = name === '-';
  const { ancestors = [] } = lastNodeBefore(document, validUntil) ?? {};
  const choices = ancestors.flatMap((block, depth) => {
    if (!isCollection(block) || block.flow || isSeq(block) !== isItem) return [];
    const indent = lineAround(text, block.range?.[0] ?? 0).before.length;
    const entry = ancestors[depth + 1];
    return `${indent || 'no'} space${indent === 1 ? '' : 's'} to align it with '${isPair(entry) ? entry.key : '-'}'`;
  });
  if (choices.length > 0)
    return { offset, message: `'${name}' has the wrong indentation. Use ${choices.reverse().join(', or ')}.` };
  return isItem ? { offset, message: "a list item cannot appear among keys. Remove the '-'." } : undefined;
}

function lastNodeBefore(document: Document, end: number, matches: (node: Node) => boolean = () => true) {
  let last: { offset: number; ancestors: readonly unknown[] } | undefined;
  visit(document, {
    Node: (_, node, ancestors) => {
      const offset = node.srcToken?.offset ?? end;
      if (offset < end && matches(node)) last = { offset, ancestors };
    },
  });
  return last;
}

/** Splits a line at `offset`, and drops its comment. */
function lineAround(text: string, offset: number): { before: string; rest: string } {
  const [rest = ''] = text.slice(offset).split(/\n|\s#/, 1);
  return {
    before:
      text
        .slice(0, offset)
        .split(/[\n\uFEFF]/)
        .at(-1) ?? '',
    rest: rest.trimEnd(),
  };
}
