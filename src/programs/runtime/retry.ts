import { setTimeout as sleep } from 'node:timers/promises';

/** Exponential backoff, for loops that decide for themselves what counts as a failure. */
export class Backoff {
  private delayMs: number;

  constructor(
    private readonly firstMs: number,
    private readonly maxMs: number,
  ) {
    this.delayMs = firstMs;
  }

  /** Sleeps for the current delay, and doubles the next one up to the maximum. */
  async wait(signal?: AbortSignal): Promise<void> {
    const { delayMs } = this;
    this.delayMs = Math.min(2 * delayMs, this.maxMs);
    await sleep(delayMs, undefined, { signal });
  }

  reset(): void {
    this.delayMs = this.firstMs;
  }
}

export interface RetryOptions {
  /** The delay after the first failure. */
  readonly delayMs: number;
  /**
   * The longest delay. The delay doubles after each failure until it reaches this value.
   * @default - the delay is constant
   */
  readonly maxDelayMs?: number;
  /**
   * How long to keep retrying, counted from the first attempt. An attempt that is still running then is not
   * interrupted.
   * @default - no timeout
   */
  readonly timeoutMs?: number;
  /** Interrupts the delay, so that `retry` rejects. */
  readonly signal?: AbortSignal;
  /** Called before each delay, with the number of failures so far. It can throw to stop retrying. */
  onError?(error: Error, failures: number): void;
}

/**
 * Runs an operation until it succeeds.
 * @throws the operation's last error once the timeout has passed
 */
export async function retry<T>(operation: () => Promise<T>, options: RetryOptions): Promise<T> {
  const { delayMs, maxDelayMs = delayMs, timeoutMs = Number.POSITIVE_INFINITY, signal, onError } = options;
  const deadline = performance.now() + timeoutMs;
  const backoff = new Backoff(delayMs, maxDelayMs);
  for (let failures = 1; ; failures++) {
    try {
      return await operation();
    } catch (error) {
      if (performance.now() > deadline) throw error;
      onError?.(error as Error, failures);
    }
    await backoff.wait(signal);
  }
}
