// node bench/run.mjs bench/durable [--seconds 1] [--rounds 5] [--switches 5]
//   Rehearses a strict and a durable topology side by side, and alternates between them. Prints the medians of the rounds.
//   Exits with 1 if durable misses a goal against strict with WAIT. Progress goes to stderr.
import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { App, Chart } from 'cdk8s';
import { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { REDIS_PORT, RELAY_MASTER_PORT } from '../../src/contract/ports.js';
import { Profile, RedisSentinel } from '../../src/index.js';
import { markdownTable, median } from '../../test/e2e/cluster/support/figures.js';
import { acknowledged } from '../../test/integration/topology/support/master-terms.js';
import { runLoad, type Workload } from './load.js';
import { type PlainProxy, startPlainProxies } from './plain-proxies.js';

const MAX_ADDED_LATENCY_MS = 0.3;
const MAX_ADDED_GAP_MS = 100;

type ProfileName = 'strict' | 'durable';
type Topologies = Readonly<Record<ProfileName, Rehearsal>>;

const SET = ['SET', 'key', 'x'.repeat(100)];
const GET = ['GET', 'key'];
const WAIT = ['WAIT', '1', '0'];
const PIPELINE = Array<string[]>(16).fill(SET);

type Operation = readonly [ProfileName, string, Workload['requests'], PlainProxy?];

const OPERATIONS: readonly Operation[] = [
  ['strict', 'SET', [[SET]]],
  ['strict', 'SET, then WAIT', [[SET], [WAIT]]],
  ['strict', 'SET and WAIT in a pipeline', [[SET, WAIT]]],
  ['durable', 'SET', [[SET]]],
  ['strict', 'GET', [[GET]]],
  ['durable', 'GET', [[GET]]],
  ['strict', '16 SETs in a pipeline', [PIPELINE]],
  ['durable', '16 SETs in a pipeline', [PIPELINE]],
];

interface Result {
  readonly perSecond: number;
  readonly medianMs: number;
  /** CPU time for each operation, in microseconds. */
  readonly relayCpu: number;
  readonly serversCpu: number;
}

export async function main(args: readonly string[]): Promise<number> {
  const option = (value: string) => ({ type: 'string', default: value }) as const;
  const options = { seconds: option('1'), rounds: option('5'), switches: option('5') };
  const { values } = parseArgs({ args: [...args], options });
  progress('starting both topologies');
  const [strict, durable] = await Promise.all([start(Profile.STRICT), start(Profile.DURABLE)]);
  const topologies = { strict, durable };
  const proxies = startPlainProxies(strict.endpoints.addressOf(await strict.healthy()), strict.folder);
  const proxied = proxies.map(
    (proxy): Operation => ['strict', `SET through a plain ${proxy.name} proxy`, [[SET]], proxy],
  );
  try {
    const goals = [
      ...(await compareLoads(topologies, [...OPERATIONS, ...proxied], Number(values.rounds), Number(values.seconds))),
      await compareGaps(topologies, 'failover', Number(values.switches)),
      await compareGaps(topologies, 'switchover', Number(values.switches)),
    ];
    console.log(`${topologies.strict.engine} ${topologies.strict.version}, load average ${loadavg()[0]?.toFixed(1)}`);
    return goals.every(Boolean) ? 0 : 1;
  } finally {
    for (const proxy of proxies) proxy.process.kill();
    await Promise.all(Object.values(topologies).map((rehearsal) => rehearsal.close()));
  }
}

function progress(message: string): void {
  console.error(`${process.uptime().toFixed(0).padStart(4)} s  ${message}`);
}

async function start(profile: Profile): Promise<Rehearsal> {
  const chart = new Chart(new App(), 'bench');
  new RedisSentinel(chart, 'cache', { name: 'cache', profile });
  const rehearsal = await Rehearsal.create(chart.toJson());
  rehearsal.start();
  await rehearsal.healthy();
  return rehearsal;
}

async function compareLoads(
  topologies: Topologies,
  operations: readonly Operation[],
  rounds: number,
  seconds: number,
): Promise<boolean[]> {
  const results = new Map<string, Result[]>();
  // Round 0 warms up the JIT compilers, and is not counted.
  for (let round = 0; round <= rounds; round++) {
    for (const connections of [50, 1]) {
      for (const [profile, operation, requests, proxy] of operations) {
        const duration = round > 0 ? seconds : seconds / 4;
        const result = await measure(topologies[profile], profile, { connections, requests }, duration, proxy);
        const figures = `${result.perSecond.toFixed(0)} per second, ${result.medianMs.toFixed(2)} ms`;
        progress(`round ${round} of ${rounds}, ${profile}, ${connections} × ${operation}: ${figures}`);
        const key = [connections, profile, operation].join('|');
        if (round > 0) results.set(key, [...(results.get(key) ?? []), result]);
      }
    }
  }
  const of = (key: string, field: keyof Result) => median((results.get(key) ?? []).map((result) => result[field]));
  const rows = [...results.keys()].map((key) => [
    ...key.split('|'),
    of(key, 'perSecond').toFixed(0),
    of(key, 'medianMs').toFixed(2),
    of(key, 'relayCpu').toFixed(0),
    of(key, 'serversCpu').toFixed(0),
  ]);
  const heading = ['connections', 'profile', 'operation', 'per second', 'median ms', 'relay CPU µs', 'servers CPU µs'];
  console.log(markdownTable(heading, rows).join('\n'));
  const ratio = of('50|durable|SET', 'perSecond') / of('50|strict|SET, then WAIT', 'perSecond');
  const added = of('1|durable|SET', 'medianMs') - of('1|strict|SET, then WAIT', 'medianMs');
  console.log(`50 connections: ${ratio.toFixed(2)} times the throughput of strict with WAIT (goal: at least 1)`);
  console.log(`1 connection: ${added.toFixed(2)} ms more median latency (goal: at most ${MAX_ADDED_LATENCY_MS})`);
  return [ratio >= 1, added <= MAX_ADDED_LATENCY_MS];
}

async function measure(
  rehearsal: Rehearsal,
  profile: ProfileName,
  workload: Workload,
  seconds: number,
  proxy?: PlainProxy,
): Promise<Result> {
  const master = (await rehearsal.view.master()) ?? (await rehearsal.healthy());
  const { addressOf, password } = rehearsal.endpoints;
  const port = proxy?.port ?? (profile === 'durable' ? RELAY_MASTER_PORT : REDIS_PORT);
  const gateway = profile === 'durable' ? rehearsal.container(master, 'gateway').processes : [];
  const relay = () => cpuMicroseconds(proxy ? [proxy.process] : gateway);
  const servers = () =>
    cpuMicroseconds(rehearsal.servers.flatMap((pod) => rehearsal.container(pod, 'redis').processes));
  const before = { relay: relay(), servers: servers() };
  const latencies = await runLoad({ host: addressOf(master), port, password }, workload, seconds);
  return {
    perSecond: latencies.length / seconds,
    medianMs: median(latencies),
    relayCpu: (relay() - before.relay) / latencies.length,
    serversCpu: (servers() - before.servers) / latencies.length,
  };
}

function cpuMicroseconds(processes: readonly { readonly pid?: number }[]): number {
  // The fields utime and stime, in ticks of 10 ms.
  const ticks = processes.flatMap(({ pid }) => {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    return fields.slice(11, 13).map(Number);
  });
  return 10_000 * ticks.reduce((sum, one) => sum + one, 0);
}

/** Compares the longest time without an acknowledged write. */
async function compareGaps(topologies: Topologies, kind: 'failover' | 'switchover', times: number): Promise<boolean> {
  const gaps: Record<ProfileName, number[]> = { strict: [], durable: [] };
  for (let time = 0; time < times; time++) {
    for (const profile of ['strict', 'durable'] as const) {
      const rehearsal = topologies[profile];
      const master = await rehearsal.healthy();
      const writer = rehearsal.writer();
      await acknowledged(rehearsal, writer, 100);
      const from = performance.now();
      if (kind === 'failover') rehearsal.killServer(master);
      else await rehearsal.replacePod(master);
      await rehearsal.masterOtherThan(master);
      await acknowledged(rehearsal, writer, 100);
      await writer.stop();
      gaps[profile].push(Math.round(writer.gapMs(from)));
      progress(`${kind} ${time + 1} of ${times}, ${profile}: ${gaps[profile].at(-1)} ms without writes`);
    }
  }
  const added = median(gaps.durable) - median(gaps.strict);
  console.log(`${kind} gaps in ms: strict ${gaps.strict.join(' ')}; durable ${gaps.durable.join(' ')}`);
  console.log(`${kind}: the median is ${added} ms longer (goal: at most ${MAX_ADDED_GAP_MS})`);
  return added <= MAX_ADDED_GAP_MS;
}
