/** A timer that is later than this tells that the process did not run. */
const LATE_MS = 50;

/**
 * Acts when the time is up, but not before what had arrived by then was read; and when this process did not run in the
 * meantime, not before the other side had as much time again.
 */
export class Timer {
  private readonly dueAt: number;
  private timeout: NodeJS.Timeout;
  private stopped = false;

  constructor(
    private readonly ms: number,
    private readonly act: () => void,
  ) {
    this.dueAt = performance.now() + ms;
    this.timeout = setTimeout(() => this.due(), ms);
  }

  stop(): void {
    this.stopped = true;
    clearTimeout(this.timeout);
  }

  private due(): void {
    const lateMs = performance.now() - this.dueAt;
    // Sockets are read between timers and immediates.
    const act = () => setImmediate(() => this.stopped || this.act());
    if (lateMs < LATE_MS) {
      act();
      return;
    }
    this.timeout = setTimeout(act, Math.min(lateMs, this.ms));
  }
}

/** Resolves with the promise's value, or with undefined after the timeout. Rejects with the signal's reason if it is aborted. */
export function within<T>(timeoutMs: number, promise: Promise<T>, signal?: AbortSignal): Promise<T | undefined> {
  let cleanUp: () => void;
  return new Promise<T | undefined>((resolve, reject) => {
    const timer = setTimeout(() => resolve(undefined), Math.max(0, timeoutMs));
    const abort = () => reject(signal?.reason);
    cleanUp = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', abort);
    };
    if (signal?.aborted) abort();
    signal?.addEventListener('abort', abort);
    promise.then(resolve, reject);
  }).finally(() => cleanUp());
}
