// node bench/run.ts test/e2e/power-loss [--engine redis] [--seed 1] [--runs 6] [--faults 50] [--checkout .] [--keep]
//   Rehearses a durable topology on disks that lose power, under random overlapping faults. Prints one line of JSON for each
//   run, and exits with 1 if a run loses a write, is not linearizable, fails an audit of the copies, or does not recover. See bench/records/durability.md.
//   --seed      The seed of the first run. It determines the faults, but not the timing of the processes.
//   --faults    The minimum number of faults in each run.
//   --rounds    Instead, this many bursts of crashes, rewrites, switchovers and power cuts, with an audit after each.
//   --cuts      Instead of random faults, cuts the power of all pods this many times in each run. Prints a line for each cut.
//   --during    With --cuts, the comma-separated activities that the cuts interrupt in turn; writes, rewrite, sync, restore,
//               stop (a replica saves its snapshot) or resume (it loads the snapshot and rewrites its AOF).
//   --profile   With --cuts, another profile. Only `durable` fails if it loses a write.
//   --checkout  The folder of the built checkout to test.
//   --keep      Keeps the logs and the history of every run, instead of only those of failed runs.
//   It needs root, Go, and the programs that `sh tools/prerequisites.sh machines` installs.

import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { Random } from '../../../simulator/model/random.js';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { synthesizeWith } from '../../support/checkout.js';
import { testedCommit } from '../../support/commit.js';
import { canRunMachines, Machines } from '../../support/machines/machines.js';
import { buildChecker } from '../durability/history.js';
import { ACTIVITIES, OutageRun, parseActivities } from './outages.js';
import { FaultRun } from './run.js';

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      engine: { type: 'string', default: 'redis' },
      seed: { type: 'string', default: '1' },
      runs: { type: 'string', default: '6' },
      faults: { type: 'string', default: '50' },
      rounds: { type: 'string' },
      cuts: { type: 'string' },
      during: { type: 'string', default: Object.keys(ACTIVITIES).join(',') },
      profile: { type: 'string', default: 'durable' },
      checkout: { type: 'string', default: '.' },
      keep: { type: 'boolean', default: false },
    },
  });
  const positive = (name: 'seed' | 'runs' | 'faults' | 'rounds' | 'cuts') => {
    if (/^[1-9]\d*$/.test(values[name] ?? '')) return Number(values[name]);
    throw new Error(`--${name} must be a positive whole number, got '${values[name]}'.`);
  };
  const [firstSeed, runs, faults] = [positive('seed'), positive('runs'), positive('faults')];
  const cuts = values.cuts === undefined ? undefined : positive('cuts');
  const rounds = values.rounds === undefined ? undefined : positive('rounds');
  const activities = parseActivities(values.during);
  const { profile } = values;
  // Only a topology with backups can be restored in place.
  const backup = activities.includes('restore') ? { schedule: '0 3 * * *', to: 's3:bucket' } : undefined;
  if (!canRunMachines()) throw new Error('nftables, FUSE or loop devices are not available. Run this test as root.');
  const objects = synthesizeWith(values.checkout, { profile, engine: values.engine, backup });
  const commit = testedCommit(values.checkout);
  if (!cuts) await buildChecker();

  let failures = 0;
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    const rehearsal = await Rehearsal.create(objects);
    const machines = new Machines(rehearsal);
    let keep = values.keep;
    try {
      await machines.start();
      await rehearsal.healthy();
      const random = new Random(seed);
      const { engine, version, folder } = rehearsal;
      const print = (fields: object) => {
        const load = Math.round(loadavg()[0] ?? 0);
        console.log(JSON.stringify({ profile, engine, version, commit, seed, load, ...fields }));
      };
      const result = cuts
        ? await new OutageRun(machines, random).run(cuts, activities, print)
        : await new FaultRun(machines).run(random, faults, rounds);
      const isConsistent = !result.error && ('cuts' in result || result.linearizable === 'yes');
      const passed = isConsistent && (result.lost === 0 || profile !== 'durable');
      if (!passed) failures++;
      keep ||= !passed;
      print({ passed, ...result, logs: keep ? folder : undefined });
    } finally {
      await rehearsal.close({ keep });
      await machines.close();
    }
  }
  return Number(failures > 0);
}
