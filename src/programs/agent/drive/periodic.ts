/**
 * Batches periodic work. Each wake-up of an idle agent costs about 0.5 ms of CPU time. Tasks that are due soon
 * therefore run together with those that are due now, so all tasks that run once per second end up sharing one wake-up.
 */

/**
 * How much earlier than scheduled a periodic task may run, to share a wake-up with other tasks. The value equals the
 * interval at which an agent polls its local master.
 */
const MAX_EARLY_MS = 250;
/**
 * The largest fraction of its period by which a task may run early. This limit keeps tasks with a short period from
 * running much more often than requested.
 */
const MAX_EARLY_FRACTION = 1 / 4;

/**
 * The longest time that the agent sleeps while it waits for a reply from the local server. Regular wake-ups let the
 * agent tell a stall of its own process from a slow server.
 *
 * The value equals the interval at which the agent polls its local master, so it causes no extra wake-ups.
 */
export const MAX_SLEEP_WHILE_PENDING_MS = MAX_EARLY_MS;

/** The fallback interval for checking the pod's in-memory volume. The kernel normally reports changes at once. */
export const FILE_CHECK_INTERVAL_MS = 1000;

/** Whether a periodic task is due, or close enough to its `due` time to run early. */
export function isDue(due: number, period: number, now: number): boolean {
  return due - now <= Math.min(MAX_EARLY_MS, period * MAX_EARLY_FRACTION);
}

export class Periodic {
  private doneAt = Number.NEGATIVE_INFINITY;

  /** @param period the interval in milliseconds */
  constructor(private readonly period: number) {}

  get due(): number {
    return this.doneAt + this.period;
  }

  /** Returns whether the task should run now, and if so starts the next period. */
  startIfDue(now: number): boolean {
    if (!isDue(this.due, this.period, now)) return false;
    this.doneAt = now;
    return true;
  }

  makeDue(): void {
    this.doneAt = Number.NEGATIVE_INFINITY;
  }
}
