// node bench/run.ts bench/fragmentation [peaks] [cost] [--engine redis] [--checkout .]
//   Measures a cache with the server on the PATH. It needs a build, root and cgroups, and no cluster.
//   peaks       The peak memory of three servers of 256Mi whose values grow.
//   cost        The throughput and latency of GET, with and without a running defragmentation.
//   --checkout  Another built checkout, whose manifests and agent are used.
//   Exits with 1 if a server was OOM-killed.
import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { synthesizeWith } from '../../test/support/checkout.js';
import { GROWTHS, type Growth, growValues, localClient } from '../../test/support/growing-values.js';

const OPTIONS = { engine: { type: 'string', default: 'redis' }, checkout: { type: 'string', default: '.' } } as const;
const COST_KEYS = 600_000;
const COST_ROUNDS = 3;

export async function main(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  const parts = positionals.length > 0 ? positionals : ['peaks', 'cost'];
  const withCache = async <T>(keys: object, measure: (rehearsal: Rehearsal, master: string) => Promise<T>) => {
    const objects = synthesizeWith(values.checkout, { profile: 'cache', engine: values.engine, ...keys });
    const rehearsal = await Rehearsal.create(objects, { enforceLimits: true });
    try {
      rehearsal.start();
      return await measure(rehearsal, await rehearsal.healthy());
    } finally {
      await rehearsal.close();
    }
  };
  let kills = 0;
  for (const growth of parts.includes('peaks') ? GROWTHS : []) {
    kills += await withCache({ memory: '256Mi' }, (rehearsal, master) => measurePeaks(rehearsal, master, growth));
  }
  if (parts.includes('cost')) await withCache({ redisConfig: { activedefrag: false } }, measureCost);
  return Number(kills > 0);
}

/** Prints the peak of each server, and returns the number of OOM kills. */
async function measurePeaks(rehearsal: Rehearsal, master: string, growth: Growth): Promise<number> {
  await growValues(localClient(rehearsal, master), growth).catch(() => sleep(1000));
  const containers = rehearsal.servers.map((pod) => rehearsal.container(pod, 'redis'));
  const peaks = containers.map(({ oomKills, processes }) => {
    const pid = processes.find(({ program }) => program.endsWith('-server'))?.pid;
    if (oomKills > 0 || pid === undefined) return 'killed';
    return `${Math.round(Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024)} MiB`;
  });
  const isLowered = rehearsal.log(master, 'agent').includes('maxmemory-lowered');
  print(rehearsal, `${JSON.stringify(growth)}: ${peaks.join(', ')}${isLowered ? ', maxmemory was lowered' : ''}`);
  return containers.filter(({ oomKills }) => oomKills > 0).length;
}

async function measureCost(rehearsal: Rehearsal, master: string): Promise<void> {
  const { view } = rehearsal;
  const forEachKey = async (statement: string) => {
    for (let first = 0; first < COST_KEYS; first += 10_000) {
      const script = `for i = ${first}, ${first + 9999} do local key = string.format('key:%012d', i) ${statement} end`;
      await view.redis(master, 'EVAL', script, '0');
    }
  };
  for (let round = 0; round < COST_ROUNDS; round++) {
    await view.redis(master, 'FLUSHALL', 'SYNC');
    await forEachKey("redis.call('SET', key, string.rep('x', 200))");
    await forEachKey("if i % 2 == 0 then redis.call('DEL', key) end");
    for (const setting of ['no', 'yes']) {
      await view.redis(master, 'CONFIG', 'SET', 'activedefrag', setting);
      await sleep(200);
      const effort = async () => (await view.info(master, 'memory')).active_defrag_running;
      const before = await effort();
      const { stdout } = await localClient(rehearsal, master)(
        'benchmark',
        `--csv -t get -n 30000 -r ${COST_KEYS}`.split(' '),
      );
      const [, rate, , , p50, , p99] = JSON.parse(`[${stdout.split('\n')[1]}]`);
      print(
        rehearsal,
        `activedefrag ${setting}, effort ${before}% to ${await effort()}%: ${rate}/s, p50 ${p50} ms, p99 ${p99} ms`,
      );
    }
    await view.redis(master, 'CONFIG', 'SET', 'activedefrag', 'no');
  }
}

function print({ engine, version }: Rehearsal, result: string): void {
  console.log(`${engine} ${version}, load ${loadavg()[0]?.toFixed(1)}, ${result}`);
}
