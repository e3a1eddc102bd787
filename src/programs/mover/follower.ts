import type { Endpoint } from '../../redis/endpoint.js';
import { parseInfo } from '../../redis/info.js';
import type { Reply } from '../../redis/outcome.js';
import type { Entry } from '../replication/rdb/entries.js';
import { type Abilities, type Argument, abilitiesOf, commandsFor } from '../replication/rdb/restore.js';
import { SmallStrings } from '../replication/rdb/strings.js';
import { type Feed, type Position, Replication, type ReplicationListener } from '../replication/replication.js';
import { Batches, Diverged } from './batches.js';
import type { Command } from './commands.js';
import { isOwnKey, MARKER, type Marker, markerText, parseMarker } from './marker.js';
import { errorIn, Pipe } from './pipe.js';
import type { Server } from './side.js';

/** Beyond it the other side is not read until some of it is written, bytes. */
const MAX_WAITING = 64 * 1024 * 1024;

/** Where data come from. */
export interface Source {
  /** For people. */
  readonly name: string;
  /** @param from where to go on. @default - with a full copy */
  open(from: Position | undefined, listener: ReplicationListener): Feed;
}

/** A server, followed as its replicas do. */
export function serverAt(endpoint: Endpoint): Source {
  return {
    name: `${endpoint.host}:${endpoint.port}`,
    open: (from, listener) => new Replication(endpoint, from, listener),
  };
}

export interface Progress {
  /** Whom it reads from. */
  readonly source: string;
  readonly phase: 'connecting' | 'copying' | 'following';
  /** Keys that were copied. */
  readonly keys: number;
  /** Up to there all is written. */
  readonly written?: Position;
  /** Up to there all has come. */
  readonly received: number;
  /** Keys that have yet to be copied again. @default - it follows by replication, and offsets tell how far behind it is */
  readonly keysBehind?: number;
}

/** Keeps one side in step with the other, until something goes wrong. */
export interface Following {
  /** Why it has ended. */
  readonly over: Promise<Error>;
  readonly progress: Progress;
  /** @returns once all is written that this master has taken until now, or false when it ended before */
  caughtUp(master: Server): Promise<boolean>;
  stop(): void;
}

/** There are data here, and they are not a copy of the other side's. */
export class HasOwnData extends Error {
  constructor(message = 'there are data already, and they were not copied from there') {
    super(message);
  }
}

/** @param keyspace that section of INFO */
export function hasOwnData(marker: Marker | undefined, keyspace: string): boolean {
  return marker === 'independent' || (marker === undefined && hasKeys(keyspace));
}

/**
 * Makes one server's data those of another, and keeps them so, until something goes wrong; whoever started it then starts the
 * next one, which goes on where this one ended.
 */
export class Follower implements Following, ReplicationListener {
  readonly over: Promise<Error>;
  private readonly pipe: Pipe;
  private readonly settle: (why: Error) => void;
  private readonly strings = new SmallStrings((command) => this.order(command));
  private feed?: Feed;
  protected abilities?: Abilities;
  private marker?: Marker;
  protected batches?: Batches;
  private phase: Progress['phase'] = 'connecting';
  private keys = 0;
  private received = 0;
  private database = 0;
  protected isOver = false;
  isReady = true;

  /** @param moved told when more is written */
  constructor(
    private readonly source: Source,
    target: Endpoint,
    private readonly moved: () => void = () => {},
  ) {
    let settle: (why: Error) => void = () => {};
    this.over = new Promise((resolve) => {
      settle = resolve;
    });
    this.settle = settle;
    this.pipe = new Pipe(target, (why) => this.end(why));
    this.pipe.send(['GET', MARKER], (reply) => this.learnMarker(reply));
    this.pipe.send(['INFO', 'server'], (reply) => {
      this.abilities = abilitiesOf(parseInfo(String(reply)));
    });
    this.pipe.send(['INFO', 'keyspace'], (reply) => this.begin(reply));
  }

  get progress(): Progress {
    const { phase, keys, received, source } = this;
    return { phase, keys, received, source: source.name, written: this.batches?.written };
  }

  /** @returns once all is written up to there, or false when it ended before */
  async reached(offset: number): Promise<boolean> {
    while (!this.isOver && !((this.batches?.written?.offset ?? -1) >= offset)) {
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
    return !this.isOver;
  }

  async caughtUp(master: Server): Promise<boolean> {
    return this.reached(Number((await master.info('replication')).get('master_repl_offset')));
  }

  stop(): void {
    this.end(new Error('it was ended here'));
  }

  // What replication tells.

  copying(): void {
    this.phase = 'copying';
    this.order(['SET', MARKER, markerText('copying')]);
    // What is here is an older copy: else it would not have come so far.
    if (this.marker !== undefined) this.empty();
  }

  /** Removes all keys but the marker, which says meanwhile that they are of no use. */
  private empty(): void {
    this.isReady = false;
    this.feed?.pause();
    const done = (): void => {
      this.isReady = true;
      this.feed?.resume();
    };
    this.pipe.send(['MULTI'], () => {});
    this.pipe.send(['FLUSHALL'], () => {});
    this.pipe.send(['SET', MARKER, markerText('copying')], () => {});
    this.pipe.send(['EXEC'], (reply) => {
      if (errorIn(reply) === undefined) done();
      // Some charts take the command away.
      else this.removeKeys(done);
    });
  }

  /** Some keys at a time, in one database after the other. */
  private removeKeys(done: () => void): void {
    const step = (database: number, cursor: string): void => {
      let isThere = true;
      this.pipe.send(['SELECT', String(database)], (reply) => {
        isThere = errorIn(reply) === undefined;
      });
      this.pipe.send(['EVAL', REMOVE, '0', cursor, MARKER], (next) => {
        const error = errorIn(next);
        if (error !== undefined) this.end(new Error(`its older copy cannot be removed: ${error}`));
        else if (!isThere) {
          this.order(['SELECT', '0']);
          done();
        } else if (next === '0') step(database + 1, '0');
        else step(database, String(next));
      });
    };
    step(0, '0');
  }

  entry(entry: Entry): void {
    if (isOwnKey(entry.key)) return;
    if (entry.database !== this.database) {
      this.strings.flush();
      this.database = entry.database;
      this.order(['SELECT', String(entry.database)]);
    }
    if (!this.strings.add(entry)) {
      const what = `the key '${entry.key}' of database ${entry.database}`;
      for (const command of commandsFor(entry, this.abilities as Abilities)) this.order(command, what);
    }
    this.keys++;
    this.heed();
  }

  functions(code: Buffer): void {
    this.order(['FUNCTION', 'LOAD', 'REPLACE', code]);
  }

  about(): void {}

  copied(position: Position): void {
    this.strings.flush();
    this.follow(position);
    this.order(['SELECT', '0']);
    // Its answer tells that all before it was carried out.
    this.order(['SET', MARKER, markerText(position)], 'the marker', () => this.inStep());
  }

  resumed(history: string): void {
    this.follow({ ...(this.marker as Position), history });
    this.inStep();
  }

  command(command: Command, offset: number): void {
    this.received = offset;
    this.batches?.take(command, offset);
    this.heed();
  }

  ended(why: Error): void {
    this.end(why);
  }

  // What the target tells.

  private learnMarker(reply: Reply): void {
    if (typeof reply === 'string') this.marker = parseMarker(reply);
    else if (reply !== null) this.end(new Error(errorIn(reply) ?? 'an answer that is no text'));
  }

  private begin(reply: Reply): void {
    if (this.isOver) return;
    if (hasOwnData(this.marker, String(reply))) {
      this.end(new HasOwnData());
      return;
    }
    const position = typeof this.marker === 'object' ? this.marker : undefined;
    this.feed = this.source.open(position, this);
  }

  private inStep(): void {
    this.phase = 'following';
    this.batches?.begin();
  }

  private follow(position: Position): void {
    this.received = position.offset;
    const failed = (why: Error) => {
      // Where something else has written, only a new copy makes it right.
      if (why instanceof Diverged) this.order(['SET', MARKER, markerText('copying')]);
      this.end(why);
    };
    this.batches = new Batches(position, this.pipe, failed, () => {
      this.feed?.confirm(this.batches?.written?.offset ?? 0);
      this.moved();
    });
  }

  private order(command: readonly Argument[], what = String(command[0]), done = () => {}): void {
    this.pipe.send(command, (reply) => {
      const error = errorIn(reply);
      if (error === undefined) done();
      else this.end(new Error(`${what} is refused: ${error}`));
    });
  }

  /** Does not let more come than can be written. */
  private heed(): void {
    if (!this.pipe.isFull && (this.batches?.waiting ?? 0) < MAX_WAITING) return;
    this.feed?.pause();
    this.pipe.room(() => this.feed?.resume());
  }

  private end(why: Error): void {
    if (this.isOver) return;
    this.isOver = true;
    this.feed?.close();
    this.settle(why);
    // An order that is under way is let go first.
    setTimeout(() => this.pipe.close(), 50);
  }
}

/** In the server itself, since a key may be any bytes. Gives where to go on. */
const REMOVE = `local found = redis.call('SCAN', ARGV[1], 'COUNT', 1000)
for _, key in ipairs(found[2]) do if key ~= ARGV[2] then redis.call('UNLINK', key) end end
return found[1]`;

/** `db0:keys=1,expires=0,…`. */
function hasKeys(keyspace: string): boolean {
  return /^db\d+:keys=[1-9]/m.test(keyspace);
}
