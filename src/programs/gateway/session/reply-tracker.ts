import { type BufferBudget, copyOf } from '../net/wire.js';
import { sizeOfKeys } from '../release/changed-keys.js';
import { type CommandKind, isOrdinary, onlyReads } from '../resp/commands.js';
import { ValueScanner } from '../resp/value-scanner.js';
import { Login } from './login.js';

const [PLUS, MINUS, ONE, NINE] = [0x2b, 0x2d, 0x31, 0x39];
const COLLECTIONS = [...Buffer.from('$*~')];
/** The errors with which a server refuses a command before it runs. They depend on no data. */
const REFUSAL =
  /^-(BUSY \w+ is busy running|UNKILLABLE Sorry|NOREPLICAS Not enough good|READONLY You can't write|EXECABORT Transaction discarded|NOAUTH Authentication required)/;
const MAX_REFUSAL_BYTES = 512;
/** A client with more unanswered groups of commands is no longer tracked, which bounds the memory for it. */
const MAX_RUNS = 4096;
/** Behind this many groups, the keys of a lookup are not recorded, so its reply needs a confirmation. */
const MAX_KEYED_RUNS = 256;
const RUN_BYTES = 192;

/** Consecutive commands that await their replies. Only ordinary commands without `keys` share a run. */
interface Run {
  kind: CommandKind;
  count: number;
  readonly args?: readonly string[];
  readonly edit?: ReplyEditor;
  /** The keys of a single lookup. */
  readonly keys?: readonly string[];
}

/** Returns the text to send instead of a whole reply. Both have one character for each byte. */
export type ReplyEditor = (reply: string) => string;

/**
 * Receives a part of the replies.
 * @param hasData false if the bytes certainly acknowledge no write and show no data
 * @param reads the number of replies, if all are complete and belong to commands without an effect. Otherwise 0.
 * @param keys the only keys on which the bytes depend, if those are known and the bytes acknowledge no write
 */
export type ReplyReceiver = (bytes: Buffer, hasData: boolean, reads: number, keys?: readonly string[]) => void;

function startsElements(bytes: Buffer, start: number): boolean {
  const digit = bytes[start + 1] as number;
  return COLLECTIONS.includes(bytes[start] as number) && digit >= ONE && digit <= NINE;
}

/** Whether a whole reply is an error with which the server has refused to run the command. */
export function isRefusal(bytes: Buffer, start: number, end: number): boolean {
  return (
    bytes[start] === MINUS && end - start < MAX_REFUSAL_BYTES && REFUSAL.test(bytes.toString('latin1', start, end))
  );
}

/**
 * Matches the replies on a client's own server connection with its requests, and derives the connection's state from
 * them. A reply that it cannot match counts as data.
 */
export class ReplyTracker {
  readonly login = new Login();
  /** Whether each request still gets exactly one reply. Once false, it stays false. */
  isTracking = true;
  isInTransaction = false;
  /** Whether the server has accepted a command, which it does only for a client that needs no further login. */
  hasSucceeded = false;
  /** Whether the last reply without an editor is a string or a list that is not empty. */
  hasElements = false;
  private readonly runs: Run[] = [];
  private readonly scanner = new ValueScanner();
  /** The start of a reply that will be edited. */
  private unedited = '';
  /** The part of the current chunk that has not been delivered, in the terms of `ReplyReceiver`. */
  private partStart = 0;
  private partHasData = false;
  private partReads = 0;
  private partKeys?: string[] = [];
  /** The memory of the runs with keys. */
  private keyedBytes = 0;

  constructor(
    private readonly deliver: ReplyReceiver,
    private readonly budget: BufferBudget,
  ) {}

  get awaitsReply(): boolean {
    return this.runs.length > 0;
  }

  /** Whether the server has finished all commands, and the next one would run at once. */
  get isIdle(): boolean {
    return this.isTracking && !this.awaitsReply && !this.isInTransaction;
  }

  /** Whether the next command may be queued instead of executed. */
  get mayQueue(): boolean {
    const last = this.runs.findLast(({ kind }) => kind === 'multi' || kind === 'exec' || kind === 'discard');
    return last ? last.kind === 'multi' : this.isInTransaction;
  }

  /** Records a request that is being sent. */
  expect(kind: CommandKind, args?: readonly string[], edit?: ReplyEditor): void {
    const { runs } = this;
    // Redis omits its reply to a wrong password if it has not sent all earlier replies yet.
    const mayLackReply = args?.some((arg) => /^auth$/i.test(arg)) && !this.isIdle;
    if (kind === 'opaque' || kind === 'feed' || mayLackReply || runs.length >= MAX_RUNS) this.isTracking = false;
    if (!this.isTracking) return;
    const last = runs[runs.length - 1];
    if (last && !last.keys && isOrdinary(kind) && isOrdinary(last.kind)) {
      last.count++;
      if (!onlyReads(kind)) last.kind = 'other';
    } else runs.push({ kind, count: 1, args, edit, keys: undefined });
  }

  expectLookup(keys: readonly string[]): void {
    const bytes = RUN_BYTES + sizeOfKeys(keys);
    if (this.isTracking && this.runs.length < MAX_KEYED_RUNS && this.keyedBytes + bytes <= this.budget.allowance) {
      this.charge(bytes);
      this.runs.push({ kind: 'lookup', count: 1, args: undefined, edit: undefined, keys });
    } else this.expect('lookup');
  }

  receive(bytes: Buffer, length: number): void {
    const { runs, scanner } = this;
    let at = 0;
    for (let run = runs[0]; run && at < length; run = runs[0]) {
      const start = at;
      const isStart = scanner.isAtBoundary;
      const end = scanner.next(bytes, start, length);
      at = end < 0 ? length : end;
      if (isStart) this.observe(run, bytes[start] === MINUS);
      if (isStart && !run.edit) this.hasElements = start + 1 < at && startsElements(bytes, start);
      if (end >= 0 && --run.count === 0) {
        runs.shift();
        if (run.keys) this.charge(-RUN_BYTES - sizeOfKeys(run.keys));
      }
      if (run.edit) this.edit(run.edit, bytes, start, at);
      else if (isStart && end >= 0) this.addReply(run, bytes, start, end);
      else this.addPart(run.keys);
    }
    if (at < length) {
      this.isTracking = false;
      this.hasSucceeded ||= bytes[at] !== MINUS;
      this.addPart(undefined);
    }
    this.deliverPart(bytes, length);
    this.partStart = 0;
  }

  /** Forgets the unanswered requests, because the connection has closed. */
  close(): void {
    this.isTracking = false;
    this.runs.length = 0;
    this.charge(-this.keyedBytes);
  }

  private charge(bytes: number): void {
    this.keyedBytes += bytes;
    this.budget.used += bytes;
  }

  private addReply({ kind, keys }: Run, bytes: Buffer, start: number, end: number): void {
    if (!this.isWithoutData(kind, bytes, start, end)) this.addData(keys);
    this.partReads += onlyReads(kind) && !this.isInTransaction ? 1 : -Infinity;
  }

  /** Adds bytes that are not a whole reply to a known request. */
  private addPart(keys: readonly string[] | undefined): void {
    this.addData(keys);
    this.partReads = -Infinity;
  }

  private addData(keys: readonly string[] | undefined): void {
    this.partHasData = true;
    if (keys) this.partKeys?.push(...keys);
    else this.partKeys = undefined;
  }

  private deliverPart(bytes: Buffer, end: number): void {
    const { partStart, partHasData, partReads, partKeys } = this;
    if (end > partStart) this.deliver(copyOf(bytes, partStart, end), partHasData, Math.max(partReads, 0), partKeys);
    this.partHasData = false;
    this.partReads = 0;
    this.partKeys = [];
  }

  private edit(editor: ReplyEditor, bytes: Buffer, start: number, end: number): void {
    this.deliverPart(bytes, start);
    this.partStart = end;
    this.unedited += bytes.toString('latin1', start, end);
    if (!this.scanner.isAtBoundary) return;
    const edited = editor(this.unedited);
    this.unedited = '';
    if (edited !== '') this.deliver(Buffer.from(edited, 'latin1'), true, 0);
  }

  private observe({ kind, args = [] }: Run, isError: boolean): void {
    // A transaction only queues the command, so the reply does not show what becomes of it.
    if (kind === 'login' && !this.isInTransaction) this.login.update(args, isError);
    else if (!isError && (kind === 'login' || kind === 'stateful')) this.login.makeUnique();
    // A failed EXEC ends the transaction too, but a failed DISCARD does not.
    if (kind === 'exec') this.isInTransaction = false;
    if (isError) return;
    this.hasSucceeded = true;
    if (kind === 'multi' || kind === 'discard') this.isInTransaction = kind === 'multi';
  }

  private isWithoutData(kind: CommandKind, bytes: Buffer, start: number, end: number): boolean {
    if (bytes[start] !== PLUS) return isRefusal(bytes, start, end);
    if (kind === 'control') return bytes.toString('latin1', start, end) === '+PONG\r\n';
    return kind === 'multi' || (this.isInTransaction && bytes.toString('latin1', start, end) === '+QUEUED\r\n');
  }
}
