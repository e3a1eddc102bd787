import { availableParallelism } from 'node:os';
import { drawSetting, type SettingOptions } from '../model/setting.js';
import { runInThreads, serveTasks } from '../pool.js';
import { batchesOf } from '../seeds.js';
import { type Arguments, parseArguments, USAGE } from './arguments.js';
import { drawFaults, type Fault } from './faults.js';
import { runSeed, type SeedOutcome, shrink } from './run.js';
import { explanation, line } from './timeline.js';
import { addOutcome, newTotals, type SeedFailure, summary } from './totals.js';

/** The number of failing seeds for which a minimal list of faults and a timeline are printed. */
const EXPLAINED = 3;

interface Batch {
  readonly seeds: readonly number[];
  readonly choice: SettingOptions;
}

/**
 * Runs `npm run simulate`, which tests the agents' real decision logic against simulated servers, Sentinels and pods.
 * Each seed generates one schedule of faults. Returns the exit status: 0 for success, 1 for a violation, 2 for a usage
 * error.
 */
async function main(args: readonly string[]): Promise<number> {
  let parsed: Arguments;
  try {
    parsed = parseArguments(args);
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n${USAGE}\n`);
    return 2;
  }
  const { seeds, explain, workers = availableParallelism(), ...options } = parsed;
  if (explain !== undefined) return explainSeed(explain, options);
  const began = performance.now();
  const totals = newTotals();
  const batches = batchesOf(seeds).map((batch): Batch => ({ seeds: batch, choice: options }));
  await runInThreads(process.argv[1] as string, workers, batches, (outcomes: SeedOutcome[]) => {
    for (const outcome of outcomes) addOutcome(totals, outcome);
  });
  totals.failures.sort((one, other) => one.seed - other.seed);
  const failing = new Map<number, SeedFailure>();
  for (const failure of totals.failures) if (!failing.has(failure.seed)) failing.set(failure.seed, failure);
  for (const failure of [...failing.values()].slice(0, EXPLAINED)) {
    const { faults } = shrink(failure.seed, failure.invariant, options);
    print([...explained(failure.seed, faults, options).lines, '']);
  }
  for (const { seed, invariant, what } of totals.failures) print([`seed ${seed}: ${invariant}: ${what}`]);
  print([summary(totals, performance.now() - began)]);
  return failing.size > 0 ? 1 : 0;
}

function runBatch({ seeds, choice: options }: Batch): SeedOutcome[] {
  return seeds.map((seed) => {
    try {
      return runSeed(seed, options);
    } catch (cause) {
      throw new Error(`seed ${seed}: ${(cause as Error).message}`, { cause });
    }
  });
}

/**
 * Prints one seed's timeline. If the run violates an invariant, also prints a shorter timeline that reproduces the
 * violation with as few faults as possible.
 */
function explainSeed(seed: number, options: SettingOptions): number {
  const { lines, outcome } = explained(seed, drawFaults(drawSetting(seed, options)), options);
  print(lines);
  const [first] = outcome.violations;
  if (!first) return 0;
  const { faults } = shrink(seed, first.invariant, options);
  print(['', 'The same violation with fewer faults:', ...explained(seed, faults, options).lines]);
  return 1;
}

function explained(
  seed: number,
  faults: readonly Fault[],
  options: SettingOptions,
): { lines: string[]; outcome: SeedOutcome } {
  const notes: string[] = [];
  const outcome = runSeed(seed, { ...options, faults, listener: (at, note) => notes.push(line(at, note)) });
  return { lines: explanation(outcome, faults, notes), outcome };
}

function print(lines: readonly string[]): void {
  process.stdout.write(`${lines.join('\n')}\n`);
}

if (!serveTasks(runBatch)) {
  main(process.argv.slice(2)).then((status) => {
    process.exitCode = status;
  });
}
