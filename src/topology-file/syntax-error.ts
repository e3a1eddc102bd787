// The `yaml` library describes errors in terms of its grammar, and often reports them after the mistake. These
// functions use its errors and its syntax tree to find the mistake and suggest a fix.
import { type Document, isCollection, isPair, isSeq, type Node, visit, type YAMLError } from 'yaml';

/** A mistake in the YAML of a topology file, and how to fix it. */
export interface SyntaxMistake {
  /** The index of the mistake in the file's text. */
  readonly offset: number;
  readonly message: string;
}

const CLOSING: Readonly<Record<string, string>> = { '{': '}', '[': ']', '"': '"', "'": "'" };

/** Explains an error of a document that was parsed from `text` with `keepSourceTokens`. */
export function explainSyntaxError(text: string, document: Document, error: YAMLError): SyntaxMistake {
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
  if (code === 'BAD_SCALAR_START' || (code === 'BAD_ALIAS' && /^\*(\s|$)/.test(rest))) {
    return at(`a value that begins with ${rest[0]} must be in quotes: "${rest}"`);
  }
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

/** Explains the text at `offset` if it looks like a key with a missing or malformed colon. */
export function missingColon(text: string, offset: number): SyntaxMistake | undefined {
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
