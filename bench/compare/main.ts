// node bench/run.mjs bench/compare BASELINE [--profile default] [--memory 1Gi] [--idle 60] [--times 9]
//   Rehearses this checkout and the checkout in the folder BASELINE side by side. Both must be built.
//   --idle   The seconds for which the agents' idle CPU is measured, or 0.
//   --times  The number of crashes and of switchovers in each topology, or 0. The topologies take turns.
//   Exits with 1 if this checkout uses more CPU, or if a median outage is more than 30 ms longer.
import { readdirSync, readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { median } from '../../test/e2e/cluster/support/figures.js';
import { acknowledged } from '../../test/integration/topology/support/master-terms.js';
import { synthesizeWith } from '../../test/support/checkout.js';

const MAX_ADDED_OUTAGE_MS = 30;
/** Agents poll more often for a while after their start. */
const WARM_UP_MS = 30_000;
/** The pause before each fault, in which the agents finish their work on the previous one. */
const SETTLE_MS = 1000;

type Fault = 'crash' | 'switchover';

export async function main(args: readonly string[]): Promise<number> {
  const option = (value: string) => ({ type: 'string', default: value }) as const;
  const options = { profile: option('default'), memory: option('1Gi'), idle: option('60'), times: option('9') };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const [folder] = positionals;
  const [idleSeconds, times] = [Number(values.idle), Number(values.times)];
  if (!folder) throw new Error('Pass the folder of the checkout to compare with.');
  if (!(idleSeconds + times > 0)) throw new Error('--idle and --times must be numbers, and one must be positive.');
  const topology = { profile: values.profile, memory: values.memory };
  const create = (checkout: string) => Rehearsal.create(synthesizeWith(checkout, topology));
  const [baseline, current] = [await create(folder), await create('.')];
  try {
    for (const rehearsal of [baseline, current]) rehearsal.start();
    await Promise.all([baseline.healthy(), current.healthy()]);
    const goals: boolean[] = [];
    const start = cpuTicks();
    if (idleSeconds > 0) goals.push(await compareIdleCpu(baseline, current, idleSeconds));
    if (times > 0) goals.push(await compareOutages(baseline, current, 'crash', times));
    if (times > 0) goals.push(await compareOutages(baseline, current, 'switchover', times));
    const end = cpuTicks();
    const steal = Math.round((100 * (end.stolen - start.stolen)) / (end.all - start.all));
    const noise = `load average ${loadavg()[0]?.toFixed(1)}, CPU steal ${steal}%`;
    console.log(`${values.profile}, ${current.engine} ${current.version}, ${noise}`);
    return goals.every(Boolean) ? 0 : 1;
  } finally {
    await Promise.all([baseline.close(), current.close()]);
  }
}

async function compareIdleCpu(baseline: Rehearsal, current: Rehearsal, seconds: number): Promise<boolean> {
  await sleep(WARM_UP_MS);
  const measure = async (name: string, rehearsal: Rehearsal) => {
    const master = await rehearsal.healthy();
    const pods = [master, ...rehearsal.servers.filter((pod) => pod !== master)];
    const used = await Promise.all(pods.map((pod) => agentMillicores(rehearsal, pod, seconds)));
    const figures = used.map((one) => one.toFixed(2)).join(' + ');
    console.log(`idle agents, ${name}: ${figures} = ${sum(used).toFixed(2)} millicores (the master's first)`);
    return sum(used);
  };
  const [before, after] = await Promise.all([measure('baseline', baseline), measure('current', current)]);
  return after <= before;
}

async function agentMillicores(rehearsal: Rehearsal, pod: string, seconds: number): Promise<number> {
  const threads = rehearsal
    .container(pod, 'agent')
    .processes.flatMap(({ pid }) => readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`));
  const nanoseconds = () => sum(threads.map((path) => Number.parseInt(readFileSync(`${path}/schedstat`, 'utf8'), 10)));
  const before = nanoseconds();
  await sleep(seconds * 1000);
  return (nanoseconds() - before) / 1e6 / seconds;
}

async function compareOutages(baseline: Rehearsal, current: Rehearsal, fault: Fault, times: number): Promise<boolean> {
  const outages = { baseline: [] as number[], current: [] as number[] };
  for (let time = 0; time < times; time++) {
    outages.baseline.push(await measureOutage(baseline, fault));
    outages.current.push(await measureOutage(current, fault));
  }
  for (const [name, all] of Object.entries(outages)) {
    console.log(`${fault}, ${name}: median ${median(all)} ms of ${all.join(' ')}`);
  }
  return median(outages.current) - median(outages.baseline) <= MAX_ADDED_OUTAGE_MS;
}

/** Returns the longest time without an acknowledged write, in milliseconds. */
async function measureOutage(rehearsal: Rehearsal, fault: Fault): Promise<number> {
  const master = await rehearsal.healthy();
  const writer = rehearsal.writer();
  await sleep(SETTLE_MS);
  await acknowledged(rehearsal, writer, 20);
  // A rehearsal restarts a container at once, whereas the kubelet takes longer than a failover does.
  const server = rehearsal.container(master, 'redis');
  server.hold();
  const from = fault === 'crash' ? rehearsal.killServer(master) : performance.now();
  const deleted = fault === 'switchover' ? rehearsal.deletePod(master) : undefined;
  await rehearsal.until(() => writer.acks.at(-1)?.server !== master, 'no other server acknowledges writes');
  await acknowledged(rehearsal, writer, 20);
  await writer.stop();
  await deleted;
  server.release();
  if (deleted) rehearsal.start([master]);
  await rehearsal.healthy();
  return Math.round(writer.gapMs(from));
}

/** Reads the CPU time since boot. The load average does not show the time that a hypervisor gives to other machines. */
function cpuTicks(): { all: number; stolen: number } {
  const ticks = readFileSync('/proc/stat', 'utf8').split(/\s+/).slice(1, 9).map(Number);
  return { all: sum(ticks), stolen: ticks.at(-1) ?? 0 };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
