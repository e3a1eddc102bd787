// The worker thread of `runJob()`.

import { serveTasks } from '../pool.js';
import { runBatch } from './job.js';

serveTasks(runBatch);
