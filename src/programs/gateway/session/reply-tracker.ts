import type { BufferBudget } from '../net/wire.js';
import { sizeOfKeys } from '../release/changed-keys.js';
import { type CommandKind, isOrdinary, onlyReads, showsNoData } from '../resp/commands.js';
import { mapElements, ValueScanner } from '../resp/value-scanner.js';
import { Login } from './login.js';
import { looksLikeDiscovery } from './published-ports.js';

const [PLUS, MINUS, ONE, NINE, ARRAY, PUSH] = [0x2b, 0x2d, 0x31, 0x39, 0x2a, 0x3e];
const COLLECTIONS = [...Buffer.from('$*~')];
/** The errors with which a server refuses a command before it runs. They depend on no data. */
const REFUSAL =
  /^-(BUSY \w+ is busy running|UNKILLABLE Sorry|NOREPLICAS Not enough good|READONLY You can't write|EXECABORT Transaction discarded|NOAUTH Authentication required)/;
const MAX_REFUSAL_BYTES = 512;
/** The memory of a run, without its keys and arguments. */
const RUN_BYTES = 192;
/** A client can have this many runs even if the budget is used up. */
const MIN_RUNS = 16;
/** The memory for the keys of one run, or of one transaction. */
const MAX_KEY_BYTES = 8192;
/** A larger reply is passed on unedited. */
const MAX_EDITED_BYTES = 2 ** 20;

/** Returns the text to send instead of a whole reply. Both have one character for each byte. */
export type ReplyEditor = (reply: string) => string;

/**
 * Receives a part of the replies, with one character for each byte.
 * @param hasData false if the bytes certainly acknowledge no write and show no data
 * @param reads the number of replies, if all are complete and belong to commands without an effect. Otherwise 0.
 * @param keys the only keys on which the bytes depend, if those are known and the bytes acknowledge no write
 */
export type ReplyReceiver = (bytes: string, hasData: boolean, reads: number, keys?: readonly string[]) => void;

/** Consecutive commands that await their replies. Only ordinary commands share a run. */
interface Run {
  kind: CommandKind;
  count: number;
  /** The memory of this run. */
  bytes: number;
  readonly args?: readonly string[];
  readonly edit?: ReplyEditor;
  /** All keys of the commands, if each is a lookup. */
  keys?: string[];
}

/** The commands that the server has queued since `MULTI`. */
interface Transaction {
  length: number;
  /** All keys of the commands, while each is a lookup. */
  keys?: string[];
  /** The positions of `INFO` and `ROLE`. */
  readonly edits: Map<number, ReplyEditor>;
}

/** Whether a whole reply is an error with which the server has refused to run the command. */
export function isRefusal(reply: string): boolean {
  return reply.charCodeAt(0) === MINUS && reply.length < MAX_REFUSAL_BYTES && REFUSAL.test(reply);
}

/**
 * Matches the replies on a client's own server connection with its requests, and derives the connection's state from
 * them. A push, and any reply that it cannot match, counts as data with unknown keys.
 */
export class ReplyTracker {
  readonly login = new Login();
  /** Whether each request still gets exactly one reply. Once false, it stays false. */
  isTracking = true;
  /** Whether the server has accepted a command, which it does only for a client that needs no further login. */
  hasSucceeded = false;
  /** Whether the last reply without an editor is a string or a list that is not empty. */
  hasElements = false;
  /** Called once, when `isInsideValue` has become false. */
  afterValue?: () => void;
  private readonly runs: Run[] = [];
  private runBytes = 0;
  /** The run that the next lookup may join. */
  private openRun?: Run;
  private transaction?: Transaction;
  /** The number of `INFO` and `ROLE` whose replies can be recognized only by their form, and their editor. */
  private unmatched?: { count: number; readonly edit: ReplyEditor };
  private readonly scanner = new ValueScanner();
  /** The value that is being received: its run, whether it can have data, its keys and its editor. */
  private run?: Run;
  private mayHaveData = true;
  private keys?: readonly string[];
  private editor?: ReplyEditor;
  /** The start of a value that will be edited. */
  private unedited = '';
  /** The part of the current chunk that has not been delivered, in the terms of `ReplyReceiver`. */
  private partStart = 0;
  private partHasData = false;
  private partReads = 0;
  private partKeys?: readonly string[];
  /** The keys that were added to `partKeys` last. */
  private addedKeys?: readonly string[];

  constructor(
    private readonly deliver: ReplyReceiver,
    private readonly budget: BufferBudget,
  ) {}

  get awaitsReply(): boolean {
    return this.runs.length > 0;
  }

  get isInsideValue(): boolean {
    return !this.scanner.isAtBoundary;
  }

  /** Whether the server has finished all commands, and the next one would run at once. */
  get isIdle(): boolean {
    return this.isTracking && !this.awaitsReply && !this.transaction && !this.isInsideValue;
  }

  /** Whether the next command may be queued instead of executed. */
  get mayQueue(): boolean {
    const last = this.runs.findLast(({ kind }) => kind === 'multi' || kind === 'exec' || kind === 'discard');
    return last ? last.kind === 'multi' : this.transaction !== undefined;
  }

  /** Whether another request can be tracked in a run of its own. */
  get hasRoom(): boolean {
    return this.isTracking && (this.runs.length < MIN_RUNS || this.runBytes < this.budget.allowance);
  }

  /** Records a request that is being sent. */
  expect(requested: CommandKind, args?: readonly string[], edit?: ReplyEditor): void {
    const { hasRoom } = this;
    const kind = requested === 'control' && !hasRoom ? 'other' : requested;
    const last = this.runs.at(-1);
    this.openRun = undefined;
    if (this.isTracking && last && isOrdinary(kind) && isOrdinary(last.kind) && !(last.keys && hasRoom)) {
      last.count++;
      last.keys = undefined;
      if (!onlyReads(kind)) last.kind = 'other';
    } else if (kind === 'opaque' || kind === 'feed' || !hasRoom || (mayLackReply(args) && !this.isIdle)) {
      this.isTracking = false;
      if (kind === 'discovery' && edit) this.unmatched = { count: (this.unmatched?.count ?? 0) + 1, edit };
    } else
      this.addRun({ kind, count: 1, bytes: RUN_BYTES + (args ? sizeOfKeys(args) : 0), args, edit, keys: undefined });
  }

  /** Records a lookup that is being sent. The lookups of one write share a run, because their replies arrive together. */
  expectLookup(keys: string[]): void {
    const { openRun } = this;
    const bytes = sizeOfKeys(keys);
    // Keys affect only speed, so they leave room for the runs that tracking needs.
    if (!this.isTracking || this.runBytes + bytes + RUN_BYTES > this.budget.allowance / 2) this.expect('lookup');
    else if (openRun?.keys && openRun.bytes + bytes <= MAX_KEY_BYTES) {
      for (const key of keys) openRun.keys.push(key);
      openRun.count++;
      openRun.bytes += bytes;
      this.charge(bytes);
    } else {
      this.openRun = { kind: 'lookup', count: 1, bytes: RUN_BYTES + bytes, args: undefined, edit: undefined, keys };
      this.addRun(this.openRun);
    }
  }

  receive(bytes: Buffer, length: number): void {
    const { scanner } = this;
    this.openRun = undefined;
    for (let at = 0; at < length;) {
      const start = at;
      const isStart = scanner.isAtBoundary;
      const end = scanner.next(bytes, start, length);
      at = end < 0 ? length : end;
      if (isStart) this.startValue(bytes[start] as number, start + 1 < at ? (bytes[start + 1] as number) : undefined);
      const { run, editor } = this;
      if (run && end >= 0 && --run.count === 0) this.charge(-(this.runs.shift()?.bytes ?? 0));
      if (editor) this.edit(editor, bytes, start, at);
      else if (run && isStart && end >= 0) this.addReply(run, bytes, start, end);
      else this.addPart();
    }
    this.deliverPart(bytes, length);
    this.partStart = 0;
    const { afterValue } = this;
    if (!afterValue || this.isInsideValue) return;
    this.afterValue = undefined;
    afterValue();
  }

  /** Forgets the unanswered requests, because the connection has closed. */
  close(): void {
    this.isTracking = false;
    this.runs.length = 0;
    this.charge(-this.runBytes);
    this.setUnedited('');
  }

  private addRun(run: Run): void {
    this.runs.push(run);
    this.charge(run.bytes);
  }

  private charge(bytes: number): void {
    this.runBytes += bytes;
    this.budget.used += bytes;
  }

  /** @param second the value's second byte, if that has arrived */
  private startValue(type: number, second: number | undefined): void {
    const { runs, transaction } = this;
    if (type === PUSH && mayLackReply(runs[0]?.args)) this.distrustRuns();
    const run = type === PUSH ? undefined : runs[0];
    this.run = run;
    this.mayHaveData = true;
    this.keys = run?.keys;
    this.editor = run?.edit;
    if (type === PUSH) return;
    this.hasSucceeded ||= type !== MINUS;
    if (!run) {
      this.isTracking = false;
      if (this.unmatched) this.editor = this.editByForm;
      return;
    }
    const hasLength = second !== undefined && second >= ONE && second <= NINE;
    if (!run.edit) this.hasElements = hasLength && COLLECTIONS.includes(type);
    // The reply to a login may be missing, and this value may then belong to the next command.
    this.mayHaveData = run.kind === 'login' ? runs.length > 1 || !this.isTracking : !showsNoData(run.kind);
    if (run.kind === 'exec' && transaction && type === ARRAY) {
      // A null array shows that a watched key has changed.
      this.keys = hasLength ? transaction.keys : undefined;
      const { edits } = transaction;
      if (edits.size > 0) this.editor = (reply) => mapElements(reply, (one, index) => edits.get(index)?.(one) ?? one);
    }
    this.observe(run, type === MINUS);
  }

  /** Updates the connection's state at the start of a reply. */
  private observe(run: Run, isError: boolean): void {
    const { kind, args = [] } = run;
    const { transaction, login } = this;
    // A transaction only queues the command, so the reply does not show what becomes of it.
    if (kind === 'login' && !transaction) login.update(args, isError);
    else if (!isError && (kind === 'login' || kind === 'stateful' || kind === 'tracking')) login.makeUnique();
    // A failed EXEC ends the transaction too, but a failed DISCARD does not.
    if (kind === 'exec' || (kind === 'discard' && !isError)) this.transaction = undefined;
    else if (transaction) this.queue(transaction, run, isError);
    else if (kind === 'multi' && !isError) this.transaction = { length: 0, keys: [], edits: new Map() };
  }

  private queue(transaction: Transaction, { kind, count, keys, edit }: Run, isError: boolean): void {
    if (isError || !keys) transaction.keys = undefined;
    else if (count === 1 && transaction.keys) {
      const all = transaction.keys.concat(keys);
      transaction.keys = sizeOfKeys(all) <= MAX_KEY_BYTES ? all : undefined;
    }
    if (isError) return;
    if (kind === 'discovery' && edit && transaction.edits.size < MIN_RUNS)
      transaction.edits.set(transaction.length, edit);
    transaction.length++;
  }

  /** Makes every outstanding reply count as data with unknown keys, because it may be matched with an earlier request. */
  private distrustRuns(): void {
    this.isTracking = false;
    for (const run of this.runs) Object.assign(run, { kind: 'other', keys: undefined });
  }

  private addReply({ kind }: Run, bytes: Buffer, start: number, end: number): void {
    const type = bytes[start];
    const isShort = end - start < MAX_REFUSAL_BYTES;
    const isRefused = type === MINUS && isShort && isRefusal(bytes.toString('latin1', start, end));
    const isQueued = type === PLUS && this.transaction && bytes.toString('latin1', start, end) === '+QUEUED\r\n';
    if (!isRefused && !isQueued) this.addData();
    this.partReads += onlyReads(kind) && !this.transaction ? 1 : -Infinity;
  }

  /** Adds bytes that are not a whole reply to a known request. */
  private addPart(): void {
    this.addData();
    this.partReads = -Infinity;
  }

  private addData(): void {
    const { keys } = this;
    if (!this.mayHaveData) return;
    if (!this.partHasData || !keys) this.partKeys = keys;
    else if (keys !== this.addedKeys) this.partKeys = this.partKeys?.concat(keys);
    this.addedKeys = keys;
    this.partHasData = true;
  }

  private deliverPart(bytes: Buffer, end: number): void {
    const { partStart, partHasData, partReads, partKeys } = this;
    this.partHasData = false;
    this.partReads = 0;
    this.partKeys = this.addedKeys = undefined;
    if (end > partStart)
      this.deliver(bytes.toString('latin1', partStart, end), partHasData, Math.max(partReads, 0), partKeys);
  }

  private edit(editor: ReplyEditor, bytes: Buffer, start: number, end: number): void {
    this.deliverPart(bytes, start);
    this.partStart = end;
    const text = this.unedited + bytes.toString('latin1', start, end);
    const { isInsideValue } = this;
    const isKept = isInsideValue && text.length <= MAX_EDITED_BYTES;
    this.setUnedited(isKept ? text : '');
    if (isKept) return;
    this.editor = undefined;
    const edited = isInsideValue ? text : editor(text);
    if (edited !== '') this.deliver(edited, true, 0);
  }

  private setUnedited(text: string): void {
    this.budget.used += text.length - this.unedited.length;
    this.unedited = text;
  }

  /** Edits a value, or the elements of a transaction's reply, if it has the form of an awaited `INFO` or `ROLE`. */
  private readonly editByForm = (value: string): string => {
    const edit = (one: string) => {
      const { unmatched } = this;
      if (!unmatched || !looksLikeDiscovery(one)) return one;
      if (--unmatched.count === 0) this.unmatched = undefined;
      return unmatched.edit(one);
    };
    return looksLikeDiscovery(value) ? edit(value) : mapElements(value, edit);
  };
}

/** Redis omits its reply to a wrong password if it has not sent all earlier replies and pushes yet. */
function mayLackReply(args: readonly string[] | undefined): boolean {
  return args?.some((arg) => /^auth$/i.test(arg)) ?? false;
}
