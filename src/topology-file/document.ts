import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Pair,
  parseDocument,
  visit,
} from 'yaml';
import type { Path } from '../constructs/schema/read-context.js';
import { type FilePosition, sortProblems, TopologyFileError } from './problem.js';
import { explainSyntaxError, missingColon, type SyntaxMistake } from './syntax-error.js';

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
    if (mistakes.length > 0) throw this.errorFor(mistakes);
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
        if (typeof name !== 'string') add(key, 'the key before a colon must be a string');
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
  MULTIPLE_DOCS: "a file can contain only one topology. Move the document after '---' to its own file.",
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
