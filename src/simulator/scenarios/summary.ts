import type { FaultResult } from './measure.js';

/**
 * Statistics over all seeds of one fault on one topology. Durations are in milliseconds, and are Infinity if there was
 * no recovery.
 */
export interface Summary {
  readonly seeds: number;
  readonly gap: { readonly median: number; readonly p99: number; readonly max: number; readonly worstSeed: number };
  readonly lost: { readonly median: number; readonly max: number; readonly worstSeed: number };
  /** The number of writes that were lost although replicas had confirmed them, summed over all seeds. */
  readonly lostConfirmed: number;
  readonly refused: { readonly median: number; readonly max: number };
  readonly healthy: { readonly median: number; readonly p99: number };
  /** The number of seeds in which the topology did not recover. */
  readonly notHealthy: number;
  /** The seed whose run had the median write outage (`gap`). */
  readonly typicalSeed: number;
}

export function summarize(results: readonly FaultResult[]): Summary {
  const byGap = [...results].sort((one, other) => one.gap - other.gap || one.seed - other.seed);
  const byLoss = [...results].sort((one, other) => one.lost - other.lost || other.seed - one.seed);
  const refused = sorted(results, ({ refused }) => refused);
  const healthy = sorted(results, ({ healthy }) => healthy);
  const worst = byGap.at(-1) as FaultResult;
  const lossiest = byLoss.at(-1) as FaultResult;
  const typical = quantile(byGap, 0.5);
  return {
    seeds: results.length,
    gap: { median: typical.gap, p99: quantile(byGap, 0.99).gap, max: worst.gap, worstSeed: worst.seed },
    lost: { median: quantile(byLoss, 0.5).lost, max: lossiest.lost, worstSeed: lossiest.seed },
    lostConfirmed: results.reduce((sum, { lostConfirmed }) => sum + lostConfirmed, 0),
    refused: { median: quantile(refused, 0.5), max: refused.at(-1) as number },
    healthy: { median: quantile(healthy, 0.5), p99: quantile(healthy, 0.99) },
    notHealthy: results.filter(({ healthy }) => healthy === Number.POSITIVE_INFINITY).length,
    typicalSeed: typical.seed,
  };
}

function sorted(results: readonly FaultResult[], value: (result: FaultResult) => number): number[] {
  return results.map(value).sort((one, other) => one - other);
}

/** Returns the nearest-rank quantile of a sorted list. `share` is from 0 to 1. */
export function quantile<T>(ordered: readonly T[], share: number): T {
  return ordered[Math.min(ordered.length - 1, Math.max(0, Math.ceil(share * ordered.length) - 1))] as T;
}
