import type { EventEmitter } from 'node:events';
import { within } from '../../../redis/timer.js';
import { deferred } from '../../runtime/task.js';

/** HTTP requests that are held until their result changes (long polling). */
export class LongPolls {
  private readonly checks = new Set<() => void>();

  get size(): number {
    return this.checks.size;
  }

  /** Waits until `recheck()` finds that the result has changed, the timeout expires, or the client's socket closes. */
  async hold(hasChanged: () => boolean, timeoutMs: number, socket: EventEmitter): Promise<void> {
    const { promise, resolve } = deferred<void>();
    const check = () => hasChanged() && resolve();
    this.checks.add(check);
    socket.once('close', resolve);
    await within(timeoutMs, promise);
    this.checks.delete(check);
  }

  recheck(): void {
    for (const check of this.checks) check();
  }
}
