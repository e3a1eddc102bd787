// node bench/run.ts bench/compare [PART...] [--profiles async,durable,cache] [--trials 5] [--keep]
//                                  [--baseline FOLDER] [--memory 1Gi] [--clients 50] [--bytes 100] [--requests 20000]
//                                  [--workloads burst,bgsave]
//   Compares each profile with plain Sentinel, as docs/comparison.md describes. It needs a build, and no cluster.
//   PART        restart, crash, empty, partition, volume, link, idle, throughput or ordinary. The default is all of them.
//   --keep      Adds every trial to its file in bench/records, and updates the pages. With --trials 0, it only updates them.
//   --baseline  Compares with the same profiles of another built checkout instead.
//   --clients, --bytes and --requests set the load of the part `throughput`.
//   --workloads selects the workloads of the part `ordinary`, which has 3 trials by default.
//               The workload `full-filter` needs the path of redisbloom.so in the variable REDIS_BLOOM.
//   Exits with 1 if a trial of this checkout's profiles failed, if durable lost a write, or if durable, async or cache was
//   worse than plain Sentinel in a workload.
import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { canEnforceLimits } from '../../test/support/cgroups.js';
import { canRunMachines } from '../../test/support/machines/machines.js';
import { ignoreSubscriptionTimeouts } from './clients/connect.js';
import { measureIdle, measureThroughput } from './costs.js';
import { appliesTo, FAULTS } from './faults.js';
import { runWorkloads, type WorkloadSelection } from './ordinary/part.js';
import {
  differencesIn,
  reasonFor,
  verdictOf,
  type WorkloadTrial,
  workloadPages,
  workloadTables,
} from './ordinary/table.js';
import { WORKLOADS } from './ordinary/workloads.js';
import { addToRecord, type ComparisonTrial, conditionsNow, type ReportTrial, readRecord } from './record.js';
import { type System, systemsOf } from './systems.js';
import { comparisonPages, fullTables, PROFILES } from './tables.js';
import { runTrials } from './trials.js';

const PARTS = [...Object.keys(FAULTS), 'idle', 'throughput', 'ordinary'];
const OPTIONS = {
  profiles: { type: 'string', default: PROFILES.join() },
  trials: { type: 'string' },
  workloads: { type: 'string', default: Object.keys(WORKLOADS).join() },
  keep: { type: 'boolean' },
  baseline: { type: 'string' },
  memory: { type: 'string' },
  clients: { type: 'string' },
  bytes: { type: 'string' },
  requests: { type: 'string' },
} as const;

export async function main(args: readonly string[]): Promise<number> {
  const { parts, workloads, profiles, count, keep, baseline, memory, load } = parseOptions(args);
  if (count === 0) {
    if (keep) updatePages();
    return 0;
  }
  // Each system registers its own cleanup for the exit of this process.
  process.setMaxListeners(0);
  const systems = systemsOf(profiles, { memory }, baseline);
  const all: ComparisonTrial[] = [];
  for (const part of parts.filter((name) => name !== 'ordinary')) {
    const trials = await runPart(part, systems, count ?? 5, load);
    if (keep) addToRecord('comparison', trials);
    if (keep) updatePages();
    all.push(...trials);
  }
  if (all.length > 0) console.log(fullTables(all));
  const hasFailed = all.some(
    ({ system, error, lost }) => (PROFILES.includes(system) && error) || (system === 'durable' && lost),
  );
  const selection = { workloads, profiles, count: count ?? 3, baseline };
  const isWorse = parts.includes('ordinary') && (await runOrdinaryDays(selection, keep));
  return Number(hasFailed || isWorse);
}

function parseOptions(args: readonly string[]) {
  const { values, positionals } = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  const { profiles, trials, keep, workloads: selected, ...variations } = values;
  const unknown = positionals.find((part) => !PARTS.includes(part));
  if (unknown) throw new Error(`There is no part '${unknown}'. Use one of: ${PARTS.join(', ')}.`);
  const workloads = selected.split(',');
  const missing = workloads.find((name) => !Object.hasOwn(WORKLOADS, name));
  if (missing !== undefined)
    throw new Error(`There is no workload '${missing}'. Use one of: ${Object.keys(WORKLOADS).join(', ')}.`);
  if (trials !== undefined && !/^\d+$/.test(trials))
    throw new Error(`--trials must be a whole number, got '${trials}'.`);
  const [varied] = Object.keys(variations);
  if (keep && varied) throw new Error(`Remove --keep or --${varied}. The record holds only the documented comparison.`);
  const { baseline, memory = '1Gi', clients = '50', bytes = '100', requests = '20000' } = variations;
  const parts = positionals.length > 0 ? positionals : PARTS;
  const load = ['-c', clients, '-d', bytes, '-n', requests];
  const count = trials === undefined ? undefined : Number(trials);
  return { parts, workloads, profiles: profiles.split(','), count, keep, baseline, memory, load };
}

async function runPart(part: string, systems: readonly System[], count: number, load: readonly string[]) {
  const trials: ComparisonTrial[] = [];
  const report: ReportTrial = (system, { version }, figures) => {
    trials.push({ ...conditionsNow(part, system, version), ...figures });
    logProgress(part, system.name, figures);
  };
  const fault = FAULTS[part];
  if (fault?.needs && !canRunMachines()) {
    console.log(`Skipped '${part}'. It needs root, FUSE, and the programs of 'sh tools/prerequisites.sh machines'.`);
  } else if (fault) {
    const affected = systems.filter(({ name }) => appliesTo(fault, name));
    await Promise.all(affected.map((system) => runTrials(system, fault, count, report)));
  } else if (part === 'idle') await measureIdle(systems, count, report);
  else await measureThroughput(systems, count, report, load);
  return trials;
}

/** Runs the part `ordinary`. Returns whether a profile failed a trial, or was worse than plain Sentinel without a reason. */
async function runOrdinaryDays(selection: WorkloadSelection, keep = false): Promise<boolean> {
  if (!canEnforceLimits()) {
    console.log("Skipped 'ordinary'. It needs root and writable cgroups.");
    return false;
  }
  ignoreSubscriptionTimeouts();
  const trials: WorkloadTrial[] = [];
  await runWorkloads(selection, (trial) => {
    const { part, system, commit, platform, date, ...figures } = trial;
    trials.push(trial);
    logProgress(part, system, figures);
    // An interrupted run keeps its finished trials.
    if (keep) addToRecord('ordinary-days', [trial]);
  });
  if (keep) updatePages();
  console.log(`${workloadTables(trials)}\n\n${verdictOf(trials)}`);
  return (
    trials.some(({ system, error }) => PROFILES.includes(system) && error) ||
    differencesIn(trials).some((difference) => !reasonFor(difference))
  );
}

function logProgress(part: string, system: string, figures: object): void {
  console.error(`${new Date().toISOString().slice(11, 19)} ${part}, ${system}: ${JSON.stringify(figures)}`);
}

function updatePages(): void {
  const read = (path: string) => readFileSync(path, 'utf8');
  for (const [page, text] of comparisonPages(readRecord('comparison'), read)) writeFileSync(page, text);
  for (const [page, text] of workloadPages(readRecord('ordinary-days'), read)) writeFileSync(page, text);
}
