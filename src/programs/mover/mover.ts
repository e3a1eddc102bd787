import { setTimeout as sleep } from 'node:timers/promises';
import type { MoverEvent } from '../../contract/mover.js';
import { MOVER_STATUS_VERSION, type MoverStatus, type Writer } from '../../contract/mover.js';
import type { Logger } from '../runtime/log.js';
import { type Comparison, compare, type Extent } from './compare.js';
import { type CutChoices, caughtUp, cutOver, leave, obstacles, open, UNHURRIED_MS, writerOf } from './cutover.js';
import { assertApart, type Direction, findWriter, settleDirection } from './direction.js';
import { type Following, HasOwnData } from './follower.js';
import { Followers } from './followers.js';
import { BECOME_INDEPENDENT, MARKER, markerText, NO_POSITION } from './marker.js';
import { unlessWithheld } from './refusal.js';
import { sendAway } from './send-away.js';
import { once, type Side } from './side.js';
import { close, isClosed } from './write-access.js';

const FIRST_RETRY_MS = 250;
/** After a copy that has failed, ms: each one costs the other side a fork. */
const LAST_RETRY_MS = 10_000;
/** While a side is not reached, ms: a cut that was broken off may have left it closed. */
const UNREACHED_RETRY_MS = 500;
/** What is noted on the successor expires after a month, ms. */
const NOTE_AGAIN_MS = 60 * 60 * 1000;
/** So often the side that writes is asked for its offset, and the other one whether it is closed, ms. */
const LOOK_MS = 2000;

/** Keeps one side in step with the other, whichever that is, for as long as it runs. Both keep on disk what it must know. */
export class Mover {
  private direction: Direction = 'in';
  private readonly followers = new Followers();
  private follower?: Following;
  /** Whether the side that was left could not be closed. */
  private isLeftOpen = false;
  private trouble?: string;
  private isIndependent = false;
  private isCutting = false;
  private masterOffset = 0;
  private notedAt = performance.now();
  private isOver = false;
  private looking?: Promise<void>;
  /** The side that a cut has left, and that failed before it had noted so. */
  private unmarked?: Side;

  constructor(
    private readonly origin: Side,
    private readonly successor: Side,
    private readonly log: Logger<MoverEvent>,
  ) {}

  get state(): MoverStatus {
    const { from, to } = this.sides;
    const { phase = 'connecting', keys = 0, written, source, keysBehind } = this.follower?.progress ?? {};
    const behind = written && keysBehind === undefined ? Math.max(0, this.masterOffset - written.offset) : 0;
    const told = (state: MoverStatus['phase'], text: string): MoverStatus => ({
      version: MOVER_STATUS_VERSION,
      phase: state,
      text,
      behind,
      keysBehind: keysBehind ?? 0,
      keys,
    });
    if (this.isIndependent)
      return told('independent', `${this.successor.name} has data of its own, and follows nobody`);
    if (this.trouble !== undefined && phase === 'connecting') return told('waiting', this.trouble);
    if (phase === 'connecting') return told('starting', `${to.name} looks for ${from.name}`);
    const again = this.trouble === undefined ? '' : `; the attempt before: ${this.trouble}`;
    if (phase === 'copying') return told('copying', `${to.name} copies ${source}: ${keys} keys so far${again}`);
    const lag = keysBehind === undefined ? `${behind} bytes` : `${keysBehind} keys`;
    const text = `${from.name} takes writes; ${to.name} follows ${source}, ${lag} behind`;
    if (this.direction === 'in') return told('following', text);
    return told('moved', this.isLeftOpen ? `${text}, and cannot be closed: nobody must write there` : text);
  }

  async run(): Promise<void> {
    let pause = FIRST_RETRY_MS;
    const looking = setInterval(() => {
      this.looking ??= this.look()
        .catch(() => {})
        .finally(() => {
          this.looking = undefined;
        });
    }, LOOK_MS);
    while (!this.isOver && !this.isIndependent) {
      const began = performance.now();
      let longest = LAST_RETRY_MS;
      const why = await this.follow().catch((error: Error) => {
        longest = UNREACHED_RETRY_MS;
        return error;
      });
      if (this.isOver) break;
      if (this.isCutting) {
        // What comes next is for the cut to say.
        while (this.isCutting) await sleep(5);
        continue;
      }
      if (why instanceof HasOwnData) {
        this.isIndependent = true;
        this.log({ event: 'independent', message: `independent: ${why.message}` });
        break;
      }
      if (this.trouble !== why.message) this.log({ event: 'waiting', message: `waiting: ${why.message}` });
      this.trouble = why.message;
      pause = performance.now() - began > LAST_RETRY_MS ? FIRST_RETRY_MS : Math.min(2 * pause, longest);
      await sleep(pause);
    }
    clearInterval(looking);
  }

  stop(): void {
    this.isOver = true;
    this.follower?.stop();
  }

  /** What speaks against a cut now. */
  async obstacles(direction: Direction, choices: CutChoices = {}): Promise<string[]> {
    const { follower } = this;
    if (this.isIndependent || !follower) return [this.state.text];
    if (direction !== this.direction) return [`${this.sides.to.name} is the one that follows`];
    return obstacles({ ...choices, ...this.sides, follower });
  }

  async compare(extent: Extent): Promise<Comparison> {
    const { follower, sides } = this;
    if (!follower) throw new Error('there is nothing to compare now');
    const copy = await writerOf(sides.to);
    return sides.from.onMaster((master) =>
      compare({ leader: master.endpoint, copy, extent, caughtUp: () => caughtUp(master, follower, UNHURRIED_MS) }),
    );
  }

  /** @throws NotYet - and all is as it was */
  async cutOver(log: Logger<MoverEvent>, choices: CutChoices = {}): Promise<void> {
    const { follower } = this;
    if (!follower || this.isCutting) throw new Error('there is nothing to cut over now');
    this.isCutting = true;
    // It would close what the cut opens.
    await this.looking;
    try {
      const { from, to } = this.sides;
      if (!(await cutOver({ ...choices, from, to, follower, log }))) this.unmarked = from;
      this.direction = to === this.successor ? 'back' : 'in';
    } finally {
      this.trouble = undefined;
      this.isCutting = false;
    }
  }

  async writer(): Promise<Writer> {
    if (this.unmarked) return this.unmarked === this.origin ? 'successor' : 'origin';
    return findWriter(this.origin, this.successor).catch(() => 'undecided');
  }

  private get sides(): { readonly from: Side; readonly to: Side } {
    const { origin, successor } = this;
    return this.direction === 'in' ? { from: origin, to: successor } : { from: successor, to: origin };
  }

  /** @returns why it came to an end */
  private async follow(): Promise<Error> {
    await assertApart(this.origin, this.successor);
    if (this.unmarked) await this.markLate(this.unmarked);
    this.direction = await settleDirection(this.origin, this.successor);
    const { from, to } = this.sides;
    if (this.direction === 'back') await this.keepClosed(to);
    const follower = await this.followers.start(from, to);
    if (this.isOver) follower.stop();
    this.follower = follower;
    this.log({ event: 'progress', message: this.state.text });
    const why = await follower.over;
    this.follower = undefined;
    return why;
  }

  /** What it has lost or taken meanwhile is not known, so it gets a full copy. */
  private async markLate(side: Side): Promise<void> {
    await this.keepClosed(side);
    await once(await writerOf(side), 'SET', MARKER, markerText('copying'));
    this.unmarked = undefined;
  }

  /** Whoever is still connected where nobody may write has to look for the master again. */
  async sendAway(): Promise<void> {
    await sendAway(this.sides.to);
  }

  /** With its origin gone for good: the topology keeps what it has. */
  async letGo(log: Logger<MoverEvent>): Promise<void> {
    const marker = await this.successor.marker();
    if (marker === undefined || marker === 'independent') throw new Error(`${this.successor.name} follows nobody`);
    if (marker === 'copying') throw new Error(`${this.successor.name} has not copied all: what is there is a part`);
    const isThere = await this.origin.master().then(
      (master) => {
        master.close();
        return true;
      },
      () => false,
    );
    if (isThere) throw new Error(`${this.origin.name} answers: cut over without that option, and nothing is lost`);
    this.follower?.stop();
    await leave(this.successor, await writerOf(this.successor));
    await open(this.successor);
    const bytes = marker.history === NO_POSITION.history ? 0 : this.masterOffset - marker.offset;
    const missing =
      bytes > 0 ? `at least ${bytes} bytes of its origin's last writes are` : "its origin's last writes may be";
    log({ event: 'progress', message: `${this.successor.name} takes writes, with what it had; ${missing} missing` });
  }

  /** Who was restarted, or has just become master, may have forgotten that it is closed. */
  private async keepClosed(side: Side): Promise<void> {
    const closed = await side.onServers((server) => close(server, side.ownPassword)).catch(unlessWithheld);
    this.isLeftOpen = closed === null;
  }

  private async look(): Promise<void> {
    if (this.isCutting || this.follower?.progress.phase !== 'following') return;
    this.trouble = undefined;
    const { from, to } = this.sides;
    await from.onMaster(async (master) => {
      this.masterOffset = Number((await master.info('replication')).get('master_repl_offset'));
      // It may have been a replica, and out of reach, when a cut was undone.
      if (await isClosed(master)) await open(from);
    });
    if (this.direction !== 'back') return;
    await assertApart(this.origin, this.successor);
    await this.keepClosed(to);
    await this.note();
  }

  /** A successor that was emptied must still be known for one. */
  private async note(): Promise<void> {
    const { successor } = this;
    const isNoted = (await successor.marker()) === 'independent';
    if (isNoted && performance.now() - this.notedAt < NOTE_AGAIN_MS) return;
    await once(await writerOf(successor), ...BECOME_INDEPENDENT);
    this.notedAt = performance.now();
  }
}
