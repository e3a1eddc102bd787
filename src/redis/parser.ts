import type { Reply } from './outcome.js';

/** Limits that keep a faulty or hostile peer from exhausting memory. */
export interface ParserLimits {
  /**
   * The maximum size of one reply in bytes, including an overhead for each element.
   * @default 64 MiB
   */
  readonly replyBytes: number;
  /**
   * The maximum length of a protocol line, such as a status or an error, in bytes.
   * @default 64 KiB - Redis' own limit for an inline request
   */
  readonly lineBytes: number;
  /**
   * The maximum nesting depth of lists.
   * @default 16 - COMMAND and CLUSTER SLOTS need 5
   */
  readonly depth: number;
}

export const LIMITS: ParserLimits = { replyBytes: 64 * 1024 * 1024, lineBytes: 64 * 1024, depth: 16 };

/** The input is not valid RESP or exceeds a limit. The connection cannot be used any further. */
export class ProtocolError extends Error {
  constructor(what: string) {
    super(`malformed reply: ${what}`);
  }
}

/**
 * The estimated memory overhead of each list element. It counts towards the reply limit, so that many tiny elements
 * cannot exhaust memory.
 */
const ITEM_BYTES = 32;

/**
 * The largest buffer that the parser reuses. A larger buffer is freed after use, so that a long-running program does
 * not keep the memory.
 */
const MAX_RETAINED_BYTES = 64 * 1024;

/** Parsers for the single-line types, by type byte. */
const SCALARS: Readonly<Record<string, (text: string) => Reply>> = {
  '+': (text) => text,
  '-': (error) => ({ error }),
  ':': integer,
  '(': (text) => text,
  ',': double,
  '#': (text) => (text === 't' ? 1 : 0),
  _: () => null,
};

/** The length-prefixed types: bulk string, bulk error and verbatim string. */
const BULKS = ['$', '!', '='];

/** The aggregate types, by type byte. `per` is the number of values in each element: 2 for a key and its value. */
const LISTS: Readonly<Record<string, { readonly kind: OpenAggregate['kind']; readonly per: number }>> = {
  '*': { kind: 'list', per: 1 },
  '~': { kind: 'list', per: 1 },
  '%': { kind: 'list', per: 2 },
  '>': { kind: 'push', per: 1 },
  '|': { kind: 'attribute', per: 2 },
};

const CR = 0x0d;
const LF = 0x0a;

/**
 * A list, map or other RESP aggregate that is still being read. `left` is the number of values that are yet to come.
 */
interface OpenAggregate {
  readonly kind: 'list' | 'push' | 'attribute';
  readonly items: Reply[];
  left: number;
}

/**
 * An incremental parser for RESP2 and RESP3 replies. Text is UTF-8 by default, maps become flat lists, and booleans
 * become 1 and 0. CPU and memory use depend only on the number of bytes received, so a peer cannot exhaust either with
 * tiny chunks or false length headers.
 */
export class Parser {
  private readonly open: OpenAggregate[] = [];
  /** The bulk string whose header has been read and whose content is awaited. */
  private bulk?: { readonly type: string; readonly length: number };
  /** Collects a line or bulk string that spans chunks. The first `held` bytes are in use. */
  private buffer = Buffer.allocUnsafe(1024);
  private held = 0;
  private replyBytes = 0;

  /**
   * @param emit receives each complete reply, and whether it is a RESP3 push
   * @param encoding how bulk strings are decoded. `latin1` preserves binary data.
   */
  constructor(
    private readonly emit: (reply: Reply, push: boolean) => void,
    private readonly limits: ParserLimits = LIMITS,
    private readonly encoding: 'utf8' | 'latin1' = 'utf8',
  ) {}

  /**
   * Parses a chunk and emits every reply that it completes.
   * @throws ProtocolError if the input is invalid or exceeds a limit
   */
  take(chunk: Buffer): void {
    let at = 0;
    while (at < chunk.length) at = this.bulk ? this.takeBulk(chunk, at, this.bulk) : this.takeLine(chunk, at);
  }

  private takeLine(chunk: Buffer, start: number): number {
    const end = chunk.indexOf(LF, start);
    const next = end < 0 ? chunk.length : end + 1;
    if (this.held + next - start > this.limits.lineBytes)
      throw new ProtocolError(`a line of over ${this.limits.lineBytes} bytes`);
    this.count(next - start);
    if (end < 0 || this.held > 0) this.hold(chunk, start, next);
    if (end < 0) return next;
    const [bytes, from, to] = this.held > 0 ? [this.buffer, 0, this.held] : [chunk, start, next];
    if (to - from < 3 || bytes[to - 2] !== CR) throw new ProtocolError('a line does not end in CR LF');
    const type = String.fromCharCode(bytes[from] as number);
    const text = bytes.toString('utf8', from + 1, to - 2);
    this.release();
    this.parseLine(type, text);
    return next;
  }

  private takeBulk(chunk: Buffer, start: number, { type, length }: { type: string; length: number }): number {
    const next = Math.min(chunk.length, start + length + 2 - this.held);
    const whole = this.held === 0 && next - start === length + 2;
    if (!whole) this.hold(chunk, start, next);
    if (!whole && this.held < length + 2) return next;
    const [bytes, from] = whole ? [chunk, start] : [this.buffer, 0];
    if (bytes[from + length] !== CR || bytes[from + length + 1] !== LF)
      throw new ProtocolError('a bulk string is longer than its declared length');
    const text = bytes.toString(this.encoding, from, from + length);
    this.release();
    this.bulk = undefined;
    // A verbatim string starts with its format, such as `txt:`.
    this.add(type === '!' ? { error: text } : type === '=' ? text.slice(4) : text);
    return next;
  }

  private parseLine(type: string, text: string): void {
    const value = SCALARS[type]?.(text);
    const list = LISTS[type];
    if (value !== undefined) this.add(value);
    else if (BULKS.includes(type)) this.startBulk(type, lengthOf(text));
    else if (list) this.startList(list.kind, list.per * lengthOf(text));
    else throw new ProtocolError(`${JSON.stringify((type + text).slice(0, 40))} is not a Redis reply`);
  }

  private startBulk(type: string, length: number): void {
    if (length < 0) {
      this.add(null);
    } else {
      this.count(length + 2);
      this.bulk = { type, length };
    }
  }

  private startList(kind: OpenAggregate['kind'], length: number): void {
    // Each element takes at least three bytes, so an oversized list can be rejected by its header.
    if (3 * length > this.limits.replyBytes) throw new ProtocolError(`a list of ${length} elements`);
    if (this.open.length >= this.limits.depth)
      throw new ProtocolError(`lists nested more than ${this.limits.depth} deep`);
    if (kind === 'push' && this.open.length > 0) throw new ProtocolError('a push message inside a reply');
    if (length < 0) {
      this.add(null);
    } else {
      this.count(ITEM_BYTES);
      this.open.push({ kind, items: [], left: length });
      this.closeLists();
    }
  }

  private add(value: Reply): void {
    const list = this.open.at(-1);
    if (list) {
      this.count(ITEM_BYTES);
      list.items.push(value);
      list.left--;
      this.closeLists();
    } else {
      this.finish(value, false);
    }
  }

  /** Closes all complete aggregates, innermost first. Attributes are discarded. */
  private closeLists(): void {
    for (let list = this.open.at(-1); list?.left === 0; list = this.open.at(-1)) {
      this.open.pop();
      if (list.kind === 'attribute') continue;
      const enclosing = this.open.at(-1);
      if (enclosing) {
        enclosing.items.push(list.items);
        enclosing.left--;
      } else {
        this.finish(list.items, list.kind === 'push');
      }
    }
  }

  private finish(reply: Reply, push: boolean): void {
    this.replyBytes = 0;
    this.emit(reply, push);
  }

  /**
   * Adds bytes to the size of the current reply, and enforces the limit. A bulk string is counted when its header
   * arrives.
   */
  private count(bytes: number): void {
    this.replyBytes += bytes;
    if (this.replyBytes > this.limits.replyBytes)
      throw new ProtocolError(`a reply of over ${this.limits.replyBytes} bytes`);
  }

  private hold(chunk: Buffer, from: number, to: number): void {
    const needed = this.held + to - from;
    if (needed > this.buffer.length) {
      const larger = Buffer.allocUnsafe(Math.max(needed, 2 * this.buffer.length));
      this.buffer.copy(larger, 0, 0, this.held);
      this.buffer = larger;
    }
    chunk.copy(this.buffer, this.held, from, to);
    this.held = needed;
  }

  private release(): void {
    this.held = 0;
    if (this.buffer.length > MAX_RETAINED_BYTES) this.buffer = Buffer.allocUnsafe(1024);
  }
}

/** Parses a RESP integer. If it is too large for a JavaScript number, it is returned as a string. */
function integer(text: string): Reply {
  if (!/^[+-]?\d{1,20}$/.test(text)) throw new ProtocolError(`'${text.slice(0, 40)}' is not an integer`);
  const value = Number(text);
  return Number.isSafeInteger(value) ? value : text;
}

function double(text: string): number {
  if (/^[+-]?inf$/.test(text)) return text.startsWith('-') ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  return Number(text);
}

/** Parses the length in the header of a bulk string or a list. A length of -1 means null. */
function lengthOf(text: string): number {
  if (!/^(-1|\d{1,15})$/.test(text)) throw new ProtocolError(`'${text.slice(0, 40)}' is not a length`);
  return Number(text);
}
