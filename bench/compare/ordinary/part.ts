import { groupBy } from '../../../src/cli/shared/collections.js';
import { conditionsNow } from '../record.js';
import { plainRivalOf, type System, systemsOf } from '../systems.js';
import { JUDGED_PROFILES, type WorkloadTrial } from './table.js';
import { runWorkload, WorkloadRunner } from './trials.js';
import { WORKLOADS } from './workloads.js';

export interface WorkloadSelection {
  /** The names of the workloads. */
  readonly workloads: readonly string[];
  readonly profiles: readonly string[];
  /** The number of trials of each workload on each system. */
  readonly count: number;
  /** A built checkout that replaces plain Sentinel as the rival. */
  readonly baseline?: string;
}

/** Runs the selected workloads, and reports each trial as soon as it has finished. */
export async function runWorkloads(selection: WorkloadSelection, report: (trial: WorkloadTrial) => void) {
  const { workloads, profiles, count, baseline } = selection;
  const selected = Object.entries(WORKLOADS).filter(([name, { missing }]) => {
    if (workloads.includes(name) && missing) console.log(`Skipped '${name}'. It needs ${missing}.`);
    return workloads.includes(name) && !missing;
  });
  // Only the judged profiles need plain Sentinel beside them.
  const rivals = profiles.filter((profile) => JUDGED_PROFILES.includes(profile)).map(plainRivalOf);
  const isNeeded = ({ name }: System) => !name.startsWith('plain') || rivals.includes(name);
  for (const group of groupBy(selected, ([, { keys, limitsLinks }]) => JSON.stringify({ keys, limitsLinks }))) {
    const [[, { keys = {}, limitsLinks }]] = group;
    const runners = systemsOf(profiles, keys, baseline)
      .filter(isNeeded)
      .map((system) => new WorkloadRunner(system, limitsLinks));
    try {
      for (const [name, workload] of group) {
        for (let done = 0; done < count; done++) {
          await runWorkload(workload, runners, ({ system, version }, figures) =>
            report({ ...conditionsNow(name, system, version), ...figures }),
          );
        }
      }
    } finally {
      await Promise.all(runners.map((runner) => runner.close()));
    }
  }
}
