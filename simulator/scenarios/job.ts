import { availableParallelism } from 'node:os';
import { runInThreads } from '../pool.js';
import { batchesOf, type SeedRange } from '../seeds.js';
import { explainRun, type TimedNote } from './explain.js';
import { type FaultResult, type Load, type Measurement, measure } from './scenario-run.js';
import type { Shape } from './shape.js';

/** Up to this many simulations run in the main thread, because starting worker threads would take longer. */
const MAX_RUNS_WITHOUT_THREADS = 40;

/** A set of simulations: each fault on each topology, with each seed. */
export interface SimulationJob {
  readonly shapes: readonly Shape[];
  /** The names of the faults, from `CATALOGUE`. */
  readonly faults: readonly string[];
  readonly seeds: SeedRange;
  readonly load: Load;
}

export interface JobProgress {
  readonly done: number;
  readonly of: number;
}

interface Batch {
  readonly row: number;
  readonly measurement: Measurement;
  readonly seeds: readonly number[];
}

/**
 * Runs a job on all CPUs. The rows are ordered by fault, then by topology.
 * @param program the script of each thread, which must call `serveTasks(runBatch)`
 */
export async function runJob(
  job: SimulationJob,
  program: string,
  onProgress?: (progress: JobProgress) => void,
): Promise<ResultRow[]> {
  const { faults, shapes, load } = job;
  const measurements = faults.flatMap((fault) => shapes.map((shape) => ({ shape, fault, load })));
  const batches = measurements.flatMap((measurement, row) =>
    batchesOf(job.seeds).map((seeds) => ({ row, measurement, seeds })),
  );
  const total = batches.reduce((sum, { seeds }) => sum + seeds.length, 0);
  const resultsByRow = measurements.map((): FaultResult[] => []);
  let done = 0;
  const collect = ({ row, results }: ReturnType<typeof runBatch>) => {
    resultsByRow[row]?.push(...results);
    done += results.length;
    onProgress?.({ done, of: total });
  };
  if (total <= MAX_RUNS_WITHOUT_THREADS) for (const batch of batches) collect(runBatch(batch));
  else await runInThreads(program, availableParallelism(), batches, collect);
  return measurements.map((measurement, row) => rowOf(measurement, resultsByRow[row] ?? []));
}

export function runBatch({ row, measurement, seeds }: Batch): { row: number; results: FaultResult[] } {
  return { row, results: seeds.map((seed) => measure(measurement, seed)) };
}

/** The result of one fault on one topology. */
export interface ResultRow {
  readonly fault: string;
  readonly shape: Shape;
  readonly summary: Summary;
  readonly why: string;
}

/** Repeats the run of one seed to collect its log. The same seed always gives the same events. */
export function rerun(measurement: Measurement, seed: number): { result: FaultResult; notes: TimedNote[] } {
  const notes: TimedNote[] = [];
  const result = measure(measurement, seed, (at, note) => notes.push({ at, note }));
  return { result, notes };
}

/**
 * Summarizes the results of all seeds. The explanation (`why`) comes from rerunning the seed with the median outage.
 */
export function rowOf(measurement: Measurement, results: readonly FaultResult[]): ResultRow {
  const { shape, fault } = measurement;
  const summary = summarize(results);
  const { result, notes } = rerun(measurement, summary.typicalSeed);
  return { fault, shape, summary, why: explainRun(shape, result, notes) };
}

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

function summarize(results: readonly FaultResult[]): Summary {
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
