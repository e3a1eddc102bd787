import { onTestFinished } from 'vitest';
import { IMAGES } from '../../../../src/contract/versions/images.js';
import { objectsOf } from '../../../unit/cli/diff/topologies.js';
import { Deployment } from '../support/deployment.js';
import { collect } from '../support/diagnostics.js';
import { Shell } from '../support/documented.js';
import { provideImages } from '../support/images.js';
import type { Kubectl } from '../support/kubectl.js';
import type { KubeObject } from '../support/objects.js';
import { plainRedis } from '../support/old-redis.js';
import { RenderedTopology } from '../support/rendered-topology.js';

/** Creates the namespace and the Secrets for the text of a topology file, without applying the topology. */
export function prepare(purpose: string, file: string): Promise<Deployment> {
  const objects = objectsOf(file) as unknown as KubeObject[];
  return Deployment.create(RenderedTopology.from(objects, purpose), `docs-${purpose}`);
}

/** Saves the pods, events and logs of these topologies if the current test fails. */
export function diagnose(...deployments: readonly Deployment[]): void {
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail')
      console.log('Pods, events and logs:', await Promise.all(deployments.map(collect)));
  });
}

/** Like `prepare`, with a shell. The namespace is deleted when the current test finishes. */
export async function workspace(purpose: string, file: string): Promise<{ topology: Deployment; shell: Shell }> {
  const topology = await prepare(purpose, file);
  // These hooks run in reverse order.
  onTestFinished(() => topology.delete());
  diagnose(topology);
  return { topology, shell: new Shell(topology.kubectl.namespace) };
}

/** Starts a standalone Redis as a Deployment and a Service, with the key `password` of a Secret as its password. */
export async function startRedis(kubectl: Kubectl, name: string, secret: string, options = ''): Promise<void> {
  await provideImages([IMAGES.redis]);
  await kubectl.apply([plainRedis(name, { name: secret, key: 'password' }, IMAGES.redis, options)]);
  await kubectl.run(['expose', 'deployment', name, '--port=6379']);
  await kubectl.run(['rollout', 'status', `deployment/${name}`]);
}

/** Returns a command that runs a script in a pod of `startRedis`, which reaches Services as an application does. */
export function inPod(name: string, script: string, flags = ''): string {
  return `kubectl exec ${flags} deployment/${name} -- sh -ec '${script.replaceAll("'", "'\\''")}'`;
}

/** Returns a command that runs redis-cli, with the password, in a pod of `startRedis`. */
export function redisCli(name: string, words: string): string {
  return inPod(name, `REDISCLI_AUTH=$REDIS_PASSWORD timeout 10 redis-cli -e ${words}`);
}

export const podIds = async (deployment: Deployment) => (await deployment.pods()).map(({ metadata }) => metadata.uid);
