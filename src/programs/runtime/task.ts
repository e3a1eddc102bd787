import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { within } from '../../redis/timer.js';

/** A group of background loops and connections that stop together. The first failure stops all of them. */
export class Task {
  private readonly controller = new AbortController();
  private readonly events = new EventEmitter().setMaxListeners(0);
  private readonly end = Promise.withResolvers<Error>();
  private readonly cleanups: (() => void)[] = [];

  /** Resolves with the reason why the task has stopped. */
  readonly ended = this.end.promise;
  readonly signal: AbortSignal = this.controller.signal;

  stop(reason = new Error('The task was stopped.')): void {
    this.controller.abort(reason);
    this.end.resolve(reason);
    for (const cleanup of this.cleanups.splice(0)) cleanup();
    this.notify();
  }

  /**
   * Registers a resource to be closed when the task stops, and returns the resource. Throws if the task has already
   * stopped.
   */
  own<T extends { close(): void }>(resource: T): T {
    if (this.signal.aborted) resource.close();
    this.signal.throwIfAborted();
    this.cleanups.push(() => resource.close());
    return resource;
  }

  /** Lets `work` run in the background, and stops the task if it fails. */
  spawn(work: Promise<unknown>): void {
    work.catch((error: Error) => this.stop(error));
  }

  /** Makes every call of `until()` check its condition again. */
  notify(): void {
    this.events.emit('change');
  }

  /** Waits for a condition. Throws if the task stops first. */
  async until(isTrue: () => boolean): Promise<void> {
    for (;;) {
      this.signal.throwIfAborted();
      if (isTrue()) return;
      await once(this.events, 'change');
    }
  }

  /** Calls `notify()` at an interval, for conditions that depend on the time. */
  tick(intervalMs: number): void {
    const timer = setInterval(() => this.notify(), intervalMs);
    this.own({ close: () => clearInterval(timer) });
  }

  /** Waits for `ms` milliseconds. If the task stops in the meantime, throws the reason why it stopped. */
  async sleep(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.signal }).catch(() => this.signal.throwIfAborted());
  }
}

/** Rejects with `message` if the work takes too long. The work itself continues. */
export async function withTimeout<T>(work: Promise<T>, timeoutMs: number, message: string): Promise<T> {
  const finished = await within(timeoutMs, Promise.all([work]));
  if (!finished) throw new Error(message);
  return finished[0];
}
