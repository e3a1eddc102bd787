import { NODE_IMAGE } from '../../../../src/constructs/kube/images.js';
import { namespaceOf, resultsFolder, runId } from './environment.js';
import { summarize } from './figures.js';
import { Kubectl } from './kubectl.js';
import { NodeAgents } from './node-agents.js';
import type { KubeObject } from './objects.js';

/** Starts the node agents. The returned teardown cleans up and prints the results. */
export default async function setup(): Promise<() => Promise<void>> {
  // The test files inherit both values through the environment.
  console.log(`cluster tests: run ${runId()}, results in ${resultsFolder()}`);
  const agents = new NodeAgents();
  await agents.start(NODE_IMAGE);
  return async () => {
    await agents.stop();
    await deleteLeftovers();
    console.log(`\n${summarize()}\nresults in ${resultsFolder()}`);
  };
}

/** Deletes this run's remaining namespaces. */
export async function deleteLeftovers(): Promise<void> {
  const kubectl = new Kubectl('default');
  const names = (await kubectl.list<KubeObject>('namespaces'))
    .filter(({ metadata }) => metadata.name.startsWith(namespaceOf('')) && !metadata.deletionTimestamp)
    .map(({ metadata }) => metadata.name);
  if (names.length > 0) await kubectl.run(['delete', 'namespace', ...names, '--wait=false']);
}
