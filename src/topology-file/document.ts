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
import type { Path } from '../constructs/schema/reading.js';
import { findLayoutFault } from './layout.js';
import type { LayoutFault } from './lines.js';
import type { Position } from './problem.js';

/**
 * A topology file as data, with the way back: from a value to the line and column where a person typed it.
 */
export class TopologyDocument {
  /** As plain objects. Undefined if there are faults. */
  readonly value: Record<string, unknown> | undefined;
  readonly faults: readonly LayoutFault[];
  private readonly lines = new LineCounter();
  private readonly document: Document;

  /** @param isKnown whether there are keys of such a path: it decides where one that is badly indented belongs */
  constructor(text: string, isKnown?: (path: readonly string[]) => boolean) {
    // Merged keys (`<<: *default`) are of YAML 1.1, and what people know.
    this.document = parseDocument(text, { lineCounter: this.lines, prettyErrors: false, merge: true });
    this.faults = this.findFaults(() => findLayoutFault(text, isKnown));
    if (this.faults.length === 0) {
      try {
        this.value = this.document.toJS({ maxAliasCount: MAX_ALIASES });
      } catch (error) {
        // Aliases of aliases, which grow to gigabytes; or a merge of what is no mapping.
        const message = /merge/i.test((error as Error).message)
          ? "'<<' takes keys from where its alias was marked, and there are none"
          : `aliases may repeat at most ${MAX_ALIASES} values`;
        this.faults = [{ position: this.firstAlias(), message }];
      }
    }
  }

  /** The position of the key or the value at a path. If the path does not exist, the position of its deepest ancestor. */
  positionOf(part: 'key' | 'value', path: Path): Position {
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

  /** A plain value as it was typed: YAML makes 8.1 of `8.10`. */
  typed(path: Path): string | undefined {
    let node: unknown = this.document.contents;
    for (const key of path) node = findChild(node, key)?.value;
    return isScalar(node) ? node.source : undefined;
  }

  /** @param layout finds what a person would say is wrong with a text that is not YAML */
  private findFaults(layout: () => LayoutFault | undefined): LayoutFault[] {
    // A closing bracket in the column of its key is what people write, and every parser takes.
    const warnings = this.document.warnings.filter(({ code }) => code !== 'BAD_INDENT');
    const errors = [...this.document.errors, ...warnings];
    const explained = errors.flatMap(({ code, pos: [offset] }) => {
      const message = code === 'DUPLICATE_KEY' ? this.describeRepetition(offset) : EXPLAINED[code];
      return message === undefined ? [] : [{ position: this.position(offset), message }];
    });
    if (errors.length > 0 && explained.length === errors.length) return explained.slice(0, 10);
    const [first] = errors;
    // What follows the first one is its consequence.
    if (first) {
      return [layout() ?? { position: this.position(first.pos[0]), message: `this is not YAML: ${first.message}` }];
    }
    const { contents } = this.document;
    if (contents === null || (isScalar(contents) && contents.value === null)) {
      return [{ position: { line: 1, column: 1 }, message: `the file is empty; the least that it needs: ${SMALLEST}` }];
    }
    if (!isMap(contents)) {
      const message = `a topology is keys with their values, such as: ${SMALLEST}`;
      return [layout() ?? { position: this.position(startOf(contents) ?? 0), message }];
    }
    return this.findOddities();
  }

  /**
   * Keys that JavaScript's objects cannot hold, or hold already, and which a schema would therefore pass over; and
   * aliases of nothing (the library's `resolve` looks through the whole document for each).
   */
  private findOddities(): LayoutFault[] {
    const faults: LayoutFault[] = [];
    const anchors = new Set<string>();
    const add = (node: unknown, message: string) => {
      faults.push({ position: this.position(startOf(node) ?? 0), message });
    };
    visit(this.document, {
      Pair: (_, { key }) => {
        const name = isScalar(key) ? key.value : undefined;
        if (isMerge(key)) return;
        if (typeof name !== 'string') add(key, 'the key before a colon must be text');
        else if (OF_EVERY_OBJECT.includes(name)) add(key, `'${name}' is unknown here`);
      },
      Node: (_, node) => {
        if (!isAlias(node)) {
          if (node.anchor) anchors.add(node.anchor);
        } else if (!anchors.has(node.source)) {
          add(node, `*${node.source} stands for nothing; no value above is marked with &${node.source}`);
        }
      },
    });
    return faults;
  }

  private describeRepetition(offset: number): string {
    let message = 'this key stands here twice; keep one of them';
    visit(this.document, {
      Map: (_, { items }) => {
        const names = items.map(({ key }) =>
          isScalar(key) ? { name: key.value, at: key.range?.[0] ?? 0 } : undefined,
        );
        const second = names.find((each) => each?.at === offset);
        const first = names.find((each) => each?.name === second?.name);
        if (!second || !first) return undefined;
        message = `'${second.name}' stands here twice, first in line ${this.position(first.at).line}; keep one of them`;
        return visit.BREAK;
      },
    });
    return message;
  }

  private firstAlias(): Position {
    let offset = 0;
    visit(this.document, {
      Alias: (_, alias) => {
        offset = startOf(alias) ?? 0;
        return visit.BREAK;
      },
    });
    return this.position(offset);
  }

  private position(offset: number): Position {
    const { line, col } = this.lines.linePos(offset);
    return { line: Math.max(line, 1), column: Math.max(col, 1) };
  }
}

const MAX_ALIASES = 100;
const OF_EVERY_OBJECT = ['__proto__', 'prototype', 'constructor'];
const SMALLEST = "'memory: 1Gi'";

const EXPLAINED: Readonly<Record<string, string>> = {
  MULTIPLE_DOCS: "one file holds one topology; put what follows '---' into a file of its own",
  TAB_AS_INDENT: 'a tab cannot indent in YAML; use spaces',
};

function findChild(node: unknown, key: PropertyKey): Pair | { key: undefined; value: unknown } | undefined {
  if (isMap(node))
    return node.items.find((pair) => String(isScalar(pair.key) ? pair.key.value : pair.key) === String(key));
  if (isSeq(node)) return key in node.items ? { key: undefined, value: node.items[Number(key)] } : undefined;
  // What stands behind an alias was typed elsewhere, and is used here: this is the place to name.
  return undefined;
}

/** `<<`, which stands for all that its alias holds. */
function isMerge(key: unknown): boolean {
  return isScalar(key) && (key.value === '<<' || typeof key.value === 'symbol');
}

function startOf(node: unknown): number | undefined {
  if (!isNode(node) || !node.range) return undefined;
  // `memory:` without a value is an empty node behind the colon, which nobody can see: let the key be named.
  return node.range[0] === node.range[1] ? undefined : node.range[0];
}
