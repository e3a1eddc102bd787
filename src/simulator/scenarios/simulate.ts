import { serveTasks } from '../pool.js';
import { type JobProgress, type ResultRow, runBatch, runJob, type SimulationJob } from './job.js';

export { shapeOf } from './shape.js';
export { urlStateOfRun } from './show.js';
export { rowsAsData, tableText } from './table.js';
export { timelineText } from './timeline.js';

/** Runs a set of simulations. The worker threads run this file too. */
export function simulate(job: SimulationJob, onProgress?: (progress: JobProgress) => void): Promise<ResultRow[]> {
  return runJob(job, __filename, onProgress);
}

serveTasks(runBatch);
