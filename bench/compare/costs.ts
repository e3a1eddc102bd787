import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { containersOf } from '../../test/support/rehearsal-network.js';
import { type ReportTrial, sum, type TrialFigures } from './record.js';
import { type System, untilHealthy } from './systems.js';

/** Agents poll more often for a while after their start. */
const IDLE_WARM_UP_MS = 30_000;
const IDLE_TRIAL_MS = 6000;
const BENCHMARK_TIMEOUT_MS = 120_000;

/** Measures the CPU time and the memory of all systems at the same time, without clients or data. */
export function measureIdle(systems: readonly System[], count: number, report: ReportTrial): Promise<void> {
  return whileRunning(systems, async (running) => {
    await sleep(IDLE_WARM_UP_MS);
    for (let trial = 0; trial < count; trial++) {
      await Promise.all(
        [...running].map(async ([system, rehearsal]) => report(system, rehearsal, await idleUsage(rehearsal))),
      );
    }
  });
}

/** Runs redis-benchmark with the arguments `load` against the systems in turns. */
export function measureThroughput(
  systems: readonly System[],
  count: number,
  report: ReportTrial,
  load: readonly string[],
): Promise<void> {
  return whileRunning(systems, async (running) => {
    // Round 0 warms up the JIT compilers. Only its failures count.
    for (let round = 0; round <= count; round++) {
      for (const [system, rehearsal] of running) {
        const figures = await throughput(rehearsal, load);
        if (round > 0 || figures.error) report(system, rehearsal, figures);
      }
    }
  });
}

async function whileRunning(
  systems: readonly System[],
  measure: (running: ReadonlyMap<System, Rehearsal>) => Promise<void>,
): Promise<void> {
  const running = new Map<System, Rehearsal>();
  try {
    for (const system of systems) running.set(system, await Rehearsal.create(system.objects));
    for (const rehearsal of running.values()) rehearsal.start();
    await Promise.all([...running.values()].map(untilHealthy));
    await measure(running);
  } finally {
    await Promise.all([...running.values()].map((rehearsal) => rehearsal.close()));
  }
}

async function idleUsage(rehearsal: Rehearsal): Promise<TrialFigures> {
  const pidsOf = (container: string) =>
    rehearsal.servers.flatMap((pod) => rehearsal.container(pod, container).processes.map(({ pid }) => pid));
  const pids = new Map(containersOf(rehearsal).map((container) => [container, pidsOf(container)]));
  const all = [...pids.values()].flat();
  const [millicores, agentMillicores] = await Promise.all([all, pids.get('agent') ?? []].map(millicoresOf));
  return {
    millicores,
    agentMillicores,
    privateMiB: mebibytesOf(all, 'RssAnon'),
    residentMiB: mebibytesOf(all, 'VmRSS'),
  };
}

async function millicoresOf(pids: readonly number[]): Promise<number> {
  const files = pids.flatMap((pid) =>
    readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}/schedstat`),
  );
  const nanoseconds = () => sum(files.map((file) => Number.parseInt(readFileSync(file, 'utf8'), 10)));
  const [before, startedAt] = [nanoseconds(), performance.now()];
  await sleep(IDLE_TRIAL_MS);
  return Number(((nanoseconds() - before) / 1000 / (performance.now() - startedAt)).toFixed(2));
}

function mebibytesOf(pids: readonly number[], field: string): number {
  const line = new RegExp(`${field}:\\s+(\\d+)`);
  return Math.round(sum(pids.map((pid) => Number(line.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]))) / 1024);
}

async function throughput(rehearsal: Rehearsal, load: readonly string[]): Promise<TrialFigures> {
  const { addressOf, redisPort: port, password = '' } = rehearsal.endpoints;
  const args = ['-h', addressOf(await rehearsal.healthy()), '-p', `${port}`, '-a', password, '-t', 'SET,GET', '--csv'];
  try {
    const { stdout } = await promisify(execFile)('redis-benchmark', [...args, ...load], {
      timeout: BENCHMARK_TIMEOUT_MS,
    });
    const [setsPerSecond, getsPerSecond] = [...stdout.matchAll(/^"[SG]ET","(\d+)/gm)].map(([, rate]) => Number(rate));
    // The columns are the test, its rate, and the mean, minimum, p50, p95, p99 and maximum latency.
    const [setP99Ms, getP99Ms] = [...stdout.matchAll(/^"[SG]ET".*"([\d.]+)","[\d.]+"$/gm)].map(([, ms]) => Number(ms));
    return { setsPerSecond, getsPerSecond, setP99Ms, getP99Ms };
  } catch (error) {
    // redis-benchmark exits at the first error reply or closed connection.
    return { error: (error as { stderr?: string }).stderr?.trim() || 'redis-benchmark is missing, or timed out' };
  }
}
