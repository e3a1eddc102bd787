// @module-tag long
import { expect, it, onTestFinished } from 'vitest';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { workspace } from './examples/support.js';
import type { Deployment } from './support/deployment.js';
import { execute, within } from './support/environment.js';
import type { KubeObject, Service } from './support/objects.js';
import { statusOf } from './support/status.js';
import { Pending, until } from './support/wait.js';

const FILE = 'name: shop\nmemory: 128Mi\nauth: { secret: { name: shop-auth } }\n';
const { CLUSTER_NETWORK } = process.env;

/** Waits until the output of `status` matches, and returns its exit code. */
function shows({ kubectl }: Deployment, pattern: RegExp) {
  return until(`status with ${pattern}`, within(40), async () => {
    const { text, code } = statusOf('shop', kubectl, '--timeout', `${within(8)}s`);
    return pattern.test(text) ? { code } : new Pending(text);
  });
}

it('status names clusterDomain if that key is wrong', async () => {
  const { topology } = await workspace('domain', `${FILE}clusterDomain: other.example\n`);
  await topology.apply();
  expect(await shows(topology, /to fix: .*`clusterDomain`/)).toEqual({ code: 1 });
});

it('status names runAsUser if the volumes belong to another user', async () => {
  const { topology } = await workspace('owner', FILE);
  await topology.apply();
  await topology.ready(120);
  // The kubelet would change the files' permissions for a new fsGroup.
  await topology.apply(
    objectsOf(`${FILE}pod: { securityContext: { runAsUser: 1234, fsGroup: 999 } }\n`) as unknown as KubeObject[],
  );
  expect(await shows(topology, /to fix: .*runAsUser/)).toEqual({ code: 1 });
});

it.runIf(CLUSTER_NETWORK)('status names the cause if pods cannot reach their own Services', async () => {
  const { topology } = await workspace('hairpin', FILE);
  await topology.apply();
  await topology.ready(120);
  const table = `ip ${topology.kubectl.namespace}`;
  const nft = (command: string) => execute('nsenter', [`--net=${CLUSTER_NETWORK}`, 'nft', command]);
  await nft(`add table ${table}; add chain ${table} hairpin { type filter hook prerouting priority raw; }`);
  onTestFinished(async () => void (await nft(`delete table ${table}`)));
  for (const { metadata, status } of await topology.pods()) {
    const { spec } = await topology.kubectl.get<Service>('service', metadata.name);
    await nft(`add rule ${table} hairpin ip saddr ${status.podIP} ip daddr ${spec.clusterIP} drop`);
  }
  expect(await shows(topology, /hairpin traffic.*\n.*hairpinMode/)).toEqual({ code: 1 });
});
