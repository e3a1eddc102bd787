// node bench/run.ts bench/proxy [--connections 50] [--seconds 5] [--rounds 5] [--rate 2000]
//   Deploys dist/observed, and compares throughput, latency and CPU time for three routes to the master: direct, through
//   the proxies, and through a sidecar proxy. Each route is measured at full speed and at a low fixed rate.
//   Exits with 1 if a limit below is missed.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ClientPod } from '../../test/e2e/cluster/support/client-pod.js';
import { Deployment } from '../../test/e2e/cluster/support/deployment.js';
import { markdownTable, median } from '../../test/e2e/cluster/support/figures.js';
import type { Pod } from '../../test/e2e/cluster/support/objects.js';
import { printedSidecar } from '../../test/e2e/cluster/support/printed-sidecar.js';
import { RenderedTopology } from '../../test/e2e/cluster/support/rendered-topology.js';
import { CpuMeter, type CpuUsage } from './cpu-usage.js';

/** The minimum throughput through the proxies, as a fraction of the direct throughput. */
const MIN_THROUGHPUT = 0.8;
/** The maximum p99 latency that the proxies may add, in milliseconds. */
const MAX_ADDED_MS = 0.5;
/** The maximum median latency that a sidecar proxy may add, in milliseconds. */
const MAX_ADDED_IN_POD_MS = 0.1;
const ASKER = readFileSync(join(import.meta.dirname, 'asker.cjs'), 'utf8');

interface Measured {
  readonly perSecond: number;
  readonly median: number;
  readonly p99: number;
}

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      connections: { type: 'string', default: '50' },
      seconds: { type: 'string', default: '5' },
      rounds: { type: 'string', default: '5' },
      rate: { type: 'string', default: '2000' },
    },
  });
  // The cluster has no Prometheus Operator.
  const topology = RenderedTopology.of('observed').without('PodMonitor', 'PrometheusRule');
  const deployment = await Deployment.create(topology, 'proxied');
  try {
    await deployment.apply();
    await deployment.ready(180);
    await deployment.verified(180);
    const { kubectl } = deployment;
    const client = new ClientPod(kubectl, { ...deployment.client.props, sidecar: printedSidecar(topology.name) });
    deployment.client = client;
    await client.start();
    const { master } = await deployment.healthy(60);
    const hosts = {
      directly: master,
      'by the proxies': `${topology.name}-master`,
      'by a proxy in the pod': '127.0.0.1',
    };
    const asked = async (host: string, rate: string): Promise<Measured> => {
      const words = [host, '6379', client.passwordFile, values.connections, values.seconds, rate];
      return JSON.parse(await kubectl.exec(client.name, 'load', ['node', '-', ...words], { stdin: ASKER })) as Measured;
    };
    const found = new Map<string, Measured[]>();
    for (let round = 0; round < Number(values.rounds); round++) {
      for (const rate of ['0', values.rate]) {
        for (const [way, host] of Object.entries(hosts)) {
          const key = `${way}, ${rate === '0' ? 'as fast as answered' : `${rate} a second`}`;
          found.set(key, [...(found.get(key) ?? []), await asked(host, rate)]);
        }
      }
    }
    const code = report(found);
    const pods = await kubectl.list<Pod>('pods');
    const parts = new CpuMeter(kubectl, pods, (pod, container) => partOf(pod, container, master, client.name));
    const spent = new Map<string, CpuUsage>();
    for (const [way, host] of Object.entries(hosts)) {
      const answers = async () => (await asked(host, '0')).perSecond * Number(values.seconds);
      spent.set(way, await parts.while(answers));
    }
    printCpuBreakdown(spent);
    return code;
  } finally {
    await deployment.delete();
  }
}

function partOf(pod: string, container: string, master: string, client: string): string | undefined {
  if (container === 'haproxy' || container.endsWith('-proxy')) return 'proxies';
  if (pod === client) return 'client';
  if (container !== 'redis') return undefined;
  return pod === master ? 'master' : 'replicas';
}

/** Prints the CPU time per reply of each component. */
function printCpuBreakdown(spent: ReadonlyMap<string, CpuUsage>): void {
  const names = ['client', 'proxies', 'master', 'replicas'];
  const rows = [...spent].map(([way, of]) => [way, ...names.map((name) => (of[name] ?? 0).toFixed(1))]);
  console.log(markdownTable(['µs of a processor for each answer', ...names], rows).join('\n'));
}

function report(found: ReadonlyMap<string, readonly Measured[]>): number {
  const middle = (all: readonly Measured[], of: keyof Measured) => median(all.map((one) => one[of]));
  const rows = [...found].map(([key, all]) => [
    key,
    middle(all, 'perSecond').toFixed(0),
    middle(all, 'median').toFixed(2),
    middle(all, 'p99').toFixed(2),
  ]);
  console.log(markdownTable(['asked', 'answers a second', 'median, ms', 'p99, ms'], rows).join('\n'));
  const [fast, fastProxied, , slow, slowProxied, slowInPod] = [...found.values()] as Measured[][] as [
    Measured[],
    Measured[],
    Measured[],
    Measured[],
    Measured[],
    Measured[],
  ];
  const share = middle(fastProxied, 'perSecond') / middle(fast, 'perSecond');
  const added = middle(slowProxied, 'p99') - middle(slow, 'p99');
  console.log(`through the proxies: ${share.toFixed(2)} of the throughput (at least ${MIN_THROUGHPUT})`);
  console.log(`through the proxies: ${added.toFixed(2)} ms more in the 99th percentile (at most ${MAX_ADDED_MS})`);
  const inPod = middle(slowInPod, 'median') - middle(slow, 'median');
  console.log(`through a proxy in the pod: ${inPod.toFixed(2)} ms more in the median (at most ${MAX_ADDED_IN_POD_MS})`);
  return Number(share < MIN_THROUGHPUT || added > MAX_ADDED_MS || inPod > MAX_ADDED_IN_POD_MS);
}
