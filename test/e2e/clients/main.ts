// test:clients [--clients go,ioredis] [--faults node] [--processes 4] [--together 1] [--times 1] [--seconds 300] [--keep] [--node-loss] [--load]
//   Each client of docs/clients.md, as the page has it, in several processes, against each fault, on the cluster that the
//   environment names; prints the longest time without a success. --together: how many clients run at the same time; on a small
//   machine their processes are soon what holds everybody up. --keep: puts it into the record, from which `npm run docs` writes the
//   page's table. --times: how often each fault is tried. --node-loss: with `failover.detectNodeLoss`, and so not for the record.
//   --load: other clients write some 2,000 times a second meanwhile. --clients, --faults: regular expressions, with commas.
//   --seconds: no fault begins later than that, for a cluster that others wait for. CLUSTER_NETWORK: a network
//   namespace in which pods' and Services' addresses are reached.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { NODE_IMAGE } from '../../../src/constructs/kube/images.js';
import { Deployment } from '../cluster/support/deployment.js';
import { NodeAgents } from '../cluster/support/node-agents.js';
import { synthesised } from '../cluster/support/synth.js';
import { catalogue, TOPOLOGY } from './catalogue.js';
import type { Counting } from './counting.js';
import { FAULTS } from './faults.js';
import { type ClientOutcome, clientTable } from './record.js';
import { networkOf, tryFault } from './suite.js';

const RECORD = join(import.meta.dirname, '../../../bench/records/clients.json');

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      clients: { type: 'string', default: '' },
      faults: { type: 'string', default: '' },
      processes: { type: 'string', default: '4' },
      together: { type: 'string', default: '1' },
      times: { type: 'string', default: '1' },
      seconds: { type: 'string', default: '3600' },
      load: { type: 'boolean', default: false },
      keep: { type: 'boolean', default: false },
      'node-loss': { type: 'boolean', default: false },
    },
  });
  const isChosen = (name: string, words: string) => words.split(',').some((word) => new RegExp(word).test(name));
  const countings = new Map<string, Counting>();
  for (const { name, counting } of await catalogue()) {
    if (!isChosen(name, values.clients)) continue;
    const found = await counting();
    if (found) countings.set(name, found);
    else console.log(`skipped: ${name} is not to be had here`);
  }
  if (values.keep && (values['node-loss'] || values.times !== '1'))
    throw new Error('--keep is for one trial of the default topology');
  const began = performance.now();
  const fixture = values['node-loss'] ? `${TOPOLOGY}-node-loss.yaml` : `${TOPOLOGY}.yaml`;
  const deployment = await Deployment.create(await synthesised(fixture), 'clients');
  const agents = new NodeAgents();
  const outcomes: ClientOutcome[] = [];
  try {
    await agents.start(NODE_IMAGE);
    await deployment.apply();
    await deployment.ready(180);
    await deployment.client.start();
    const within = await networkOf(deployment);
    // A client's row is complete before the next one begins: where time runs out, whole rows are missing.
    const faults = FAULTS.filter(({ name }) => isChosen(name, values.faults));
    const trials = groupsOf([...countings], Number(values.together)).flatMap((group) =>
      faults.flatMap((fault) => Array.from({ length: Number(values.times) }, () => ({ fault, group }))),
    );
    for (const { fault, group } of trials) {
      if (performance.now() - began > Number(values.seconds) * 1000) {
        console.log(`skipped: there is no time for '${fault.name}'`);
        continue;
      }
      const found = await tryFault(fault, {
        deployment,
        agents,
        countings: new Map(group),
        processes: Number(values.processes),
        within,
        isLoaded: values.load,
      });
      outcomes.push(...found);
      console.log(`${clientTable(found)}\n`);
      if (values.keep) keep(found);
    }
  } finally {
    await deployment.delete();
    await agents.stop();
  }
  return Number(outcomes.some(({ lost }) => lost > 0));
}

function groupsOf<Item>(items: readonly Item[], size: number): Item[][] {
  const count = Math.ceil(items.length / size);
  return Array.from({ length: count }, (_, group) => items.slice(group * size, (group + 1) * size));
}

/** In the place of what was measured of the same before, in the order of the table. */
function keep(found: readonly ClientOutcome[]): void {
  const kept = JSON.parse(readFileSync(RECORD, 'utf8')) as ClientOutcome[];
  const isNew = (one: ClientOutcome) => found.some(({ client, fault }) => client === one.client && fault === one.fault);
  const clients = [...new Set([...kept, ...found].map(({ client }) => client))];
  const faults = FAULTS.map(({ name }) => name);
  const all = [...kept.filter((one) => !isNew(one)), ...found].sort(
    (a, b) =>
      clients.indexOf(a.client) - clients.indexOf(b.client) || faults.indexOf(a.fault) - faults.indexOf(b.fault),
  );
  writeFileSync(RECORD, `[\n${all.map((one) => `  ${JSON.stringify(one)}`).join(',\n')}\n]\n`);
}
