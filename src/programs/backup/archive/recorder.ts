import type { Endpoint } from '../../../redis/endpoint.js';
import { isData } from '../../mover/batches.js';
import type { Command } from '../../mover/commands.js';
import { type Position, Replication, type ReplicationListener } from '../../replication/replication.js';
import { Draft } from './draft.js';
import type { Part } from './parts.js';

/** What was written waits so long at most before it is carried off, ms: each part is a request that a store may charge for. */
const PART_MS = 5000;
/** Where nobody writes, servers still talk. That may wait longer, ms. */
const IDLE_PART_MS = 60_000;
const MAX_PART_BYTES = 8 * 1024 * 1024;
const LOOK_MS = 250;

/** Follows a server from a known place on, and makes parts of what it hears, until something goes wrong. */
export class Recorder implements ReplicationListener {
  readonly isReady = true;
  /** Why it has ended; all that it heard is in parts then. */
  readonly over: Promise<Error>;
  private readonly settle: (why: Error) => void;
  private readonly replication: Replication;
  private readonly timer: NodeJS.Timeout;
  private draft?: Draft;
  private transaction?: Buffer[];

  /**
   * @param position up to which all is in parts
   * @param isFirst whether what was written before it is in none
   */
  constructor(
    endpoint: Endpoint,
    public position: Position,
    private isFirst: boolean,
    private readonly done: (part: Part, content: Buffer) => void,
  ) {
    let settle: (why: Error) => void = () => {};
    this.over = new Promise((resolve) => {
      settle = resolve;
    });
    this.settle = settle;
    this.replication = new Replication(endpoint, position, this);
    this.timer = setInterval(() => this.look(), LOOK_MS);
  }

  get isFollowing(): boolean {
    return this.draft !== undefined;
  }

  stop(why = new Error('it was ended here')): void {
    this.replication.close();
    this.ended(why);
  }

  /** Ends the part that is being written, and begins the next one. */
  cut(): void {
    const now = Date.now();
    const finished = this.draft?.finish(now);
    if (!finished) return;
    this.isFirst = false;
    this.position = { ...this.position, offset: finished.part.to };
    this.begin(now);
    // At last, since whoever is told may end it all.
    this.done(finished.part, finished.content);
  }

  // What replication tells.

  resumed(history: string): void {
    this.position = { ...this.position, history };
    this.begin(Date.now());
  }

  command(command: Command, offset: number): void {
    const { draft } = this;
    if (!draft) return;
    const now = Date.now();
    if (isData(command)) draft.dataSince ??= now;
    if (command.name === 'MULTI') this.transaction = [];
    this.transaction?.push(command.bytes);
    if (this.transaction && command.name !== 'EXEC') return;
    draft.add(this.transaction ?? [command.bytes], offset, now);
    this.transaction = undefined;
    if (draft.bytes >= MAX_PART_BYTES) this.cut();
  }

  ended(why: Error): void {
    clearInterval(this.timer);
    this.cut();
    this.draft = undefined;
    this.settle(why);
  }

  /** A full copy is no use here: it was asked for what comes after a place that the server has just named. */
  copying(): void {
    this.stop(new Error('the replica has forgotten what it had a moment ago'));
  }

  copied(): void {}
  entry(): void {}
  functions(): void {}
  about(): void {}

  private begin(now: number): void {
    const { history, offset } = this.position;
    this.draft = new Draft(now, { history, from: offset, isFirst: this.isFirst });
  }

  private look(): void {
    const { begin = 0, dataSince = Number.POSITIVE_INFINITY } = this.draft ?? {};
    const now = Date.now();
    if (now - dataSince >= PART_MS || now - begin >= IDLE_PART_MS) this.cut();
    this.replication.confirm(this.position.offset);
  }
}
