// @module-tag long
// These examples need objects outside a namespace, so no other test may run at the same time.
import { expect, it, onTestFinished } from 'vitest';
import { NODE_IMAGE } from '../../../../src/constructs/kube/images.js';
import { TOPOLOGY } from '../../../../src/contract/names.js';
import { example } from '../../../repository/docs/support/examples.js';
import { CustomKinds } from '../support/custom-kinds.js';
import type { KubeObject } from '../support/objects.js';
import { podIds, workspace } from './support.js';

it('the shared alerts and the dashboard are applied', async () => {
  const { shell } = await workspace('monitoring', 'memory: 1Gi');
  const kinds = new CustomKinds();
  onTestFinished(() => kinds.remove());
  await kinds.provide([{ apiVersion: 'monitoring.coreos.com/v1', kind: 'PrometheusRule' } as KubeObject]);
  const apply = example('docs/fleets.md', 'monitoring.yaml', { '-n monitoring': `-n ${shell.namespace}` });
  expect((await shell.must(apply)).match(/^(prometheusrule|configmap).* created$/gm)).toHaveLength(2);
});

it('each command for a lost node releases a terminating pod', async () => {
  const { topology, shell } = await workspace('lost-node', 'memory: 1Gi');
  const { kubectl } = topology;
  const commands = [example('docs/runbooks.md', 'kubectl taint'), example('docs/runbooks.md', 'delete node')];
  await kubectl.run(['label', 'namespace', kubectl.namespace, 'pod-security.kubernetes.io/enforce-']);
  for (const [index, command] of commands.entries()) {
    // To the control plane, a Node without a kubelet is a machine that is powered off.
    const name = `${kubectl.namespace}-${index}`;
    await kubectl.create([
      { apiVersion: 'v1', kind: 'Node', metadata: { name }, spec: { unschedulable: true } } as KubeObject,
    ]);
    onTestFinished(async () => void (await kubectl.run(['delete', 'node', name, '--ignore-not-found'])));
    await kubectl.run(['run', name, `--image=${NODE_IMAGE}`, `--overrides={"spec":{"nodeName":"${name}"}}`]);
    expect(await shell.must(`kubectl delete pod ${name} --wait=false && kubectl get pod ${name}`)).toContain(
      'Terminating',
    );
    await shell.must(command.replace('NODE', name));
  }
  await shell.until('kubectl get pods', /No resources found/);
});

it("the documented drain evicts a server's pod", async () => {
  const { topology, shell } = await workspace('drain', 'memory: 256Mi');
  const { kubectl } = topology;
  await topology.apply();
  await topology.ready(180);
  const before = await podIds(topology);
  const node = await kubectl.run(['get', 'pod', `${topology.manifest.name}-0`, '-o', 'jsonpath={.spec.nodeName}']);
  onTestFinished(async () => void (await kubectl.run(['uncordon', node])));
  // The selector spares the cluster's own pods.
  await shell.must(example('docs/day-2.md', 'kubectl drain', { NODE: `${node} --pod-selector=${TOPOLOGY}` }));
  const after = await podIds(topology);
  expect(before.filter((id) => !after.includes(id))).toHaveLength(1);
});
