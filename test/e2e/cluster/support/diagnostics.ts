import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AGENT_PORT } from '../../../../src/contract/ports.js';
import { admitApiServer } from './api-server.js';
import type { Deployment } from './deployment.js';
import { resultsFolder, root } from './environment.js';
import type { Kubectl } from './kubectl.js';
import { containersOf, type Pod } from './objects.js';

/** Runs part of a test. If it fails, saves the pods, events and logs, and adds their location to the error. */
export async function withDiagnostics<T>(deployments: readonly Deployment[], part: () => Promise<T>): Promise<T> {
  try {
    return await part();
  } catch (error) {
    const folders = await Promise.all(deployments.map((deployment) => collect(deployment)));
    // Vitest prints the errors only at the end, so an interrupted run would lose them.
    for (const folder of folders) writeFileSync(join(folder, 'error.txt'), `${(error as Error).stack}\n`);
    (error as Error).message += `\n(pods, events and logs: ${folders.join(' ')})`;
    throw error;
  }
}

type Save = (file: string, args: readonly string[]) => Promise<void>;

/** Saves the pods, events and logs of a topology, and returns their folder. */
export async function collect(deployment: Deployment): Promise<string> {
  const { kubectl, client } = deployment;
  const folder = join(resultsFolder(), 'failures', `${kubectl.namespace}-${Date.now()}`);
  mkdirSync(folder, { recursive: true });
  const save: Save = async (file, args) => {
    const { stdout, stderr } = await kubectl.attempt(args, { timeout: 20_000 });
    if (stdout || stderr) writeFileSync(join(folder, file), stdout + stderr);
  };
  await save('pods.txt', ['get', 'pods', '-o', 'wide']);
  await save('objects.yaml', [
    'get',
    'pods,services,statefulsets,jobs,pvc,networkpolicies,endpointslices',
    '-o',
    'yaml',
  ]);
  await save('events.txt', ['get', 'events', '--sort-by=.lastTimestamp']);
  await saveLogs(kubectl, save);
  await saveStatus(deployment, folder, save);
  writeFileSync(join(folder, 'observation.json'), await client.observe().then(JSON.stringify, String));
  return folder;
}

const ASK = readFileSync(join(root, 'test/e2e/faults/scripts/ask.sh'), 'utf8');

/** Saves each agent's status and metrics, and each server's latency events of 100 ms or more. */
async function saveStatus(deployment: Deployment, folder: string, save: Save): Promise<void> {
  const { kubectl } = deployment;
  await admitApiServer(kubectl, AGENT_PORT).catch(() => {});
  const pods = await kubectl.list<Pod>('pods').catch(() => []);
  for (const { metadata, spec } of pods) {
    const { name } = metadata;
    const has = (container: string) => containersOf(spec).some((own) => own.name === container);
    if (has('redis')) {
      const latency = deployment.script(name, 'redis', ASK, ['LATENCY', 'LATEST'], 20_000);
      writeFileSync(join(folder, `${name}.stalls.txt`), await latency.catch(String));
    }
    if (!has('agent')) continue;
    const proxied = `/api/v1/namespaces/${kubectl.namespace}/pods/${name}:${AGENT_PORT}/proxy`;
    for (const what of ['status', 'metrics']) await save(`${name}.${what}.txt`, ['get', '--raw', `${proxied}/${what}`]);
  }
}

async function saveLogs(kubectl: Kubectl, save: Save): Promise<void> {
  const pods = await kubectl.list<Pod>('pods').catch(() => []);
  for (const pod of pods) {
    for (const { name } of containersOf(pod.spec)) {
      const log = ['logs', pod.metadata.name, '-c', name, '--timestamps', '--tail=-1'];
      await save(`${pod.metadata.name}.${name}.log`, log);
      const status = [...(pod.status.containerStatuses ?? []), ...(pod.status.initContainerStatuses ?? [])];
      if (status.some((container) => container.name === name && container.restartCount > 0)) {
        await save(`${pod.metadata.name}.${name}.previous.log`, [...log, '--previous']);
      }
    }
  }
}
