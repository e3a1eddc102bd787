// System calls are most of the relay's cost, so the commands of many clients travel to the server in one write.
//
// A reply cannot reach the wrong client, because a shared connection carries only commands that `Request` has accepted whole,
// and that have exactly one reply. A command cannot run as the wrong user, because a connection is shared only by clients for
// which the server has accepted the same `Setup`.

import { connect } from 'node:net';
import { type BufferBudget, Wire } from '../net/wire.js';
import { ValueScanner } from '../resp/value-scanner.js';
import type { Setup } from './login.js';

/** Larger requests gain nothing from sharing. */
export const MAX_SHARED_REQUEST_BYTES = 1024;
/** A larger reply is discarded, because a shared connection cannot wait for one client. */
const MAX_REPLY_BYTES = 64 * 1024;
/** A server reads 16 KiB from a connection in each turn of its event loop, and each turn can cost an fsync. */
const MAX_UNANSWERED_BYTES = 15 * 1024;
const MAX_CONNECTIONS = 32;
const MAX_CONNECTIONS_PER_GROUP = 8;
const MINUS = 0x2d;

/** A session that has one command on a shared connection. */
export interface Sharer {
  /** @param reply undefined if it was too large, or the connection has closed */
  sharedReply(reply: string | undefined): void;
}

/** The connections for one setup, and for either lookups or updates. A write pause therefore blocks no lookup. */
interface Group {
  connections: SharedConnection[];
  demand: number;
  lastSharer?: Sharer;
  isDenied: boolean;
}

export class SharedConnections {
  /** The number of commands that were sent. */
  commands = 0;
  private readonly groups = { lookup: new Map<string, Group>(), update: new Map<string, Group>() };
  private count = 0;

  /** @param minDemand how often clients must take turns within one tick before they share a connection */
  constructor(
    private readonly path: string,
    private readonly budget: BufferBudget,
    private readonly minDemand = 64,
  ) {}

  /** Sends a request if a suitable connection is ready. `denied` means that the server no longer accepts the setup. */
  send(sharer: Sharer, setup: Setup, kind: 'lookup' | 'update', request: string): 'sent' | 'busy' | 'denied' {
    let group = this.groups[kind].get(setup.commands);
    if (!group) {
      group = { connections: [], demand: 0, lastSharer: undefined, isDenied: false };
      this.groups[kind].set(setup.commands, group);
    }
    for (const connection of group.connections) {
      if (!connection.send(sharer, request)) continue;
      this.commands++;
      return 'sent';
    }
    if (group.isDenied) return 'denied';
    if (group.lastSharer !== sharer && ++group.demand >= this.minDemand) this.open(group, setup);
    group.lastSharer = sharer;
    return 'busy';
  }

  /** Closes the connections that were not used since the last tick, before the server's `timeout` can close them. */
  tick(): void {
    for (const groups of Object.values(this.groups)) {
      for (const [key, group] of groups) {
        for (const connection of group.connections) connection.closeIfIdle();
        group.demand = 0;
        if (group.connections.length === 0) groups.delete(key);
      }
    }
  }

  private open(group: Group, setup: Setup): void {
    const { connections } = group;
    group.demand = 0;
    if (this.count >= MAX_CONNECTIONS || connections.length >= MAX_CONNECTIONS_PER_GROUP) return;
    if (connections.some(({ isReady }) => !isReady)) return;
    const connection = new SharedConnection(this.path, this.budget, setup, (isDenied) => {
      this.count--;
      group.connections = group.connections.filter((other) => other !== connection);
      group.isDenied ||= isDenied;
      // The server may be at `maxclients`, so the next attempt waits for the next tick.
      group.demand = -Infinity;
    });
    this.count++;
    connections.push(connection);
  }
}

class SharedConnection {
  private readonly wire: Wire;
  private readonly scanner = new ValueScanner();
  private setupReplies: number;
  private isDenied = false;
  private wasUsed = true;
  private unsent = '';
  /** The senders of the unanswered requests, and the sizes of those requests. */
  private readonly sharers: Sharer[] = [];
  private readonly sizes: number[] = [];
  private unansweredBytes = 0;
  /** The start of the current reply. Undefined if it is being discarded. */
  private reply?: string = '';

  constructor(
    path: string,
    private readonly budget: BufferBudget,
    setup: Setup,
    onClosed: (isDenied: boolean) => void,
  ) {
    this.setupReplies = setup.count;
    const handlers = { data: (bytes: Buffer, length: number) => this.receive(bytes, length), drained: () => {} };
    this.wire = new Wire(budget, (onread) => connect({ path, onread }), handlers, true);
    this.wire.socket.once('connect', () => this.wire.write(setup.commands));
    this.wire.socket.once('close', () => {
      onClosed(this.isDenied);
      for (const sharer of this.sharers.splice(0)) sharer.sharedReply(undefined);
    });
  }

  get isReady(): boolean {
    return this.setupReplies === 0 && this.wire.socket.writable;
  }

  /** Returns false if the connection cannot take the request now. */
  send(sharer: Sharer, request: string): boolean {
    if (!this.isReady || this.unansweredBytes + request.length > MAX_UNANSWERED_BYTES) return false;
    this.wasUsed = true;
    this.sharers.push(sharer);
    this.sizes.push(request.length);
    this.unansweredBytes += request.length;
    if (this.unsent === '') setImmediate(this.flush);
    this.unsent += request;
    return true;
  }

  closeIfIdle(): void {
    if (!this.wasUsed && this.sharers.length === 0) this.wire.socket.destroy();
    this.wasUsed = false;
  }

  private readonly flush = (): void => {
    this.wire.write(this.unsent);
    this.unsent = '';
  };

  private receive(bytes: Buffer, length: number): void {
    const { scanner, sharers } = this;
    for (let at = 0; at < length && !this.wire.socket.destroyed;) {
      const start = at;
      const isStart = scanner.isAtBoundary;
      const end = scanner.next(bytes, start, length);
      at = end < 0 ? length : end;
      if (this.setupReplies > 0) {
        if (isStart && bytes[start] === MINUS) this.failSetup(bytes.toString('latin1', start, at));
        else if (end >= 0) this.setupReplies--;
      } else if (sharers.length === 0) this.wire.socket.destroy();
      else {
        this.collect(bytes, start, at);
        if (end >= 0) this.finishReply();
      }
    }
  }

  private failSetup(error: string): void {
    this.isDenied = /^-(WRONGPASS|NOAUTH|NOPERM) /.test(error);
    this.wire.socket.destroy();
  }

  private collect(bytes: Buffer, start: number, end: number): void {
    const { reply } = this;
    const limit = Math.max(MAX_SHARED_REQUEST_BYTES * 2, Math.min(MAX_REPLY_BYTES, this.budget.allowance));
    const fits = reply !== undefined && reply.length + end - start <= limit;
    this.reply = fits ? reply + bytes.toString('latin1', start, end) : undefined;
  }

  private finishReply(): void {
    const { reply } = this;
    this.reply = '';
    this.unansweredBytes -= this.sizes.shift() as number;
    this.sharers.shift()?.sharedReply(reply);
  }
}
