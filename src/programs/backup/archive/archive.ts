import type { BackupEvent } from '../../../contract/backup.js';
import type { Side } from '../../mover/side.js';
import type { Position } from '../../replication/replication.js';
import type { Logger } from '../../runtime/log.js';
import { Backoff } from '../../runtime/retry.js';
import type { Store } from '../store.js';
import { provideBase } from './base.js';
import { archiveIn, basesIn, partsIn } from './contents.js';
import { isOfUse } from './coverage.js';
import { Outbox } from './outbox.js';
import type { Part } from './parts.js';
import { findPlace } from './place.js';
import { Recorder } from './recorder.js';

const FIRST_RETRY_MS = 250;
const LAST_RETRY_MS = 5000;
/** Held while the store is away, compressed. */
const MAX_HELD_BYTES = 64 * 1024 * 1024;
/** What is not in the store after so long is said, s. */
const MAX_DELAY = 30;

/** Whether any second up to a moment ago can be restored, and why not. */
export interface ArchiveState {
  readonly isReady: boolean;
  readonly text: string;
}

/**
 * Carries what is written to the store, every few seconds, for as long as it runs. A restore begins with any dump that was taken
 * meanwhile, those of the schedule among them; it takes one by itself only where there is none yet since the beginning or a gap.
 */
export class Archive {
  private readonly archive: Store;
  private readonly outbox: Outbox;
  private recorder?: Recorder;
  private isLearnt = false;
  /** Up to there all has been heard. */
  private position?: Position;
  /** The newest part since parts began again. */
  private last?: Part;
  private hasBase = false;
  /** How often parts have begun again. */
  private beginnings = 0;
  private trouble = 'it begins';
  private isOver = false;

  constructor(
    private readonly topology: string,
    private readonly side: Side,
    private readonly store: Store,
    private readonly log: Logger<BackupEvent>,
    maxHeldBytes = MAX_HELD_BYTES,
  ) {
    this.archive = archiveIn(store);
    this.outbox = new Outbox(this.archive, maxHeldBytes, log);
  }

  get state(): ArchiveState {
    const { outbox } = this;
    const not = (text: string) => ({ isReady: false, text });
    if (!this.recorder?.isFollowing) return not(this.trouble);
    if (outbox.delay > MAX_DELAY) return not(`the store has nothing of the last ${Math.round(outbox.delay)} s yet`);
    if (!this.hasBase) return not('there is no dump yet since the last gap');
    return { isReady: true, text: 'any second can be restored' };
  }

  async run(): Promise<void> {
    const backoff = new Backoff(FIRST_RETRY_MS, LAST_RETRY_MS);
    while (!this.isOver) {
      const began = performance.now();
      const { message } = await this.record().catch((error: Error) => error);
      if (this.isOver) break;
      if (message !== this.trouble) this.log({ event: 'waiting', message: `waiting: ${message}` });
      this.trouble = message;
      if (performance.now() - began > LAST_RETRY_MS) backoff.reset();
      await backoff.wait();
    }
  }

  /** What it has heard is in the store afterwards. */
  async stop(): Promise<void> {
    this.isOver = true;
    this.recorder?.stop();
    await this.outbox.emptied();
  }

  /** @returns why it came to an end */
  private async record(): Promise<Error> {
    if (!this.isLearnt) await this.learn();
    if (this.outbox.isFull) await this.outbox.emptied();
    const { endpoint, position, isFirst } = await findPlace(this.side, this.position);
    if (this.isOver) throw new Error('it was ended here');
    if (isFirst) {
      if (this.position)
        this.log({
          event: 'gap',
          message: `gap: no replica knows any more what came after offset ${this.position.offset}`,
        });
      this.begin();
    }
    const recorder = new Recorder(endpoint, position, isFirst, (part, content) => {
      this.last = part;
      this.outbox.add(part, content);
      if (this.outbox.isFull) recorder.stop(new Error('the store takes nothing, and no more can be held'));
    });
    this.recorder = recorder;
    this.log({
      event: 'progress',
      message: `follows ${endpoint.host}:${endpoint.port} from offset ${position.offset}`,
    });
    const why = await recorder.over;
    this.position = recorder.position;
    return why;
  }

  /** Where the last pod ended. */
  private async learn(): Promise<void> {
    const parts = await partsIn(this.archive);
    const [newest] = parts.sort((one, other) => other.begin - one.begin || other.to - one.to);
    if (newest) {
      this.position = { history: newest.history, offset: newest.to, database: 0 };
      if (isOfUse(newest, parts, await basesIn(this.store))) this.hasBase = true;
      else this.begin();
    }
    this.isLearnt = true;
  }

  private begin(): void {
    this.hasBase = false;
    this.last = undefined;
    const beginning = ++this.beginnings;
    const isWanted = () => !this.isOver && beginning === this.beginnings;
    const flush = async () => {
      this.recorder?.cut();
      await this.outbox.emptied();
      return this.last;
    };
    const { topology, side, store, log } = this;
    void provideBase({ topology, side, store, log, flush, isWanted }).then(() => {
      if (isWanted()) this.hasBase = true;
    });
  }
}
