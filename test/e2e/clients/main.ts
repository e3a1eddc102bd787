// Runs each client snippet of docs/clients.md in several processes against each fault, and prints the longest outages.
// CLUSTER_NETWORK must be a network namespace that can reach the cluster's pods and Services.
//
// node bench/run.ts test/e2e/clients [OPTIONS]
//   --clients LIST  Comma-separated regular expressions that select clients, such as go,ioredis.
//   --faults LIST   Comma-separated regular expressions that select faults.
//   --processes N   Processes per client before the fault. The same number starts during it.
//   --together N    Clients that run at the same time. Too many overload a small machine.
//   --times N       Repetitions of each fault.
//   --seconds N     Start no fault after this time, for example on a shared cluster.
//   --keep          Save the results in the record, from which `npm run docs` generates the table.
//   --load          Add a background load of about 2,000 writes per second.
//
// The Java clients need Java 25 and Maven. StackExchange.Redis needs the .NET SDK 10, and DOTNET_CLIENTS must name a folder
// with its assemblies, such as the output of `dotnet publish`.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { NODE_IMAGE } from '../../../src/constructs/kube/images.js';
import { testedCommit } from '../../support/commit.js';
import { Deployment } from '../cluster/support/deployment.js';
import { NodeAgents } from '../cluster/support/node-agents.js';
import { synthesized } from '../cluster/support/synth.js';
import { availableOf, catalogue, TOPOLOGY } from './catalogue.js';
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
    },
  });
  const isChosen = (name: string, words: string) => words.split(',').some((word) => new RegExp(word).test(name));
  const countings = await availableOf((await catalogue()).filter(({ name }) => isChosen(name, values.clients)));
  if (values.keep && values.times !== '1') throw new Error('--keep is for one trial of each fault');
  const began = performance.now();
  const deployment = await Deployment.create(await synthesized(`${TOPOLOGY}.yaml`), 'clients');
  const agents = new NodeAgents();
  const outcomes: ClientOutcome[] = [];
  try {
    await agents.start(NODE_IMAGE);
    await deployment.apply();
    await deployment.ready(180);
    await deployment.client.start();
    const tested = { version: await deployment.engineVersion(), commit: testedCommit() };
    const within = await networkOf(deployment);
    // Finish each client's row before the next one, so that running out of time drops whole rows.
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
      if (values.keep) keep(found.map((outcome) => ({ ...outcome, ...tested })));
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

/** Merges outcomes into the record, replacing earlier ones for the same client and fault. */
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
