// node bench/run.mjs bench/compare [PART...] [--profiles default,strict,durable,cache] [--trials 5] [--keep]
//                                  [--baseline FOLDER] [--memory 1Gi] [--clients 50] [--bytes 100] [--requests 20000]
//   Compares each profile with plain Sentinel, as docs/comparison.md describes. It needs a build, and no cluster.
//   PART        restart, crash, empty, partition, volume, link, idle or throughput. The default is all of them.
//   --keep      Adds every trial to bench/records/comparison.jsonl, and updates the pages. With --trials 0, it only updates them.
//   --baseline  Compares with the same profiles of another built checkout instead.
//   --clients, --bytes and --requests set the load of the part `throughput`.
//   Exits with 1 if a trial of this checkout's profiles failed, or if durable lost a write.
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { canRunMachines } from '../../test/support/machines/machines.js';
import { measureIdle, measureThroughput } from './costs.js';
import { appliesTo, FAULTS } from './faults.js';
import { type ComparisonTrial, merged, type ReportTrial, readRecord, writeRecord } from './record.js';
import { type System, systemsOf } from './systems.js';
import { comparisonPages, fullTables, PROFILES } from './tables.js';
import { runTrials } from './trials.js';

const PARTS = [...Object.keys(FAULTS), 'idle', 'throughput'];
const OPTIONS = {
  profiles: { type: 'string', default: PROFILES.join() },
  trials: { type: 'string', default: '5' },
  keep: { type: 'boolean' },
  baseline: { type: 'string' },
  memory: { type: 'string' },
  clients: { type: 'string' },
  bytes: { type: 'string' },
  requests: { type: 'string' },
} as const;

export async function main(args: readonly string[]): Promise<number> {
  const { parts, profiles, count, keep, baseline, memory, load } = parseOptions(args);
  if (count === 0) {
    if (keep) addToRecord([]);
    return 0;
  }
  // Each system registers its own cleanup for the exit of this process.
  process.setMaxListeners(0);
  const systems = systemsOf(profiles, memory, baseline);
  const all: ComparisonTrial[] = [];
  for (const part of parts) {
    const trials = await runPart(part, systems, count, load);
    if (keep) addToRecord(trials);
    all.push(...trials);
  }
  if (all.length > 0) console.log(fullTables(all));
  return Number(
    all.some(({ system, error, lost }) => (PROFILES.includes(system) && error) || (system === 'durable' && lost)),
  );
}

function parseOptions(args: readonly string[]) {
  const { values, positionals } = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  const { profiles, trials, keep, ...variations } = values;
  const unknown = positionals.find((part) => !PARTS.includes(part));
  if (unknown) throw new Error(`There is no part '${unknown}'. Use one of: ${PARTS.join(', ')}.`);
  if (!/^\d+$/.test(trials)) throw new Error(`--trials must be a whole number, got '${trials}'.`);
  const [varied] = Object.keys(variations);
  if (keep && varied) throw new Error(`Remove --keep or --${varied}. The record holds only the documented comparison.`);
  const { baseline, memory = '1Gi', clients = '50', bytes = '100', requests = '20000' } = variations;
  const parts = positionals.length > 0 ? positionals : PARTS;
  const load = ['-c', clients, '-d', bytes, '-n', requests];
  return { parts, profiles: profiles.split(','), count: Number(trials), keep, baseline, memory, load };
}

async function runPart(part: string, systems: readonly System[], count: number, load: readonly string[]) {
  const trials: ComparisonTrial[] = [];
  const report: ReportTrial = ({ name, commit }, { version }, figures) => {
    const now = new Date().toISOString();
    const platform = `Redis ${version}, Node.js ${process.versions.node} and ${availableParallelism()} cores`;
    const loadAverage = Number(loadavg()[0]?.toFixed(1));
    trials.push({ part, system: name, ...figures, commit, platform, date: now.slice(0, 10), loadAverage });
    console.error(`${now.slice(11, 19)} ${part}, ${name}: ${JSON.stringify(figures)}`);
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

function addToRecord(trials: readonly ComparisonTrial[]): void {
  const record = merged(readRecord(), trials);
  writeRecord(record);
  for (const [page, text] of comparisonPages(record, (path) => readFileSync(path, 'utf8'))) writeFileSync(page, text);
}
