import type { EngineContainer } from './container.js';

const CHECK_INTERVAL_MS = 50;
/** A server with at most this memory limit exits within 0.1 s, so checks would only cost CPU time. */
const MAX_UNWATCHED_BYTES = 2 ** 30;

/**
 * Detects the exit of a large master early. The kernel frees a process's memory before it closes the sockets and notifies
 * the parent, which takes up to 0.1 s for each GB. No event marks the start of that work, so the launcher must poll for it.
 */
export class ExitWatch {
  private timer?: NodeJS.Timeout;

  /** @param memoryLimit the memory limit of the server's container, in bytes */
  constructor(
    private readonly redis: EngineContainer,
    private readonly memoryLimit: number,
    private readonly isMaster: () => boolean,
  ) {}

  /** Starts or stops the checks. They have their own timer, because a pass of the agent's loop costs far more. */
  tick(): number {
    if (this.memoryLimit > MAX_UNWATCHED_BYTES && this.isMaster()) {
      this.timer ??= setInterval(() => this.check(), CHECK_INTERVAL_MS).unref();
    } else {
      clearInterval(this.timer);
      this.timer = undefined;
    }
    return Infinity;
  }

  private check(): void {
    const token = this.redis.runningToken;
    try {
      if (token !== undefined) this.redis.order('check', token);
    } catch {
      // The launcher still reports the exit once it is complete.
    }
  }
}
