import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import type { Reply } from '../../../../src/redis/outcome.js';

/** A client that keeps writing, and switches to the other side whenever a write fails. */
export class Application {
  acknowledged = 0;
  longestGapMs = 0;
  private isOver = false;
  private readonly work: Promise<void>;

  /** The list that this client appends to. */
  readonly key: string;

  /** @param index distinguishes the keys of clients that run at the same time */
  constructor(
    private readonly sides: readonly { ask(...command: string[]): Promise<Reply> }[],
    index = 0,
  ) {
    this.key = index === 0 ? 'written' : `written:${index}`;
    this.work = this.run();
    onTestFinished(() => this.end());
  }

  async end(): Promise<void> {
    this.isOver = true;
    await this.work;
  }

  /** Stops writing, and returns the acknowledged writes that a server lacks. */
  async lostOn(server: { ask(...command: string[]): Promise<Reply> }): Promise<number[]> {
    await this.end();
    const found = new Set(((await server.ask('LRANGE', this.key, '0', '-1')) as string[]).map(Number));
    return Array.from({ length: this.acknowledged }, (_, index) => index).filter((index) => !found.has(index));
  }

  private async run(): Promise<void> {
    let last = performance.now();
    for (let turn = 0; !this.isOver;) {
      const ok = await this.sides[turn % 2]?.ask('RPUSH', this.key, `${this.acknowledged}`).then(
        () => true,
        () => false,
      );
      if (!ok) {
        turn++;
        await sleep(5);
        continue;
      }
      this.acknowledged++;
      this.longestGapMs = Math.max(this.longestGapMs, performance.now() - last);
      last = performance.now();
      await sleep(2);
    }
  }
}
