import { labels as labelsOf } from '../../../../src/contract/names.js';
import type { Answers } from './fake-kubectl.js';
import { observed } from './observed.js';

export const GET_PODS = 'get pods,statefulsets';

export const json = (value: unknown) =>
  JSON.stringify(value, (_, each) => (typeof each === 'number' && !Number.isFinite(each) ? String(each) : each));

/** Returns the kubectl replies for a cluster in the observed state. */
export function cluster(observation = observed()): Answers {
  const labels = labelsOf('cache', 'server');
  const items = [
    ...observation.sets.map(({ name, replicas }) => ({
      kind: 'StatefulSet',
      metadata: { name, labels, annotations: { 'cdk8s-redis-sentinel/library-version': '1.2.3' } },
      spec: { replicas, template: { spec: { containers: [] } } },
    })),
    ...observation.pods.map(({ name, node }) => ({
      kind: 'Pod',
      metadata: { name, namespace: 'caches', labels },
      spec: { nodeName: node },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    })),
    {
      kind: 'Pod',
      metadata: { name: 'cache-verify-1-x', labels: labelsOf('cache', 'verification') },
      spec: {},
    },
  ];
  const answers = observation.pods.map(({ name, agent, silence }) => [
    `exec ${name} `,
    agent ? { out: json(agent) } : { err: `Error from server: ${silence}\n`, code: 1 },
  ]);
  const none = { out: json({ items: [] }) };
  return {
    [GET_PODS]: { out: json({ items }) },
    'get events': none,
    'get services': none,
    'get cronjobs': none,
    'get statefulsets,configmaps': none,
    ...Object.fromEntries(answers),
  };
}
