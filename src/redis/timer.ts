/** How late a timer must fire for this process to count as stalled. */
const STALL_THRESHOLD_MS = 50;

/**
 * A timeout that is extended if this process stalls, to leave time to read the replies that arrived during the stall.
 *
 * For example, a timer that fires 300 ms late waits another 300 ms. The extension is at most the original timeout.
 */
export class Timer {
  private readonly dueAt: number;
  private timeout: NodeJS.Timeout;
  private stopped = false;

  constructor(
    private readonly ms: number,
    private readonly onTimeout: () => void,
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
    // Node.js reads sockets between timers and immediates, so replies that have arrived are handled first.
    const onTimeout = () => setImmediate(() => this.stopped || this.onTimeout());
    if (lateMs < STALL_THRESHOLD_MS) {
      onTimeout();
      return;
    }
    this.timeout = setTimeout(onTimeout, Math.min(lateMs, this.ms));
  }
}

/**
 * Resolves with the promise's value, or with undefined after the timeout. If `signal` is aborted, rejects with the
 * signal's reason.
 */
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
