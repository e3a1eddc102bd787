import { vi } from 'vitest';
import * as job from '../../../src/programs/verify/job.js';

// Importing the entry file would start the Job, which exits the process.
const start = vi.spyOn(job, 'runJob').mockReturnValue();
export const { BASIC_CHECKS } = await import('../../../src/programs/verify/main.js');
start.mockRestore();
