import type { RelayAccess } from '../../../../src/contract/relay.js';
import type {
  FlushCallback,
  KeyWatch,
  PeerReply,
  RelayHost,
  RelayLink,
  RelayPort,
  RelaySession,
  WaitResult,
  Witness,
} from '../../../../src/programs/gateway/release/host.js';
import { Relay } from '../../../../src/programs/gateway/release/relay.js';
import type { Failure } from '../../../../src/redis/outcome.js';

type Result = WaitResult | Failure;

/** A connection on which the test replies to each command. */
class ScriptedLink implements RelayLink {
  isClosed = false;
  /** The hint of the last wait. */
  expectsFsync?: boolean;
  readonly calls: { readonly command: string; readonly done: (result: Result) => void }[] = [];

  info(done: (result: Result) => void, withFile: boolean): void {
    const unread = withFile ? {} : { fileVersion: undefined };
    this.calls.push({ command: 'INFO', done: (result) => done({ ...result, ...unread }) });
  }

  publish(done: (failure?: Failure) => void): void {
    this.calls.push({ command: 'PUBLISH', done: (result) => done('kind' in result ? result : undefined) });
  }

  wait(command: string, replicas: number, done: (result: Result) => void, expectsFsync: boolean): void {
    this.expectsFsync = expectsFsync;
    this.calls.push({ command: `${command} ${replicas}`, done });
  }

  close(): void {
    this.isClosed = true;
  }
}

/** A relay whose clock, server, peers and clients the test controls. */
export class ScriptedHost implements RelayHost {
  readonly relay = new Relay(this);
  readonly links: ScriptedLink[] = [];
  readonly sessions = new Map<string, RelaySession>();
  readonly peerRequests: ((reply: PeerReply) => void)[] = [];
  readonly confirmationSeconds: number[] = [];
  /** The reported closures of at least one connection. */
  readonly closures: string[] = [];
  readonly report: RelayHost['report'] = {
    readClean: () => {},
    confirmed: (seconds) => this.confirmationSeconds.push(seconds),
    closed: (reason, count, cause) => count > 0 && this.closures.push(`${count} ${reason}: ${cause}`),
  };
  /** The relay's running fsyncs. Undefined while they succeed at once. */
  flushes?: FlushCallback[];
  readonly file: RelayHost['file'] = {
    flush: (_, done) => (this.flushes ? this.flushes.push(done) : done(true, 0)),
    reset: () => {},
  };
  ackRequests = 0;
  ownTerm?: string = 'term';
  maxStaleMs = 0;
  reportsKeysInOrder = true;
  /** Reports changed keys to the relay. */
  changed: (keys?: readonly string[]) => void = () => {};
  readonly syncs: ((isComplete: boolean) => void)[] = [];
  readonly witnessRequests: ((term?: string) => void)[] = [];
  private readonly events: string[] = [];
  readonly timers: { readonly at: number; readonly run: () => void }[] = [];
  private time = 1_000_000;

  now(): number {
    return this.time;
  }

  after(ms: number, run: () => void): void {
    this.timers.push({ at: this.time + ms, run });
    this.timers.sort((one, other) => one.at - other.at);
  }

  defer(run: () => void): void {
    this.after(0, run);
  }

  access(): RelayAccess {
    return { peers: ['one', 'two'], required: 1, timeoutMs: 1000 };
  }

  connect(): RelayLink {
    const link = new ScriptedLink();
    this.links.push(link);
    return link;
  }

  askPeer(_peer: string, done: (reply: PeerReply) => void): void {
    this.peerRequests.push(done);
  }

  requestAcks(): void {
    this.ackRequests++;
  }

  term(): string | undefined {
    return this.ownTerm;
  }

  watchKeys(_: RelayAccess, changed: ScriptedHost['changed']): KeyWatch {
    this.changed = changed;
    return { sync: (done) => this.syncs.push(done), close: () => {} };
  }

  connectWitness(): Witness {
    return { ask: (done) => this.witnessRequests.push(done), close: () => {} };
  }

  /** Passes the reply to a read of one key to the relay. */
  read(name: string, key: string): this {
    const done = (verdict: string) => this.events.push(`${key} ${verdict === 'clean-read' ? 'clean' : 'held'}`);
    if (!this.relay.check(this.sessions.get(name) as RelaySession, [key], done)) done('hold');
    return this.advance();
  }

  /** Completes the outstanding syncs of the key watch. */
  sync(isComplete = true): this {
    for (const done of this.syncs.splice(0)) done(isComplete);
    return this.advance();
  }

  /** Replies to the oldest requests to the witnesses. */
  witness(...terms: (string | undefined)[]): this {
    for (const term of terms) this.witnessRequests.shift()?.(term);
    return this.advance();
  }

  /** Runs the timers of the next `ms` milliseconds. */
  advance(ms = 0): this {
    const end = this.time + ms;
    while (this.timers[0] && this.timers[0].at <= end) {
      this.time = this.timers[0].at;
      this.timers.shift()?.run();
    }
    this.time = end;
    return this;
  }

  /** Connects a new client. */
  accept(name: string, port: RelayPort = 'master'): this {
    const log = (event: string) => this.events.push(`${name} ${event}`);
    let wasSuspended = false;
    const session: RelaySession = {
      start: () => {},
      refuseReads: (error) => name.startsWith('reader') && log(`gets ${error.split(' ')[0]}`) > 0,
      suspend: (isSuspended) => {
        if (isSuspended !== wasSuspended) log(isSuspended ? 'suspended' : 'resumed');
        wasSuspended = isSuspended;
      },
      close: () => this.sessions.has(name) && log('closed') > 0,
    };
    const admit = () => {
      if (this.sessions.has(name)) log('admitted');
      return this.sessions.get(name);
    };
    this.sessions.set(name, session);
    this.relay.accept({ port, admit, refuse: (error) => log(error ? `gets ${error.split(' ')[0]}` : 'refused') });
    return this.advance();
  }

  /** Passes a reply for each of these clients to the relay, in one turn of the event loop. */
  hold(...names: string[]): this {
    for (const name of names)
      this.relay.hold(this.sessions.get(name) as RelaySession, () => this.events.push(`${name} released`));
    return this.advance();
  }

  /** Passes a request of this client to the relay. */
  submit(name: string): this {
    this.relay.submit(
      () => this.events.push(`${name} forwarded`),
      () => !name.startsWith('reader'),
    );
    return this;
  }

  drain(): this {
    this.relay.drain(() => this.events.push('drained'));
    return this.advance();
  }

  /** Replies to the first `count` outstanding commands of a link. Links are numbered in the order of their creation. */
  reply(result: Result, { link = 0, count = Infinity } = {}): this {
    for (const { done } of this.links[link]?.calls.splice(0, count) ?? []) done(result);
    return this.advance();
  }

  /** Replies to the oldest request to a peer. */
  replyAsPeer(reply: PeerReply): this {
    this.peerRequests.shift()?.(reply);
    return this.advance();
  }

  /** Returns the outstanding commands of each link. */
  outstanding(): string[] {
    return this.links.map(({ isClosed, calls }) =>
      isClosed ? 'closed' : calls.map(({ command }) => command).join(', '),
    );
  }

  /** Returns the clients' events since the last call. */
  takeEvents(): string {
    return this.events.splice(0).join(', ');
  }
}
