import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { Store } from '../store.js';
import { dayOf, nameOf, type Part } from './parts.js';

const FIRST_RETRY_MS = 500;
const LAST_RETRY_MS = 10_000;

/** Parts on their way to the store, one at a time and in their order: what is there has no holes. */
export class Outbox {
  private readonly waiting: { readonly part: Part; readonly content: Buffer }[] = [];
  private bytes = 0;
  private isSending = false;

  constructor(
    private readonly store: Store,
    private readonly maxBytes: number,
    private readonly say: (line: string) => void,
  ) {}

  get isFull(): boolean {
    return this.bytes >= this.maxBytes;
  }

  /** For how long the oldest one has waited, s. */
  get delay(): number {
    const [first] = this.waiting;
    return first ? Date.now() / 1000 - first.part.end : 0;
  }

  add(part: Part, raw: Buffer): void {
    const content = gzipSync(raw, { level: 1 });
    this.waiting.push({ part, content });
    this.bytes += content.length;
    if (!this.isSending) void this.send();
  }

  async emptied(): Promise<void> {
    while (this.waiting.length > 0) await sleep(50);
  }

  private async send(): Promise<void> {
    this.isSending = true;
    let pause = FIRST_RETRY_MS;
    let trouble: string | undefined;
    for (let first = this.waiting[0]; first; first = this.waiting[0]) {
      const { part, content } = first;
      const failure = await this.store
        .within(dayOf(part))
        .write(nameOf(part), Readable.from([content]))
        .then(
          () => undefined,
          (error: Error) => error.message,
        );
      if (failure === undefined) {
        if (trouble !== undefined) this.say(`the store takes parts again, after ${Math.round(this.delay)} s`);
        trouble = undefined;
        pause = FIRST_RETRY_MS;
        this.waiting.shift();
        this.bytes -= content.length;
        continue;
      }
      if (trouble === undefined) this.say(`waiting: ${failure}`);
      trouble = failure;
      await sleep(pause);
      pause = Math.min(2 * pause, LAST_RETRY_MS);
    }
    this.isSending = false;
  }
}
