import { availableParallelism } from 'node:os';
import { runInThreads } from '../pool.js';
import { batchesOf, type SeedRange } from '../seeds.js';
import { type FaultResult, type Load, type Measurement, measure } from './scenario-run.js';
import type { Shape } from './shape.js';

/** A set of simulations: each fault on each topology, with each seed. */
export interface SimulationJob {
  readonly shapes: readonly Shape[];
  /** The names of the faults, from `CATALOGUE`. */
  readonly faults: readonly string[];
  readonly seeds: SeedRange;
  readonly load: Load;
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
export async function runJob(job: SimulationJob, program: string): Promise<ResultRow[]> {
  const { faults, shapes, load } = job;
  const measurements = faults.flatMap((fault) => shapes.map((shape) => ({ shape, fault, load })));
  const batches = measurements.flatMap((measurement, row) =>
    batchesOf(job.seeds).map((seeds) => ({ row, measurement, seeds })),
  );
  const resultsByRow = measurements.map((): FaultResult[] => []);
  const collect = ({ row, results }: ReturnType<typeof runBatch>) => {
    resultsByRow[row]?.push(...results);
  };
  await runInThreads(program, availableParallelism(), batches, collect);
  return measurements.map((measurement, row) => rowOf(measurement, resultsByRow[row] ?? []));
}

export function runBatch({ row, measurement, seeds }: Batch): { row: number; results: FaultResult[] } {
  return { row, results: seeds.map((seed) => measure(measurement, seed)) };
}

/** The medians over all seeds of one fault on one topology. */
export interface ResultRow extends Pick<FaultResult, 'gap' | 'lost' | 'healthy'> {
  readonly fault: string;
  readonly shape: Shape;
}

export function rowOf({ shape, fault }: Measurement, results: readonly FaultResult[]): ResultRow {
  const median = (field: 'gap' | 'lost' | 'healthy') => {
    const ordered = results.map((result) => result[field]).sort((one, other) => one - other);
    return quantile(ordered, 0.5);
  };
  return { fault, shape, gap: median('gap'), lost: median('lost'), healthy: median('healthy') };
}

/** Returns the nearest-rank quantile of a sorted list. `share` is from 0 to 1. */
export function quantile<T>(ordered: readonly T[], share: number): T {
  return ordered[Math.min(ordered.length - 1, Math.max(0, Math.ceil(share * ordered.length) - 1))] as T;
}
