import { availableParallelism } from 'node:os';
import { runInThreads } from '../pool.js';
import { batchesOf, type SeedRange } from '../seeds.js';
import type { Load } from './conditions.js';
import { type FaultResult, type Measurement, measure } from './measure.js';
import { type ResultRow, rowOf } from './rerun.js';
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
