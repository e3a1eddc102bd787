// node bench/run.ts bench/memory [--memory 256Mi] [--engine redis] [--fill data,maxmemory] [--rate 2000] [--clients 1500] [--bytes 1000]
//   Fills a topology on a cluster, and overwrites random keys during an AOF rewrite, a full sync, a backup and a failover.
//   Prints the peak memory of the containers in each step, and exits with 1 after an OOM kill. Run `npm run build` first.
//   --fill   `data` fills the servers with the amount that the budget guarantees. `maxmemory` fills them until just below
//            the limit, so the data also takes the share of the client buffers.
//   The environment is that of test:cluster.
import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { memoryBudget } from '../../src/constructs/server/memory-budget.js';
import { dataMemory } from '../../src/programs/replication/preflight.js';
import { Deployment } from '../../test/e2e/cluster/support/deployment.js';
import type { KubeObject } from '../../test/e2e/cluster/support/objects.js';
import { RenderedTopology } from '../../test/e2e/cluster/support/rendered-topology.js';
import { rcloneConfig, startStore } from '../../test/e2e/cluster/support/store.js';
import { objectsOf } from '../../test/unit/cli/diff/topologies.js';
import { Peaks } from './peaks.js';
import { fill, infoOf, STEPS, settle } from './steps.js';

const MIB = 2 ** 20;
/** The room that `--fill maxmemory` leaves for each connected client. Without it, the server would refuse all writes. */
const CLIENT_BYTES = 5 * 1024;
const APPLICATION = readFileSync(join(import.meta.dirname, 'application.cjs'), 'utf8');
const HEADER =
  '| Fill | Data, MiB | Step | Seconds | Writes/s | Refused (OOM) | Clients | Server, MiB | Of the limit | Sentinel, MiB | Agent, MiB | OOM kills | Load average |';

const OPTIONS = {
  memory: { type: 'string', default: '256Mi' },
  engine: { type: 'string', default: 'redis' },
  fill: { type: 'string', default: 'data,maxmemory' },
  rate: { type: 'string', default: '2000' },
  clients: { type: 'string', default: '1500' },
  bytes: { type: 'string', default: '1000' },
} as const;

type Options = Readonly<Record<keyof typeof OPTIONS, string>>;

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const objects = objectsOf(`
engine: ${values.engine}
memory: ${values.memory}
resources: { redis: { cpu: 500m }, sentinel: { cpu: 100m }, agent: { cpu: 100m } }
backup: { schedule: "0 3 1 1 *", to: "s3:bucket/redis", egress: [{ to: [{ podSelector: {} }] }] }`);
  const manifest = RenderedTopology.from(objects as unknown as KubeObject[], 'cache');
  const deployment = await Deployment.create(manifest, `memory-${values.memory.toLowerCase()}`);
  try {
    const { kubectl, client } = deployment;
    await kubectl.run([
      'create',
      'secret',
      'generic',
      'cache-backup',
      `--from-literal=rclone.conf=${rcloneConfig(kubectl)}`,
    ]);
    await deployment.apply();
    await Promise.all([startStore(kubectl), client.start(), deployment.ready(150)]);
    return (await measure(deployment, values)) > 0 ? 1 : 0;
  } finally {
    await deployment.delete();
  }
}

/** Prints one row for each step, and returns the number of OOM kills. */
async function measure(deployment: Deployment, options: Options): Promise<number> {
  const { kubectl, client, manifest } = deployment;
  const limit = Number.parseInt(options.memory, 10) * (options.memory.endsWith('Gi') ? 1024 * MIB : MIB);
  const { data, maxmemory, backlog } = memoryBudget(limit);
  const full = maxmemory - backlog - Number(options.clients) * CLIENT_BYTES;
  const { serverNames } = manifest;
  const application = kubectl.dialogue(client.name, 'load', [
    ...[
      'node',
      '-e',
      APPLICATION,
      'application.cjs',
      serverNames[0] ?? '',
      manifest.setting('MASTER_NAME'),
      client.passwordFile,
    ],
    ...[options.clients, options.rate, options.bytes],
  ]);
  const first = await infoOf(deployment, await settle(deployment));
  console.log(`${options.engine} ${first.get(`${options.engine}_version`)} with ${options.memory}\n`);
  console.log(`${HEADER}\n${HEADER.replace(/[^|]+/g, '---')}`);
  const peaks = new Peaks(deployment);
  try {
    for (const level of options.fill.split(',')) {
      await application.ask('0');
      const keys = await fill(deployment, level === 'data' ? data : full, Number(options.bytes));
      let master = await settle(deployment);
      for (const [name, step] of Object.entries(STEPS)) {
        await application.ask(`${keys}`);
        peaks.take();
        const startedAt = performance.now();
        await step(deployment, master);
        master = await settle(deployment);
        const { sent, outOfMemory, clients } = JSON.parse(await application.ask(`${keys}`));
        const seconds = (performance.now() - startedAt) / 1000;
        const { redis, sentinel, agent } = peaks.take();
        const cells = [
          ...[
            level,
            dataMemory(await infoOf(deployment, master)) / MIB,
            name,
            seconds,
            sent / seconds,
            outOfMemory,
            clients,
          ],
          ...[redis / MIB, `${Math.round((100 * redis) / limit)} %`, sentinel / MIB, agent / MIB],
          ...[await peaks.oomKills(), loadavg()[0]],
        ];
        console.log(`| ${cells.map((cell) => (typeof cell === 'number' ? Math.round(cell) : cell)).join(' | ')} |`);
      }
    }
  } finally {
    peaks.stop();
    console.log(`\nContainers with an OOM kill: ${await peaks.oomKills()}`);
  }
  return peaks.oomKills();
}
