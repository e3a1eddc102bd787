import type { BufferBudget } from '../net/wire.js';
import { type CommandKind, type CommandTable, isOrdinary, showsNoData, touchesData } from '../resp/commands.js';
import { INCOMPLETE, Request, requestOf } from '../resp/request.js';
import { ValueScanner } from '../resp/value-scanner.js';
import { type RelayPorts, withPublishedPorts } from './published-ports.js';
import { isRefusal, type ReplyEditor, type ReplyReceiver, ReplyTracker } from './reply-tracker.js';
import { MAX_SHARED_REQUEST_BYTES, type SharedConnections, type Sharer } from './shared-connections.js';

/** After a pipeline or a large reply, this many commands use the client's own connection, because more are likely. */
const OWN_AFTER_PIPELINE = 16;
const OWN_AFTER_LARGE_REPLY = 1000;
const LARGE_REPLY_BYTES = 4096;
/** Further requests for the term go to the server, whose replies are subject to backpressure. */
const MAX_TERM_REQUEST_BYTES = 128;

const ROLE = requestOf(['ROLE']);
const MASTER_OFFSET = /^\*3\r\n\$6\r\nmaster\r\n:(\d+)\r\n/;

/** Each scan is finished before the next one starts, so all sessions use one object. */
const request = new Request();

export interface RouterServices {
  readonly commands: CommandTable;
  readonly shared: Pick<SharedConnections, 'send'>;
  readonly ports: RelayPorts;
  readonly budget: BufferBudget;
  /**
   * Runs `WAIT` or `WAITAOF` for everything that the server has written so far.
   * @returns the number of replicas, or Infinity if all have the writes
   */
  countReplicas(args: readonly string[], signal: AbortSignal): Promise<number>;
  /** Called if a client waits for the server's own fsync. */
  needsServerFsync(): void;
  term(): string | undefined;
}

/** The session of a router. */
export interface RouterSession {
  /** Whether commands that touch data may be sent. All their replies are then held. */
  readonly isAdmitted: boolean;
  /** Whether the client has not read its earlier replies. */
  readonly isBlocked: boolean;
  /** Called if `route()` stops at a command that touches data. */
  needsAdmission(): void;
  /** Ends the admission, unless replies are held. */
  leave(): void;
  /** Sends bytes on the client's own server connection. */
  send(data: Buffer | string): void;
  readonly deliver: ReplyReceiver;
  /** Reports the master's offset just after the write whose reply was delivered last. */
  noteWrite(offset: number): void;
  /** Called when `route()` can take more bytes. */
  resume(): void;
  /** Called if the outcome of a command is unknown. */
  abort(): void;
}

/**
 * Chooses the server connection for each request of one client.
 *
 * Only a simple command without any other in flight uses a shared connection, and the next one waits for its reply. The
 * server therefore runs a client's commands in their order.
 */
export class Router implements Sharer {
  readonly replies: ReplyTracker;
  /** The command that is on a shared connection. */
  private sharedRequest?: string;
  /** The keys of that command. Undefined unless it is a lookup. */
  private sharedKeys?: string[];
  /** The number of commands that must use the client's own connection before another one is shared. */
  private ownCommands = 0;
  /** Finds the end of a request that is forwarded in parts. */
  private largeRequest?: ValueScanner;
  /** The most replicas that are known to have the client's shared updates, which its own connection knows nothing of. */
  private replicasOfUpdates = Infinity;
  /** The count for the next `WAIT`: a running one, or the time that a finished one took, in milliseconds. */
  private counting?: AbortController | number;
  /** Whether the last request that was routed is a whole pop. */
  private endsWithPop = false;
  private isRoleDenied = false;

  constructor(
    private readonly session: RouterSession,
    private readonly services: RouterServices,
  ) {
    this.replies = new ReplyTracker(session.deliver, services.budget);
  }

  /** Whether the router takes no bytes until it calls `resume()`. */
  get isWaiting(): boolean {
    return this.sharedRequest !== undefined || this.counting instanceof AbortController;
  }

  /** Stops waiting for replicas, because the client has gone. */
  cancel(): void {
    if (this.counting instanceof AbortController) this.counting.abort();
  }

  /** Makes the next command use the client's own connection, so that the server does not take that one for idle. */
  tick(): void {
    this.ownCommands ||= 1;
  }

  /**
   * Sends as many requests as possible, and returns the number of bytes that it has taken. It keeps no reference to them.
   * @param maxBuffered the size from which an incomplete request is forwarded in parts
   */
  route(bytes: Buffer, maxBuffered: number): number {
    if (this.isWaiting) {
      this.ownCommands = Math.max(this.ownCommands, OWN_AFTER_PIPELINE);
      return 0;
    }
    const start =
      typeof this.counting === 'number' ? this.sendCountedWait(bytes, this.counting) : this.replyWithTerms(bytes);
    let at = start;
    while (at < bytes.length) {
      if (this.largeRequest) at = this.skipLargeRequest(this.largeRequest, bytes, at);
      else {
        const end = request.scan(bytes, at);
        const kind = this.forwardableKind(end, maxBuffered);
        if (!kind) break;
        if (at === 0 && end === bytes.length && this.share(kind, bytes)) return end;
        this.expect(kind);
        if (end >= 0) at = end;
        else if (request.isInline && end !== INCOMPLETE) at = bytes.indexOf('\n', at) + 1;
        else this.largeRequest = new ValueScanner();
      }
    }
    if (at > start) this.sendOwn(at - start === bytes.length ? bytes : bytes.subarray(start, at));
    return at;
  }

  sharedReply(reply: string | undefined): void {
    // The client's own connection may be in the middle of a push.
    if (this.replies.isInsideValue) {
      this.replies.afterValue = () => this.sharedReply(reply);
      return;
    }
    const { session, sharedKeys: keys } = this;
    const sent = this.sharedRequest as string;
    this.sharedRequest = undefined;
    if (!reply || reply.length > LARGE_REPLY_BYTES) this.ownCommands = OWN_AFTER_LARGE_REPLY;
    if (reply) session.deliver(reply, !isRefusal(reply), keys ? 1 : 0, keys);
    else if (keys) {
      this.replies.expectLookup(keys);
      session.send(sent);
    } else session.abort();
    session.resume();
  }

  /**
   * Sends requests on the client's own connection. A pop is followed by a hidden `ROLE`, whose offset arrives with the pop's
   * reply. If the server crashes before the next marker, that offset can still prove that the new master has the pop.
   */
  private sendOwn(bytes: Buffer): void {
    const { session, replies } = this;
    const wantsOffset = this.endsWithPop && !this.isRoleDenied && replies.hasRoom && !replies.mayQueue;
    this.endsWithPop = false;
    if (wantsOffset) replies.expect('discovery', undefined, this.takeOffset);
    session.send(wantsOffset ? bytes.toString('latin1') + ROLE : bytes);
  }

  private readonly takeOffset: ReplyEditor = (reply) => {
    const offset = MASTER_OFFSET.exec(reply)?.[1];
    if (offset !== undefined && this.replies.hasElements) this.session.noteWrite(Number(offset));
    this.isRoleDenied ||= reply.startsWith('-NOPERM');
    return '';
  };

  /** Replies to the requests of a peer's `Witness` at the start of `bytes`. Returns the index after them. */
  private replyWithTerms(bytes: Buffer): number {
    const { session, replies } = this;
    if (session.isAdmitted || session.isBlocked || !replies.isIdle || !replies.hasSucceeded) return 0;
    let at = 0;
    for (
      let end = request.scan(bytes, 0);
      end >= 0 && end <= MAX_TERM_REQUEST_BYTES && this.services.commands.kindOf(request) === 'term';
      end = request.scan(bytes, at)
    ) {
      at = end;
      session.deliver(`+${this.services.term() ?? ''}\r\n`, false, 0);
    }
    return at;
  }

  /** Returns the kind of the scanned request, or undefined if it must wait. */
  private forwardableKind(end: number, maxBuffered: number): CommandKind | undefined {
    if (end === INCOMPLETE && request.minSize <= maxBuffered) return undefined;
    const { commands } = this.services;
    const kind = end >= 0 ? commands.kindOf(request) : kindOfFragment(commands, end);
    if (this.session.isAdmitted) return kind === 'wait' && this.startsCounting() ? undefined : kind;
    if (!touchesData(kind)) return kind;
    this.session.needsAdmission();
    return undefined;
  }

  private skipLargeRequest(scanner: ValueScanner, bytes: Buffer, start: number): number {
    const end = scanner.next(bytes, start, bytes.length);
    if (end < 0) return bytes.length;
    this.largeRequest = undefined;
    return end;
  }

  private share(kind: CommandKind, bytes: Buffer): boolean {
    const { replies } = this;
    if ((kind !== 'lookup' && kind !== 'update') || this.ownCommands > 0) return false;
    if (!replies.isIdle || !replies.hasSucceeded || request.isInline || bytes.length > MAX_SHARED_REQUEST_BYTES)
      return false;
    const { setup } = replies.login;
    if (!setup) return false;
    const text = bytes.toString('latin1');
    const outcome = this.services.shared.send(this, setup, kind, text);
    if (outcome === 'denied') replies.login.makeUnique();
    if (outcome !== 'sent') return false;
    this.sharedRequest = text;
    this.sharedKeys = kind === 'lookup' ? this.services.commands.keysOf(request) : undefined;
    if (kind === 'update') this.replicasOfUpdates = 0;
    return true;
  }

  /** Before a `WAIT`, counts the replicas that have the client's shared updates. Returns whether that takes time. */
  private startsCounting(): boolean {
    this.replies.login.makeUnique();
    if (/^waitaof$/i.test(request.text(0)) && request.text(1) !== '0') this.services.needsServerFsync();
    if (this.replicasOfUpdates === Infinity || !this.replies.isTracking || this.replies.mayQueue) return false;
    const startedAt = performance.now();
    this.counting = new AbortController();
    void this.services.countReplicas(request.texts(), this.counting.signal).then((replicas) => {
      this.replicasOfUpdates = replicas;
      this.counting = performance.now() - startedAt;
      this.session.resume();
    });
    return true;
  }

  /** Sends the `WAIT` at the start of `bytes` with the rest of its timeout. Returns the index after it. */
  private sendCountedWait(bytes: Buffer, spentMs: number): number {
    const end = request.scan(bytes, 0);
    const args = request.texts();
    const timeout = args.pop() as string;
    const rest = /^[1-9]\d{0,9}$/.test(timeout) ? `${Math.max(1, Math.round(Number(timeout) - spentMs))}` : timeout;
    this.counting = undefined;
    this.expect('wait');
    this.session.send(requestOf([...args, rest]));
    return end;
  }

  private expect(kind: CommandKind): void {
    const { replies } = this;
    if (this.ownCommands > 0) this.ownCommands--;
    this.endsWithPop = kind === 'pop';
    if (kind === 'feed' && replies.isIdle) this.session.leave();
    const keys = kind === 'lookup' ? this.services.commands.keysOf(request) : undefined;
    if (keys) replies.expectLookup(keys);
    else replies.expect(kind, kind === 'login' ? request.texts() : undefined, this.editorOf(kind));
  }

  private editorOf(kind: CommandKind): ReplyEditor | undefined {
    const { ports } = this.services;
    if (kind === 'discovery')
      return (reply) => withPublishedPorts(reply, ports, this.replies.login.isMember ? ports.master : ports.read);
    if (kind !== 'wait') return undefined;
    const most = this.replicasOfUpdates;
    return (reply) => reply.replace(/(?<=:)\d+(?=\r\n$)/, (count) => `${Math.min(Number(count), most)}`);
  }
}

/** Returns the kind of a request that is irregular, or too large to be buffered. */
function kindOfFragment(commands: CommandTable, result: number): CommandKind {
  return result === INCOMPLETE && request.count > 0 && isOrdinary(commands.kindOf(request)) ? 'other' : 'opaque';
}

/** Whether these requests are likely to need a confirmation. It affects only speed. */
export function mayWrite(commands: CommandTable, bytes: Buffer): boolean {
  for (let at = 0; at < bytes.length;) {
    const isFirst = at === 0;
    at = request.scan(bytes, at);
    if (at < 0) return true;
    const kind = commands.kindOf(request);
    if (kind === 'exec' ? isFirst : kind !== 'lookup' && !showsNoData(kind)) return true;
  }
  return false;
}

/** Returns the number of replies that a client expects for these bytes, as far as that is certain, and at least 1. */
export function countRequests(bytes: Buffer): number {
  let count = 0;
  for (let at = 0; at >= 0 && at < bytes.length;) {
    at = request.scan(bytes, at);
    if (at >= 0) count++;
  }
  return Math.max(count, 1);
}
