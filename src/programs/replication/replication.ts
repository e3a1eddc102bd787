import { encode } from '../../redis/connection.js';
import { authCommand, dial, type Endpoint, needsNoPassword, outcomeOfError } from '../../redis/endpoint.js';
import { describe } from '../../redis/outcome.js';
import { type Command, readCommand } from '../mover/commands.js';
import { type RdbListener, readRdb } from './rdb/entries.js';
import { Malformed, Reader, type Reading } from './rdb/reader.js';

/** A place in the history of a master's writes. */
export interface Position {
  /** The replication id: servers that share it had the same data at the same offset. */
  readonly history: string;
  readonly offset: number;
  /** In which database the next command works, unless it says another. */
  readonly database: number;
}

/** Told what a master's data are, and what becomes of them. */
export interface ReplicationListener extends RdbListener {
  /** All data come again: what there is of an older copy is void. */
  copying(): void;
  /** Whether what comes can be taken; after `copying()` it may not be for a while, until `resume()`. */
  readonly isReady: boolean;
  /** The copy is complete, and is the data at that place. */
  copied(position: Position): void;
  /** It goes on at the place that was asked for. @param history under which it is known now */
  resumed(history: string): void;
  /** @param offset behind it */
  command(command: Command, offset: number): void;
  /** Of the copy, as it comes, before what is in it is told. @default - nobody keeps it */
  raw?(bytes: Buffer): void;
  /** Whether nothing is wanted but the copy: the server then holds no writes for it meanwhile. @default false */
  readonly wantsCopyOnly?: boolean;
  /** It is over. Nothing follows. */
  ended(why: Error): void;
}

/** What tells a listener, and what it is told in turn. */
export interface Feed {
  /** All up to there is kept elsewhere. */
  confirm(offset: number): void;
  /** Nothing more is read until `resume()`: whoever is told cannot keep up. */
  pause(): void;
  resume(): void;
  close(): void;
}

/** A server sends something every 10 s by its own default (`repl-ping-replica-period`); beyond this it is gone, ms. */
const SILENT_MS = 25_000;
/** For a connection, ms. */
const CONNECT_MS = 5000;
/** What is kept elsewhere is confirmed so often, ms: a replica that says nothing is given up after `repl-timeout`. */
const CONFIRM_MS = 1000;

/**
 * Valkey gives a replica only what its version reads, and nothing at all where fields expire and it says none. Redis does not know
 * the word, and goes on.
 */
const VALKEY = '9.0.0';

/** What the other side would not do: said by itself, and no matter of the network. */
export class Refused extends Error {}

/**
 * Follows a server as a replica does, and hands on what it is told. It counts as a replica for whoever asks how many have
 * confirmed a write, so it confirms only what `confirm()` was called with.
 */
export class Replication implements Feed {
  private readonly reader = new Reader();
  private readonly socket;
  private readonly reading: Reading<void>;
  private readonly timer: NodeJS.Timeout;
  private heardAt = performance.now();
  private isOver = false;
  private isFollowing = false;
  private confirmed = 0;
  /** Bytes that have come. */
  private fed = 0;
  /** Where among them the copy is. */
  private readonly copy: { from?: number; to?: number } = {};

  constructor(
    private readonly endpoint: Endpoint,
    private readonly from: Position | undefined,
    private readonly listener: ReplicationListener,
  ) {
    this.reading = this.read();
    this.socket = dial(endpoint);
    this.timer = setInterval(() => this.tick(), CONFIRM_MS);
    this.socket.on('data', (chunk: Buffer) => this.take(chunk));
    this.socket.on('error', (error) =>
      this.end(new Error(`${this.name}: ${describe(outcomeOfError(error, CONNECT_MS))}`)),
    );
    this.socket.on('close', () => this.end(new Error(`${this.name} closed the connection`)));
    this.socket.on(endpoint.tls ? 'secureConnect' : 'connect', () => this.take(Buffer.alloc(0)));
  }

  private get name(): string {
    return `${this.endpoint.host}:${this.endpoint.port}`;
  }

  confirm(offset: number): void {
    this.confirmed = offset;
  }

  pause(): void {
    this.socket.pause();
  }

  resume(): void {
    this.socket.resume();
    // What had come already.
    this.take(Buffer.alloc(0));
  }

  close(): void {
    this.isOver = true;
    clearInterval(this.timer);
    this.socket.destroy();
  }

  private send(...command: string[]): void {
    if (!this.isOver) this.socket.write(encode(command));
  }

  private tick(): void {
    const limit = this.isFollowing ? SILENT_MS : CONNECT_MS;
    if (!this.socket.isPaused() && performance.now() - this.heardAt > limit) {
      this.end(new Error(`${this.name} is silent`));
    } else if (this.isFollowing) this.acknowledge();
  }

  private acknowledge(): void {
    this.send('REPLCONF', 'ACK', String(this.confirmed));
  }

  private take(chunk: Buffer): void {
    if (this.isOver) return;
    this.heardAt = performance.now();
    const begin = this.fed;
    this.fed += chunk.length;
    if (chunk.length > 0) this.reader.feed(chunk);
    try {
      this.reading.next();
      this.handOn(chunk, begin);
    } catch (error) {
      this.end(error as Error);
    }
  }

  /** What of it belongs to the copy. */
  private handOn(chunk: Buffer, begin: number): void {
    const { from, to = Number.POSITIVE_INFINITY } = this.copy;
    if (from === undefined || !this.listener.raw) return;
    const bytes = chunk.subarray(Math.max(0, from - begin), Math.max(0, Math.min(chunk.length, to - begin)));
    if (bytes.length > 0) this.listener.raw(bytes);
  }

  private end(why: Error): void {
    if (this.isOver) return;
    this.close();
    this.listener.ended(why);
  }

  private *read(): Reading<void> {
    const { endpoint, from, listener } = this;
    // The first turn is the connection itself.
    const auth = authCommand(endpoint);
    if (auth) {
      const answer = yield* this.ask(...auth);
      if (answer[0] === '-' && !needsNoPassword(answer.slice(1))) this.refuse(answer);
    }
    for (const capability of ['eof', 'psync2']) yield* this.ask('REPLCONF', 'capa', capability);
    yield* this.ask('REPLCONF', 'version', VALKEY);
    if (listener.wantsCopyOnly) yield* this.ask('REPLCONF', 'rdb-only', '1');
    const asked = from ? [from.history, String(from.offset + 1)] : ['?', '-1'];
    const answer = yield* this.ask('PSYNC', ...asked);
    const [word = '', history = from?.history ?? '', offset] = answer.split(' ');
    if (word === '+FULLRESYNC') {
      listener.copying();
      while (!listener.isReady) yield;
      const database = yield* this.readCopy();
      yield* this.follow({ history, offset: Number(offset), database });
    } else if (word === '+CONTINUE' && from) {
      listener.resumed(history);
      yield* this.follow({ ...from, history }, false);
    } else {
      this.refuse(answer);
    }
  }

  /** While it forks, a server sends line feeds in the place of an answer. */
  private *ask(...command: string[]): Reading<string> {
    this.send(...command);
    let line = yield* this.reader.line();
    while (line.startsWith('\n')) line = line.slice(1);
    return line;
  }

  private refuse(answer: string): never {
    throw new Refused(`${this.name} refuses to be followed: ${answer.replace(/^-/, '').trim()}`);
  }

  /** @returns the database in which what follows begins */
  private *readCopy(): Reading<number> {
    const { reader, listener } = this;
    let line = yield* reader.line();
    while (line.startsWith('\n')) line = line.slice(1);
    if (line[0] !== '$') throw new Malformed(`'${line.slice(0, 40)}' in the place of a copy`);
    let database = 0;
    this.copy.from = reader.position;
    yield* readRdb(reader, {
      entry: (entry) => listener.entry(entry),
      functions: (code) => listener.functions(code),
      about: (name, value) => {
        if (name === 'repl-stream-db') database = Math.max(0, Number(value));
        listener.about(name, value);
      },
    });
    this.copy.to = reader.position;
    // Sent without a file: the mark that was announced ends it.
    if (line.startsWith('$EOF:')) yield* reader.skip(line.length - '$EOF:'.length);
    return database;
  }

  private *follow(begin: Position, isCopy = true): Reading<void> {
    const { reader, listener } = this;
    if (isCopy) listener.copied(begin);
    this.confirm(begin.offset);
    this.isFollowing = true;
    let { offset } = begin;
    for (;;) {
      const command = yield* readCommand(reader);
      offset += command.bytes.length;
      // Somebody waits for the answer.
      if (command.name === 'REPLCONF') this.acknowledge();
      listener.command(command, offset);
    }
  }
}
