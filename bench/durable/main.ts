// TMPDIR=/dev/shm node bench/run.ts bench/durable [PART...] [--baseline FOLDER] [--targets plain,durable] [--engine redis]
//                                                  [--rounds 3] [--seconds 2] [--record]
//   Measures the targets in turns, and prints the medians of the rounds. Each round's figures go to stderr.
//   PART        `fsyncs` or `round-trips` counts the steps that a command waits for. `5/1` measures latency and throughput
//               with 5 ms per fsync and a round trip of 1 ms between the pods. With `0/0`, the CPU is the limit.
//               `shapes` runs redis-benchmark with pipelines, many clients, large values and scripts.
//               `operations` times reads, new connections, pops and messages beside writers, with the delays of `5/1`.
//   --targets   Profiles, `plain` for plain Sentinel, `waitaof` for plain Sentinel with `appendfsync always` and clients that
//               send `WAIT` and `WAITAOF`, and `bare` for one server with `appendfsync always`. `stale` is `durable` with
//               `maxReadStaleness`. `tls` and `async-tls` are `durable` and `async` with TLS, and work only for `shapes`.
//               After a profile, `+sidecar` or `+service` sends the clients through that proxy, which needs HAProxy.
//   --baseline  Adds `durable` from another checkout, and the median ratio of the two within a round. Both checkouts must be
//               built. If the machine's speed varies, use many short rounds: `0/0 --rounds 60 --seconds 0.2`.
//   --record    Adds the rounds of `operations` and `shapes` to bench/records/relay.jsonl, and updates their pages.
//   It needs root and `sh tools/prerequisites.sh machines`. With TMPDIR in memory, an fsync takes only the injected time.
import { writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { markdownTable, median } from '../../test/e2e/cluster/support/figures.js';
import { shuffled } from '../../test/e2e/cluster/support/random.js';
import { read } from '../../test/repository/docs/support/pages.js';
import { testedCommit } from '../../test/support/commit.js';
import { addToRecord, conditionsNow, readRecord } from '../compare/record.js';
import { besideWorkers, type Destination, runLoad } from './load.js';
import { measureOperations } from './operations.js';
import { measureShapes } from './shapes.js';
import { type RelayTrial, relayPages } from './tables.js';
import { type Delays, startBareServer, startTopology, type Target } from './targets.js';

/** To count steps, each is made so slow that nothing else matters. */
const STEP_MS = 50;
const WARM_UP_SECONDS = 1;
const BASELINE = 'durable (baseline)';
const DEFAULT_PARTS = ['fsyncs', 'round-trips', '0/0', '1/1', '5/1'];

type Figures = Readonly<Record<string, number>>;

/** The figures of one target in one round. */
interface Result {
  readonly name: string;
  readonly figures: Figures;
}

interface Part extends Delays {
  readonly title: string;
  measure(endpoint: Destination, seconds: number): Promise<Figures>;
}

export async function main(args: readonly string[]): Promise<number> {
  const option = (value: string) => ({ type: 'string', default: value }) as const;
  const options = {
    baseline: option(''),
    targets: option('plain,waitaof,durable'),
    engine: option('redis'),
    rounds: option('3'),
    seconds: option('2'),
    record: { type: 'boolean' },
  } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { baseline, engine } = values;
  if (values.record && engine !== 'redis') throw new Error('The record is for Redis. Remove --engine or --record.');
  const seconds = Number(values.seconds);
  const parts = new Map((positionals.length > 0 ? positionals : DEFAULT_PARTS).map((name) => [name, parsePart(name)]));
  const targets = new Map<string, Target>();
  try {
    for (const target of values.targets.split(',')) {
      const [name = '', route] = target.split('+');
      targets.set(target, await (name === 'bare' ? startBareServer(engine) : startTopology('.', name, engine, route)));
    }
    if (baseline) targets.set(BASELINE, await startTopology(baseline, 'durable', engine));
    // This warms up the JIT compilers.
    const warmUp = positionals.includes('shapes') ? measureShapes : measureSpeed;
    for (const { endpoint } of targets.values()) await warmUp(await endpoint(), WARM_UP_SECONDS);
    for (const [name, part] of parts) {
      const results = await runPart(part, targets, Number(values.rounds), seconds);
      if (values.record) record(name, results, targets);
    }
    return 0;
  } finally {
    await Promise.all([...targets.values()].map((target) => target.close()));
  }
}

function parsePart(name: string): Part {
  const steps = { title: `${name} in series`, fsyncMs: 0, roundTripMs: 0, measure: countSteps };
  if (name === 'shapes') return { ...steps, title: 'commands per second', measure: measureShapes };
  if (name === 'operations') return { title: 'milliseconds', fsyncMs: 5, roundTripMs: 1, measure: measureOperations };
  if (name === 'fsyncs') return { ...steps, fsyncMs: STEP_MS };
  if (name === 'round-trips') return { ...steps, roundTripMs: STEP_MS };
  if (!/^\d+\/[\d.]+$/.test(name)) throw new Error(`Unknown part '${name}'. Examples: ${DEFAULT_PARTS.join(', ')}.`);
  const [fsyncMs = 0, roundTripMs = 0] = name.split('/').map(Number);
  return { title: `fsync ${fsyncMs} ms, round trip ${roundTripMs} ms`, fsyncMs, roundTripMs, measure: measureSpeed };
}

async function runPart(part: Part, targets: ReadonlyMap<string, Target>, rounds: number, seconds: number) {
  const results: Result[] = [];
  for (const target of targets.values()) await target.delay(part);
  for (let round = 1; round <= rounds; round++) {
    for (const [name, { endpoint }] of shuffled([...targets], round)) {
      const figures = await part.measure(await endpoint(), seconds);
      console.error(`${part.title}, round ${round}, ${name}: ${Object.values(figures).map(format).join(' ')}`);
      results.push({ name, figures });
    }
  }
  const columns = Object.keys(results[0]?.figures ?? {});
  const series = (name: string, column: string) =>
    results.filter((result) => result.name === name).map(({ figures }) => figures[column] as number);
  const row = (title: string, values: (column: string) => number[]) => [
    title,
    ...columns.map((column) => format(median(values(column)))),
  ];
  const ratios = (column: string) =>
    series('durable', column).map((figure, round) => figure / (series(BASELINE, column)[round] as number));
  const rows = [...targets.keys()].map((name) => row(name, (column) => series(name, column)));
  if (targets.has('durable') && targets.has(BASELINE)) rows.push(row('durable / baseline', ratios));
  console.log(
    `${markdownTable([part.title, ...columns], rows).join('\n')}\nload average ${loadavg()[0]?.toFixed(1)}\n`,
  );
  return results;
}

function record(part: string, results: readonly Result[], targets: ReadonlyMap<string, Target>): void {
  const commit = testedCommit('.');
  const trials = results.flatMap(({ name, figures }): RelayTrial[] => {
    const version = targets.get(name)?.version;
    return version && name !== BASELINE ? [{ ...conditionsNow(part, { name, commit }, version), figures }] : [];
  });
  addToRecord('relay', trials);
  for (const [page, text] of relayPages(readRecord('relay'), read)) writeFileSync(page, text);
}

async function countSteps(endpoint: Destination, seconds: number): Promise<Figures> {
  const steps = async (clients: number, writes: number, duration: number) =>
    (await runLoad(endpoint, { clients, writes, pauseMs: 4 * STEP_MS }, duration)).medianMs / STEP_MS;
  const quiet = {
    'lone GET': await steps(1, 0, seconds / 2),
    'GET among 20 readers': await steps(20, 0, seconds / 2),
    'lone SET': await steps(1, 1, seconds / 2),
  };
  const [write, read] = await Promise.all([steps(20, 1, 2 * seconds), steps(3, 0, 2 * seconds)]);
  return { ...quiet, 'SET among 20 writers': write, 'GET among 20 writers': read };
}

async function measureSpeed(endpoint: Destination, seconds: number): Promise<Figures> {
  const paced = (keys?: number) => runLoad(endpoint, { clients: 250, writes: 0.1, pauseMs: 95, keys }, seconds / 2);
  const writers = await runLoad(endpoint, { clients: 50, writes: 1 }, seconds);
  const mixed = await runLoad(endpoint, { clients: 50, writes: 0.1 }, seconds);
  return {
    '50 writers, per second': writers.perSecond,
    'p99 ms': writers.p99Ms,
    '10% writes, per second': mixed.perSecond,
    '50 readers, per second': (await runLoad(endpoint, { clients: 50, writes: 0 }, seconds / 2)).perSecond,
    'GET at 5,000/s with 10% writes, ms': (await paced()).medianMs,
    'beside workers, ms': (await besideWorkers(endpoint, paced)).medianMs,
    'of one hot key, ms': (await paced(1)).medianMs,
    'lone GET, ms': (await runLoad(endpoint, { clients: 1, writes: 0 }, seconds / 4)).medianMs,
    'lone SET, ms': (await runLoad(endpoint, { clients: 1, writes: 1 }, seconds / 4)).medianMs,
  };
}

function format(figure: number): string {
  return figure.toFixed(figure < 100 ? 2 : 0);
}
