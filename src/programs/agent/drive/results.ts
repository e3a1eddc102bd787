import type { Result } from '../decide/known.js';

/** By then every decision has looked at it, ms. */
const KEPT_MS = 30_000;
const MAX_KEPT = 200;

/** How numbered orders ended, for some seconds. */
export class Results {
  readonly map = new Map<number, Result>();
  private readonly at = new Map<number, number>();

  constructor(
    private readonly now: () => number,
    private readonly changed: () => void,
  ) {}

  set(number: number | undefined, result: Result): void {
    if (number === undefined) return;
    const now = this.now();
    this.map.set(number, result);
    this.at.set(number, now);
    for (const [old, at] of this.at) {
      if (this.at.size <= MAX_KEPT && now - at < KEPT_MS) break;
      this.at.delete(old);
      this.map.delete(old);
    }
    this.changed();
  }

  /** The result of an order to several: `done` when all have carried it out, and known when all have ended. */
  ofSeveral(number: number | undefined, count: number): (result: Result) => void {
    let open = count;
    let all: Result = 'done';
    return (result) => {
      if (result !== 'done' && all !== 'failed') all = result;
      if (--open === 0) this.set(number, all);
    };
  }
}
