import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { availableOf, catalogue, dotnetClients, javaClients, TOPOLOGY } from '../clients/catalogue.js';
import type { Counting } from '../clients/counting.js';
import { FAULTS, NODE_LOST } from '../clients/faults.js';
import { DOTNET_CLIENTS } from '../clients/programs/dotnet.js';
import { hasJava } from '../clients/programs/java.js';
import { clientTable } from '../clients/record.js';
import { networkOf, tryFault } from '../clients/suite.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { canControlNodes, within } from './support/environment.js';
import { NodeAgents } from './support/node-agents.js';
import { synthesized } from './support/synth.js';

/** The number of processes per client that run before the fault. The same number starts during it. */
const PROCESSES = 2;

/**
 * Extra time, because all clients run at once and compete with the servers for CPU. A single client meets its limit
 * without it.
 */
const TOGETHER_MS = 1000;

const short = (await catalogue()).filter(({ isShort }) => isShort);

describe.skipIf(!process.env.CLUSTER_NETWORK)('the client snippets of docs/clients.md (CLUSTER_NETWORK)', () => {
  let countings: ReadonlyMap<string, Counting>;
  let deployment: Deployment;
  let network: readonly string[];

  beforeAll(async () => {
    // Compile the Go client before measuring anything.
    countings = await availableOf(short);
    deployment = await Deployment.create(await synthesized(`${TOPOLOGY}.yaml`), 'clients');
    await deployment.apply();
    await deployment.ready(120);
    await deployment.client.start();
    network = await networkOf(deployment);
  });

  afterAll(() => deployment?.delete());

  // The next tests measure only the available clients, so the report must count each missing one as skipped.
  it.for(short)('include $name', ({ name }, { skip }) => {
    skip(!countings.has(name), `${name} is not available`);
    expect(countings.get(name)?.command).toBeDefined();
  });

  for (const fault of FAULTS) {
    const { name, isOfNode, bound } = fault;
    if (!bound) continue;
    it.skipIf(isOfNode && !canControlNodes)(`recover in time: ${name}${isOfNode ? ' (FAULTS)' : ''}`, () =>
      withDiagnostics([deployment], async () => {
        const props = { deployment, agents: new NodeAgents(), countings, processes: PROCESSES, within: network };
        const outcomes = await tryFault(fault, props);
        console.log(`${name}\n${clientTable(outcomes)}`);
        const limitOf = (client: string) =>
          within(
            bound(deployment.manifest.downAfter) + (short.find((one) => one.name === client)?.extra ?? 0) + TOGETHER_MS,
          );
        const late = outcomes.filter(
          ({ client, running, starting }) => Math.max(...running, ...starting) > limitOf(client),
        );
        expect(late).toEqual([]);
      }),
    );
  }

  // Through the Sentinels, Spring Boot does not recover from this fault at all.
  for (const { title, isThere, clients } of [
    { title: 'Java clients (FAULTS, Java 25 and Maven)', isThere: hasJava, clients: javaClients },
    { title: '.NET clients (FAULTS and DOTNET_CLIENTS)', isThere: DOTNET_CLIENTS.length > 0, clients: dotnetClients },
  ]) {
    it.skipIf(!canControlNodes || !isThere)(`recover in time from the loss of the master's node: ${title}`, () =>
      withDiagnostics([deployment], async () => {
        const recommended = clients().filter(({ name }) => !name.endsWith('Sentinels'));
        const countings = await availableOf(recommended);
        expect([...countings.keys()]).toEqual(recommended.map(({ name }) => name));
        const props = { deployment, agents: new NodeAgents(), countings, processes: 1, within: network };
        const outcomes = await tryFault(NODE_LOST, props);
        console.log(clientTable(outcomes));
        const limit = within(deployment.manifest.downAfter + 3000);
        expect(outcomes.filter(({ running, lost }) => lost > 0 || Math.max(...running) > limit)).toEqual([]);
      }),
    );
  }
});
