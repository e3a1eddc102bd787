import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import type { InvariantViolation } from '../model/environment.js';
import { drawSetting, PROFILE_NAMES, SEVERITIES, type SettingOptions } from '../model/setting.js';
import { runInThreads, serveTasks } from '../pool.js';
import { batchesOf, parseSeeds, type SeedRange } from '../seeds.js';
import { drawFaults, type Fault, type FaultKind, KINDS } from './faults.js';
import { explanation, line, runSeed, type SeedOutcome, shrink } from './run.js';

export interface Arguments extends SettingOptions {
  readonly seeds: SeedRange;
  readonly explain?: number;
  readonly workers?: number;
}

const USAGE =
  'usage: npm run simulate -- [--seeds N|A..B] [--profile durable|async|cache] [--severity few|many|beyond] [--scale-timers] [--dense] [--sick] [--receive] [--hostile] [--switchovers] [--explain SEED] [--workers N]';

/**
 * Parses the command line of `npm run simulate`.
 * @throws If an option is unknown or its value is invalid.
 */
function parseArguments(args: readonly string[]): Arguments {
  const { values } = parseArgs({
    args: [...args],
    options: {
      seeds: { type: 'string', default: '1..1000' },
      profile: { type: 'string' },
      severity: { type: 'string' },
      'scale-timers': { type: 'boolean' },
      dense: { type: 'boolean' },
      sick: { type: 'boolean' },
      receive: { type: 'boolean' },
      hostile: { type: 'boolean' },
      switchovers: { type: 'boolean' },
      explain: { type: 'string' },
      workers: { type: 'string' },
    },
  });
  const seeds = parseSeeds(values.seeds);
  if (!seeds) throw new Error(`--seeds must be a number, or A..B, got '${values.seeds}'`);
  return {
    seeds,
    profile: oneOf('--profile', PROFILE_NAMES, values.profile),
    severity: oneOf('--severity', SEVERITIES, values.severity),
    scalesTimers: values['scale-timers'],
    isDense: values.dense,
    isSick: values.sick,
    receives: values.receive,
    hostile: values.hostile,
    switchovers: values.switchovers,
    explain: wholeNumber('--explain', values.explain),
    workers: wholeNumber('--workers', values.workers),
  };
}

function oneOf<T extends string>(name: string, allowed: readonly T[], value: string | undefined): T | undefined {
  if (value === undefined) return undefined;
  const found = allowed.find((choice) => choice === value);
  if (found === undefined) throw new Error(`${name} must be one of ${allowed.join(', ')}, got '${value}'`);
  return found;
}

function wholeNumber(name: string, value: string | undefined): number | undefined {
  if (value === undefined) return undefined;
  if (!/^\d+$/.test(value) || Number(value) < 1)
    throw new Error(`${name} must be a whole number of at least 1, got '${value}'`);
  return Number(value);
}

export type SeedFailure = InvariantViolation & { readonly seed: number };

/** The combined results of many runs. */
class Totals {
  private schedules = 0;
  private virtualMs = 0;
  private readonly faults: Partial<Record<FaultKind, number>> = {};
  private failovers = 0;
  private acknowledged = 0;
  private confirmed = 0;
  private lost = 0;
  private reads = 0;
  /** The number of runs that were required to recover, and the number that did. */
  private mustRecover = 0;
  private recovered = 0;
  /** The longest time from the end of the faults until writes resumed, among the runs within the guarantees. */
  private masterAfterMs = 0;
  private healthyAfterMs = 0;
  readonly failures: SeedFailure[] = [];

  add(outcome: SeedOutcome): void {
    this.schedules++;
    this.virtualMs += outcome.virtualMs;
    this.failovers += outcome.failovers;
    this.acknowledged += outcome.acknowledged;
    this.confirmed += outcome.confirmed;
    this.lost += outcome.lost;
    for (const [kind, count] of outcome.faults) this.faults[kind] = (this.faults[kind] ?? 0) + count;
    this.reads += outcome.reads;
    if (outcome.healthyAfterMs !== undefined) this.recovered++;
    if (outcome.mustRecover) {
      this.mustRecover++;
      this.masterAfterMs = Math.max(this.masterAfterMs, outcome.masterAfterMs ?? 0);
      this.healthyAfterMs = Math.max(this.healthyAfterMs, outcome.healthyAfterMs ?? 0);
    }
    const { seed } = outcome.setting;
    for (const violation of outcome.violations) this.failures.push({ ...violation, seed });
  }

  summary(tookMs: number): string {
    const faults = KINDS.filter((kind) => this.faults[kind]).map((kind) => `${kind} ${this.faults[kind]}`);
    const virtualSeconds = this.virtualMs / 1000;
    return [
      `${this.schedules} schedules, ${(virtualSeconds / 3600).toFixed(1)} virtual hours in ${(tookMs / 1000).toFixed(1)} s`,
      `${Math.round(virtualSeconds / (tookMs / 1000))} virtual seconds per second`,
      `faults: ${faults.join(', ') || 'none'}`,
      `${this.failovers} failovers, ${this.acknowledged} writes acknowledged, ${this.confirmed} confirmed, ${this.lost} lost`,
      `${this.reads} reads`,
      `${this.recovered} runs ended healthy, ${this.mustRecover} had to`,
      `slowest recovery: ${(this.masterAfterMs / 1000).toFixed(1)} s to an acknowledged write and ${(this.healthyAfterMs / 1000).toFixed(1)} s to full health`,
      `${this.failures.length} violations`,
    ].join('; ');
  }
}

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
  const totals = new Totals();
  const batches = batchesOf(seeds).map((batch): Batch => ({ seeds: batch, choice: options }));
  await runInThreads(process.argv[1] as string, workers, batches, (outcomes: SeedOutcome[]) => {
    for (const outcome of outcomes) totals.add(outcome);
  });
  totals.failures.sort((one, other) => one.seed - other.seed);
  const failing = new Map<number, SeedFailure>();
  for (const failure of totals.failures) if (!failing.has(failure.seed)) failing.set(failure.seed, failure);
  for (const failure of [...failing.values()].slice(0, EXPLAINED)) {
    const faults = shrink(failure.seed, failure.invariant, options);
    print([...explained(failure.seed, faults, options).lines, '']);
  }
  for (const { seed, invariant, what } of totals.failures) print([`seed ${seed}: ${invariant}: ${what}`]);
  print([totals.summary(performance.now() - began)]);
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
  const faults = shrink(seed, first.invariant, options);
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
