import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { BackupEvent } from '../../../contract/backup.js';
import type { Logger } from '../../runtime/log.js';
import { retry } from '../../runtime/retry.js';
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
    private readonly log: Logger<BackupEvent>,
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
    for (let first = this.waiting[0]; first; first = this.waiting[0]) {
      const { part, content } = first;
      let hasFailed = false;
      await retry(() => this.store.within(dayOf(part)).write(nameOf(part), Readable.from([content])), {
        delayMs: FIRST_RETRY_MS,
        maxDelayMs: LAST_RETRY_MS,
        onError: ({ message }) => {
          if (!hasFailed) this.log({ event: 'waiting', message: `waiting: ${message}` });
          hasFailed = true;
        },
      });
      if (hasFailed)
        this.log({ event: 'progress', message: `the store takes parts again, after ${Math.round(this.delay)} s` });
      this.waiting.shift();
      this.bytes -= content.length;
    }
    this.isSending = false;
  }
}
