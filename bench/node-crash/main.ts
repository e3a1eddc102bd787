// node bench/run.ts bench/node-crash [--crashes 30] [--keep]
//   Deploys dist/production, and crashes the master's node again and again while clients write. After each crash, it
//   saves the history and all logs in the results folder, so that a rare long outage can be explained afterwards.
//   Needs FAULTS. Exits with 1 if an acknowledged write was lost.
//   --keep   Appends each result to bench/records/node-crashes.jsonl.
import { appendFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { Deployment } from '../../test/e2e/cluster/support/deployment.js';
import { collect, withDiagnostics } from '../../test/e2e/cluster/support/diagnostics.js';
import { NODE_CRASH, nodeOf, underLoad } from '../../test/e2e/cluster/support/faults.js';
import { median } from '../../test/e2e/cluster/support/figures.js';
import { RenderedTopology } from '../../test/e2e/cluster/support/rendered-topology.js';
import { testedCommit } from '../../test/support/commit.js';
import { longestIdle } from '../../test/support/load/outages.js';

const RECORDS = 'bench/records/node-crashes.jsonl';

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: { crashes: { type: 'string', default: '30' }, keep: { type: 'boolean' } },
  });
  const crashes = Number(values.crashes);
  if (!(Number.isInteger(crashes) && crashes > 0)) {
    throw new Error(`--crashes must be a positive integer, got '${values.crashes}'`);
  }
  const commit = testedCommit();
  const deployment = await Deployment.create(RenderedTopology.of('production'), 'node-crash');
  const results: Crash[] = [];
  try {
    await deployment.apply();
    await deployment.verified(180);
    await deployment.client.start();
    for (let number = 1; number <= crashes; number++) {
      const crash = await withDiagnostics([deployment], () => crashMaster(deployment, number));
      results.push(crash);
      if (values.keep) appendFileSync(RECORDS, `${JSON.stringify({ commit, ...crash })}\n`);
      console.log(`${JSON.stringify(crash)} logs: ${await collect(deployment)}`);
    }
  } finally {
    await deployment.delete();
  }
  const outages = results.map(({ outageMs }) => outageMs);
  console.log(`Write outage: median ${median(outages)} ms, worst ${Math.max(...outages)} ms`);
  return Number(results.some(({ lost }) => lost > 0));
}

interface Crash {
  /** The time of the last write before the outage, to find it in the logs. */
  readonly began: string;
  readonly outageMs: number;
  /** The clients' longest pause during the outage. A long one means that the machine stalled, and not the topology. */
  readonly clientsIdleMs: number;
  /** The machine's load average over one minute. */
  readonly load: number;
  readonly acknowledged: number;
  readonly lost: number;
  readonly lostConfirmed: number;
}

async function crashMaster(deployment: Deployment, number: number): Promise<Crash> {
  const { master } = await deployment.healthy(60);
  // The clients must survive the crash, so they move away from the master's node.
  await deployment.client.start(nodeOf(await deployment.pod(master)));
  const fault = { ...NODE_CRASH, name: `node crash ${number}` };
  const { report, history } = await underLoad(deployment, fault, { patience: 180, load: { readers: 2 } });
  const [outage] = report.outages;
  if (!outage) throw new Error(`Crash ${number} has no measured outage.`);
  const reads = history.filter((entry) => entry.kind === 'read');
  return {
    began: new Date(outage.from).toISOString(),
    outageMs: Math.round(outage.ms),
    clientsIdleMs: Math.round(longestIdle(reads, outage)),
    load: Math.round(loadavg()[0] ?? 0),
    acknowledged: report.acknowledged,
    lost: report.lost.length,
    lostConfirmed: report.lostConfirmed.length,
  };
}
