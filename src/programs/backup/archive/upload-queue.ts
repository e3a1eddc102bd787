import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { BackupEvent } from '../../../contract/backup.js';
import type { Logger } from '../../runtime/log.js';
import { retry } from '../../runtime/retry.js';
import type { Store } from '../store.js';
import { dayOf, nameOf, type Segment } from './segments.js';

const FIRST_UPLOAD_RETRY_MS = 500;
const MAX_UPLOAD_RETRY_MS = 10_000;
const EMPTY_POLL_MS = 50;

/**
 * Uploads segments (the files of the archive) one at a time and in order, so that no file is ever missing between two
 * others.
 */
export class UploadQueue {
  uploaded?: Segment;
  problem?: string;
  private readonly queue: { readonly segment: Segment; readonly content: Buffer }[] = [];
  private bytes = 0;

  constructor(
    private readonly store: Store,
    private readonly maxBytes: number,
    private readonly log: Logger<BackupEvent>,
  ) {}

  get isFull(): boolean {
    return this.bytes >= this.maxBytes;
  }

  /** How long the oldest queued segment has been waiting for its upload. */
  get delaySeconds(): number {
    const [first] = this.queue;
    return first ? Date.now() / 1000 - first.segment.end : 0;
  }

  add(segment: Segment, raw: Buffer): void {
    const content = gzipSync(raw, { level: 1 });
    this.bytes += content.length;
    if (this.queue.push({ segment, content }) === 1) void this.send();
  }

  /** Waits until the segments that are queued now have been uploaded. */
  async drain(): Promise<void> {
    const last = this.queue.at(-1);
    while (last && this.queue.includes(last)) await sleep(EMPTY_POLL_MS);
  }

  private async send(): Promise<void> {
    for (let first = this.queue[0]; first; first = this.queue[0]) {
      const { segment, content } = first;
      await retry(() => this.store.within(dayOf(segment)).write(nameOf(segment), [content]), {
        delayMs: FIRST_UPLOAD_RETRY_MS,
        maxDelayMs: MAX_UPLOAD_RETRY_MS,
        onError: ({ message }) => {
          if (this.problem === undefined) this.log({ event: 'waiting', message });
          this.problem = message;
        },
      });
      if (this.problem !== undefined) this.log({ event: 'progress', message: 'Uploads have resumed.' });
      this.problem = undefined;
      this.uploaded = segment;
      this.queue.shift();
      this.bytes -= content.length;
    }
  }
}
