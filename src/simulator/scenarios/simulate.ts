import { serveTasks } from '../pool.js';
import type { Row } from './again.js';
import { type Job, type Progress, runBatch, runJob } from './job.js';

export { shapeOf } from './shape.js';
export { addressOfRun } from './show.js';
export { rowsAsData, tableText } from './table.js';
export { timelineText } from './timeline.js';

/** Runs a job, with this bundle as the program of its threads. */
export function simulate(job: Job, onProgress?: (progress: Progress) => void): Promise<Row[]> {
  return runJob(job, __filename, onProgress);
}

serveTasks(runBatch);
