import { expect, test } from 'vitest';
import { type Answers, FakeKubectl } from './support/fake-kubectl.js';
import { observed } from './support/observed.js';
import { cluster, json } from './support/observed-cluster.js';

const nodes = (...specs: object[]) => ({ out: json({ items: specs.map((spec) => ({ spec })) }) });
const CONTROL_PLANE = { taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] };
const FORBIDDEN = { err: 'Error from server (Forbidden): nodes is forbidden', code: 1 };

async function statusWith(placement: readonly string[], nodeList: Answers[string]) {
  const pods = Object.fromEntries(placement.map((node, ordinal) => [ordinal, { node }]));
  const kubectl = new FakeKubectl({ 'get nodes': nodeList, ...cluster(observed({ pods })) });
  const { verdict, findings } = JSON.parse((await kubectl.run('status', 'cache', '--json')).stdout);
  return { verdict, messages: findings.map(({ message }: { message: string }) => message) };
}

test.each<[string, string[], Answers[string], string]>([
  ['the master and a replica', ['a', 'a', 'b'], nodes({}, {}), 'cache-0 and cache-1 share the node a'],
  [
    'two replicas, without permission to list nodes',
    ['a', 'b', 'b'],
    FORBIDDEN,
    'cache-1 and cache-2 share the node b',
  ],
  ['all servers, although there are other nodes', ['a', 'a', 'a'], nodes({}, {}, {}), 'and cache-2 share the node a'],
])('status reports one node with %s', async (_, placement, nodeList, text) => {
  expect(await statusWith(placement, nodeList)).toEqual({
    verdict: 'healthy',
    messages: [expect.stringContaining(text)],
  });
});

test.each<[string, string[], Answers[string]]>([
  ['each server has its own node', ['a', 'b', 'c'], nodes({}, {}, {})],
  ['the cluster has one node', ['a', 'a', 'a'], nodes({})],
  ['the only other node is a control plane', ['a', 'a', 'a'], nodes({}, CONTROL_PLANE)],
  ['the cluster may have one node', ['a', 'a', 'a'], FORBIDDEN],
])('status reports no shared node if %s', async (_, placement, nodeList) => {
  expect(await statusWith(placement, nodeList)).toEqual({ verdict: 'healthy', messages: [] });
});
