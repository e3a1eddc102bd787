import { setTimeout as sleep } from 'node:timers/promises';
import type { PlainServer } from './plain-server.js';

/** Counts on whichever side takes it, as an application does that knows both. */
export class Application {
  acknowledged = 0;
  longestGapMs = 0;
  private isOver = false;
  private readonly work: Promise<void>;

  /** Of the list that it writes. */
  readonly key: string;

  /** @param index of several that write at the same time */
  constructor(
    private readonly sides: readonly PlainServer[],
    index = 0,
  ) {
    this.key = index === 0 ? 'written' : `written:${index}`;
    this.work = this.run();
  }

  async end(): Promise<void> {
    this.isOver = true;
    await this.work;
  }

  private async run(): Promise<void> {
    let last = performance.now();
    for (let turn = 0; !this.isOver; ) {
      const ok = await this.sides[turn % 2]?.ask('RPUSH', this.key, `${this.acknowledged}`).then(
        () => true,
        () => false,
      );
      if (!ok) {
        turn++;
        await sleep(1);
        continue;
      }
      this.acknowledged++;
      this.longestGapMs = Math.max(this.longestGapMs, performance.now() - last);
      last = performance.now();
    }
  }
}
