import { ratesOf, type Workload, type WorkloadCounters, type WorkloadStatus } from '../../../contract/workload.js';

/** The interval between readings while no client requests the status or the metrics. */
export const READING_INTERVAL_MS = 60_000;
/** Rates are computed over at most this time, and an older reading is not reported. */
const MAX_READING_AGE_MS = READING_INTERVAL_MS + 10_000;
/** The minimum interval between two readings that are kept as the baseline for rates. */
const BASELINE_INTERVAL_MS = 5000;

/** The recent readings of one server's workload. */
export class WorkloadHistory {
  private baselines: { readonly at: number; readonly counters: WorkloadCounters }[] = [];
  private latest?: { readonly at: number; readonly workload: Workload };
  private readonly increasedAt = new Map<keyof WorkloadCounters, number>();

  /** Adds a reading. The first reading does not count as an increase, because the time of that increase is unknown. */
  add(workload: Workload, at: number): void {
    const { counters } = workload;
    const before = this.latest?.workload.counters;
    const hasRestarted = before !== undefined && counters.commands < before.commands;
    for (const name of Object.keys(counters) as (keyof WorkloadCounters)[]) {
      if (before && counters[name] > (hasRestarted ? 0 : before[name])) this.increasedAt.set(name, at);
    }
    this.latest = { at, workload };
    this.baselines = hasRestarted ? [] : this.baselines.filter((one) => at - one.at < MAX_READING_AGE_MS);
    if (at - (this.baselines.at(-1)?.at ?? -Infinity) >= BASELINE_INTERVAL_MS) this.baselines.push({ at, counters });
  }

  /** Returns the latest reading, or undefined if there is no recent one. */
  status(now: number): WorkloadStatus | undefined {
    if (!this.latest || now - this.latest.at > MAX_READING_AGE_MS) return undefined;
    const { at, workload } = this.latest;
    const baseline = this.baselines.findLast((one) => at - one.at >= BASELINE_INTERVAL_MS) ?? this.baselines[0];
    const hasRates = baseline !== undefined && baseline.at < at;
    return {
      ...workload,
      rates: hasRates ? ratesOf(baseline.counters, workload.counters, (at - baseline.at) / 1000) : undefined,
      secondsSince: Object.fromEntries([...this.increasedAt].map(([name, then]) => [name, (now - then) / 1000])),
    };
  }
}
