import { expect, it } from 'vitest';
import { canEnforceLimits } from '../../../test/support/cgroups.js';
import { runWorkloads } from './part.js';
import type { WorkloadTrial } from './table.js';

/** Workloads that a protection has turned into an outage before, and that leave a busy machine enough CPU time. */
const WORKLOADS = ['rejected-command', 'replica-script', 'large-values', 'blocking-queue'];

// Pauses depend on the machine's load, so this test checks only the counts.
it.skipIf(!canEnforceLimits())(
  'ordinary workloads cause no error, no restart and no change of master in durable and cache',
  { tags: 'slow', timeout: 180_000 },
  async () => {
    const trials: WorkloadTrial[] = [];
    await runWorkloads({ workloads: WORKLOADS, profiles: ['durable', 'cache'], count: 1 }, (one) => trials.push(one));
    const ours = trials.filter(({ system }) => !system.startsWith('plain'));
    expect(ours).toHaveLength(2 * WORKLOADS.length);
    expect(ours.filter((one) => one.error || one.errors.length + one.restarts + one.masterChanges > 0)).toEqual([]);
  },
);
