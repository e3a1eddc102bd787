import { NODE_IMAGE } from '../../../src/constructs/kube/images.js';
import { resultsFolder, runId } from '../cluster/support/environment.js';
import { deleteLeftovers } from '../cluster/support/global-setup.js';
import { NodeAgents } from '../cluster/support/node-agents.js';
import { summarize } from './results.js';

/** Starts the node agents. The returned teardown cleans up and prints the report. */
export default async function setup(): Promise<() => Promise<void>> {
  console.log(`faults: run ${runId()}, results in ${resultsFolder()}`);
  const agents = new NodeAgents();
  await agents.start(NODE_IMAGE);
  return async () => {
    await agents.stop();
    await deleteLeftovers();
    console.log(`\n${summarize()}\nhistories, logs and report in ${resultsFolder()}`);
  };
}
