import { setTimeout as sleep } from 'node:timers/promises';
import type { Endpoint } from '../../redis/endpoint.js';
import { parseInfo } from '../../redis/info.js';
import { valueIn } from '../replication/rdb/dump.js';
import { type Abilities, type Argument, commandsFor } from '../replication/rdb/restore.js';
import type { Batches } from './batches.js';
import { ByteClient, type Bytes, bufferOf } from './byte-client.js';
import type { Command } from './commands.js';
import { NEVER } from './expiry.js';
import { Follower, serverAt } from './follower.js';
import { isOwnKey } from './marker.js';
import { unlessWithheld } from './refusal.js';
import type { Server } from './side.js';

/** Keys whose life was extended, as `DATABASE KEY`, with the offset at which it last was. */
export type Renewed = Map<Bytes, number>;

export interface LiveFollowerProps {
  /** Whom to follow. */
  readonly source: Endpoint;
  /** The master of that side. */
  readonly master: Endpoint;
  readonly target: Endpoint;
  /** Goes from one follower of a side to the next. */
  readonly renewed: Renewed;
}

const RENEWING = new Set(['PEXPIREAT', 'EXPIREAT', 'PEXPIRE', 'EXPIRE', 'PERSIST', 'HPEXPIREAT', 'HPERSIST']);
/** A command that may have taken longer than this to come over is late, ms. */
const LATE_MS = 500;
const LOOK_MS = 100;
/** Keys that are read in one transaction. */
const AT_ONCE = 50;
/** More would not fit into the memory, and are left to the comparison. */
const MAX_RENEWED = 500_000;

/**
 * Follows a server that applications write to. The target is a master, and expires keys by its own clock: where the command
 * that extends a key's life comes late, as behind the first copy or a broken link, the key is gone by then. So such keys are
 * copied again, at the very offset at which they were read.
 */
export class LiveFollower extends Follower {
  /** All that the master took before then is right at the target, by `performance.now()`. */
  private checkedAt = Number.NEGATIVE_INFINITY;

  constructor(private readonly props: LiveFollowerProps) {
    super(serverAt(props.source), props.target);
    // Offsets of the follower before may be those of another history.
    for (const name of props.renewed.keys()) props.renewed.set(name, 0);
    this.watch().catch((why: Error) => this.ended(why));
  }

  override command(command: Command, offset: number): void {
    super.command(command, offset);
    const { renewed } = this.props;
    if (!RENEWING.has(command.name) || isOwnKey(command.first) || renewed.size >= MAX_RENEWED) return;
    renewed.set(`${this.batches?.database} ${command.first.toString('latin1')}`, offset);
  }

  override async caughtUp(master: Server): Promise<boolean> {
    await super.caughtUp(master);
    while (!this.isOver && this.isLate && this.props.renewed.size > 0) await sleep(5);
    return !this.isOver;
  }

  private get isLate(): boolean {
    return performance.now() - this.checkedAt > LATE_MS;
  }

  private async watch(): Promise<void> {
    while (!this.isOver && !this.progress.written) await sleep(LOOK_MS);
    if (this.isOver) return;
    const { renewed } = this.props;
    const [master, target] = [new ByteClient(this.props.master), new ByteClient(this.props.target)];
    for (const client of [master, target]) void this.over.then(() => client.close());
    for (; ; await sleep(LOOK_MS)) {
      const askedAt = performance.now();
      const offset = this.offsetIn(await master.ask('INFO', 'replication'));
      if (!(await this.reached(offset))) return;
      const late = this.isLate ? [...renewed.keys()] : [];
      while (late.length > 0) await this.copyAgain(late.splice(-AT_ONCE), master, target).catch(unlessWithheld);
      for (const [name, at] of renewed) if (at <= offset) renewed.delete(name);
      this.checkedAt = askedAt;
    }
  }

  private async copyAgain(names: readonly Bytes[], master: ByteClient, target: ByteClient): Promise<void> {
    const batches = this.batches as Batches;
    const keys = names.map((name) => ({
      database: Number.parseInt(name, 10),
      key: bufferOf(name.slice(name.indexOf(' ') + 1)),
    }));
    const reads = keys.flatMap(({ database, key }) => [
      ['SELECT', `${database}`],
      ['DUMP', key],
      ['PTTL', key],
    ]);
    batches.stopAt(0);
    try {
      const [info, time, ...replies] = await master.transaction([['INFO', 'replication'], ['TIME'], ...reads]);
      const [seconds, micros] = time as [string, string];
      const now = 1000 * Number(seconds) + Math.floor(Number(micros) / 1000);
      const writes = keys.flatMap(({ database, key }, index): (readonly Argument[])[] => {
        const [, dump, left] = replies.slice(3 * index, 3 * index + 3) as [string, Bytes | null, number];
        const expiresAt = left === NEVER ? undefined : now + Number(left);
        const entry = dump === null ? undefined : { database, key, expiresAt, ...valueIn(bufferOf(dump)) };
        return [
          ['SELECT', `${database}`],
          ['UNLINK', key],
          ...(entry ? commandsFor(entry, this.abilities as Abilities) : []),
        ];
      });
      const offset = this.offsetIn(String(info));
      batches.stopAt(offset);
      if (!(await this.reached(offset))) throw await this.over;
      await target.transaction(writes);
    } finally {
      if (!this.isOver) batches.stopAt(Number.POSITIVE_INFINITY);
    }
  }

  /** @throws Error - where that server's offsets are no longer those of what is followed */
  private offsetIn(text: string): number {
    const info = parseInfo(text);
    if (info.get('role') !== 'master' || info.get('master_replid') !== this.progress.written?.history) {
      throw new Error('the side that is followed has another master');
    }
    return Number(info.get('master_repl_offset'));
  }
}
