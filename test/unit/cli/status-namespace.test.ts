import { describe, expect, test } from 'vitest';
import type { Kubectl } from '../../../src/cli/shared/kubectl.js';
import type { Pod } from '../../../src/cli/shared/kubernetes.js';
import { observeBlockedClients } from '../../../src/cli/status/blocked-clients.js';
import { evaluate } from '../../../src/cli/status/evaluate.js';
import { observeRefusals } from '../../../src/cli/status/refused-pods.js';
import { clientLabels, labels } from '../../../src/contract/names.js';
import { objectsOf } from './diff/topologies.js';
import { observed } from './support/observed.js';

const listing = (items: readonly object[]) =>
  ({ list: async () => items, listTopology: async () => [] }) as unknown as Kubectl;

/** Returns a topology's objects, with a server pod for each creation time. */
function deployed(file: string, times: readonly string[]) {
  const found = objectsOf(file).map((one) => ({ ...one, metadata: { ...one.metadata, uid: one.kind } }));
  const pods = times.map((creationTimestamp) => ({
    metadata: { creationTimestamp, labels: labels('cache', 'server') },
  }));
  return { found, pods: pods as Pod[], inventory: [], unreadable: {} };
}

describe('refused pods', () => {
  const [BEFORE, REFUSED_AT, AFTER] = ['2026-12-01T10:00:00Z', '2026-12-01T10:01:00Z', '2026-12-01T10:02:00Z'];
  const RATIO = 'memory max limit to request ratio per Container is 2, but provided ratio is 4.000000';
  const refusalsOf = (message: string, times: string[] = [], involvedObject: object = { uid: 'StatefulSet' }) => {
    const events = listing([{ message, involvedObject, lastTimestamp: REFUSED_AT }]);
    return observeRefusals('cache', deployed('access: { master: true }', times), events, {});
  };

  test.each([
    [
      RATIO,
      "Raise `resources.agent.requests.memory` and `resources.gateway.requests.memory` to at least the container's limit divided by 2.",
    ],
    [RATIO.replace('is 2', 'is 1500m'), 'and `resources.sentinel.requests.memory` to'],
    ['maximum memory usage per Container is 512Mi, but limit is 1Gi', 'Lower `memory` to at most 512Mi.'],
    ['minimum cpu usage per Container is 100m, but request is 50m', '`resources.agent.requests.cpu`'],
    ['failed quota: team: must specify limits.cpu for: agent,redis,sentinel', '`defaultCpuLimit`'],
    ['an unknown reason', 'kubectl describe statefulset/cache'],
  ])("status quotes '%s', and names the setting", async (message, fix) => {
    expect(evaluate({ ...observed({ there: 0 }), refusals: await refusalsOf(message) }).findings).toEqual([
      { kind: 'error', message: expect.stringContaining(message), fix: expect.stringContaining(fix) },
    ]);
  });

  test("the event of a Deployment's ReplicaSet counts", async () => {
    const message = 'minimum cpu usage per Container is 100m, but request is 50m';
    const refusals = await refusalsOf(message, [], { kind: 'ReplicaSet', name: 'cache-proxy-5d9c7' });
    expect(evaluate({ ...observed(), refusals }).findings[0]?.fix).toContain('`resources.proxy.requests.cpu`');
  });

  test('an event counts only while it explains a missing pod of its own workload', async () => {
    expect(await refusalsOf(RATIO, [BEFORE, BEFORE])).toHaveLength(1);
    expect(await refusalsOf(RATIO, [BEFORE, BEFORE, BEFORE])).toEqual([]);
    expect(await refusalsOf(RATIO, [BEFORE, AFTER])).toEqual([]);
    expect(await refusalsOf(RATIO, [], { uid: 'deleted', kind: 'StatefulSet', name: 'cache' })).toEqual([]);
  });
});

describe('a pod with the client ConfigMap', () => {
  const MOUNT = { containers: [], volumes: [{ configMap: { name: 'cache-client' } }] };

  async function isReported(file: string, podLabels: object, spec: object = MOUNT): Promise<boolean> {
    const objects = deployed(file, ['']);
    const metadata = { name: 'web-1', namespace: 'shop', labels: podLabels };
    const pod = { kind: 'Pod', metadata, spec, status: { phase: 'Running', podIP: '10.1.0.9' } };
    const blockedClients = await observeBlockedClients('cache', objects, listing([...objects.found, pod]), {});
    return evaluate({ ...observed(), blockedClients }).findings.some(({ message }) => message.includes('web-1'));
  }

  test.each([
    ['', true],
    ['profile: durable', true],
    ['network: { metrics: { namespaces: [shop] } }', true],
    ['network: { from: [{ ipBlock: { cidr: 192.168.0.0/16 } }] }', true],
    ['network: { from: [{ ipBlock: { cidr: 10.0.0.0/8 } }] }', false],
    ['network: { from: [{ podSelector: { matchLabels: { app: web } } }] }', false],
    ['network: open', false],
    ['network: none', false],
  ])("and without the label, beside a topology with '%s', is reported: %s", async (file, expected) => {
    expect(await isReported(file, { app: 'web' })).toBe(expected);
  });

  test('needs the label of the same topology, also for environment variables', async () => {
    const importing = (name: string) => ({ containers: [{ envFrom: [{ configMapRef: { name } }] }] });
    expect(await isReported('', clientLabels('cache'))).toBe(false);
    expect(await isReported('', clientLabels('other'), importing('cache-client'))).toBe(true);
    expect(await isReported('', {}, importing('other-client'))).toBe(false);
  });
});
