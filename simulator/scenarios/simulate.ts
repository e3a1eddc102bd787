import { serveTasks } from '../pool.js';
import { type JobProgress, type ResultRow, runBatch, runJob, type SimulationJob } from './job.js';

export { rowsAsData, tableText, timelineText, urlStateOfRun } from './report.js';
export { shapeOf } from './shape.js';

/** Runs a set of simulations. The worker threads run this file too. */
export function simulate(job: SimulationJob, onProgress?: (progress: JobProgress) => void): Promise<ResultRow[]> {
  return runJob(job, __filename, onProgress);
}

serveTasks(runBatch);
