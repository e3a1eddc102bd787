import { describe, expect, test } from 'vitest';
import type { Kubectl } from '../../../src/cli/shared/kubectl.js';
import {
  isServerSet,
  type KubeObject,
  type Pod,
  referencesOf,
  templateOf,
  type Workload,
} from '../../../src/cli/shared/kubernetes.js';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { describePodProblem } from '../../../src/cli/shared/pod-problem.js';
import { evaluate } from '../../../src/cli/status/evaluate.js';
import { observeObjects } from '../../../src/cli/status/objects.js';
import type { Observation, ObservedPod } from '../../../src/cli/status/observation.js';
import { deploymentFindings } from '../../../src/cli/status/routing-findings.js';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { SUMMARY_ANNOTATION } from '../../../src/constructs/topology/summary.js';
import {
  INSTANCE,
  type Labels,
  labels as labelsOf,
  MANAGED_BY,
  POD_NAME_LABEL,
  selector,
} from '../../../src/contract/names.js';
import { SCRAPED } from '../constructs/scraped.js';
import { type Deviation, observed } from './support/observed.js';

const { objects: MANIFEST } = topologyManifest({
  name: 'cache',
  file: '',
  props: {
    name: 'cache',
    auth: Auth.fromSecret(),
    access: { master: true, read: true },
    backup: { schedule: '0 3 * * *', to: 's3:bucket/redis', continuous: true },
    network: SCRAPED,
    metrics: { monitor: { kind: 'ServiceMonitor' }, rules: true, dashboard: true },
  },
});
const idOf = ({ kind, metadata }: KubeObject) => `${kind} ${metadata.name}`;
const MOUNTED = MANIFEST.flatMap((object) => referencesOf(templateOf(object)?.spec));
const SECRETS = ['cache-auth', 'cache-internal-auth', 'cache-backup', 'cache-backup-auth'].map((name): KubeObject => {
  const keys = MOUNTED.filter((one) => one.kind === 'Secret' && one.name === name).flatMap((one) => one.keys);
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name },
    data: Object.fromEntries(keys.map((key) => [key, 'eA=='])),
  };
});

type Change = (object: KubeObject) => KubeObject | undefined;
const without = (id: string) => (object: KubeObject) => (idOf(object) === id ? undefined : object);
const patched = (id: string, fields: object) => (object: KubeObject) =>
  idOf(object) === id ? { ...object, ...fields, spec: { ...(object.spec as object), ...fields } } : object;

function podsOf({ kind, metadata, spec }: Workload, isReady: boolean): Pod[] {
  if (kind !== 'StatefulSet' && kind !== 'Deployment') return [];
  return Array.from({ length: spec.replicas ?? 1 }, (_, ordinal) => {
    const name = `${metadata.name}-${ordinal}`;
    const labels = { ...spec.template.metadata?.labels, [POD_NAME_LABEL]: name };
    const status = { conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }] };
    return { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec: spec.template.spec, status };
  });
}

/** Judges a cluster that has the manifest's objects after `change`, and the pods that its controllers would create. */
async function findings(
  change: Change,
  more: { deviation?: Deviation; forbidden?: string; unknown?: string; isReady?: boolean } & Partial<Observation> = {},
) {
  const { deviation, forbidden, unknown, isReady = true, ...observation } = more;
  const objects = [...MANIFEST, ...SECRETS].flatMap((object) => change(object) ?? []);
  const run = async (words: string[]) => {
    const wanted = words.map((word) => word.replace(/(\.[^/]*)?\//, ' '));
    if (wanted.some((id) => id.startsWith(`${forbidden} `))) throw new Error('Error from server (Forbidden)');
    if (wanted.some((id) => id.startsWith(`${unknown} `))) throw new Error("the server doesn't have a resource type");
    return JSON.stringify({ items: objects.filter((object) => wanted.includes(idOf(object))) });
  };
  const pods = (objects as Workload[]).flatMap((object) => podsOf(object, isReady));
  const listed = [...objects.filter(({ kind }) => kind === 'StatefulSet'), ...pods];
  const seen = await observeObjects('cache', listed, { run } as unknown as Kubectl, {});
  return evaluate({ ...observed(deviation), objects: seen, target: { namespace: 'shop' }, ...observation }).findings;
}

const texts = async (...args: Parameters<typeof findings>) => (await findings(...args)).map(({ message }) => message);
const unchanged: Change = (object) => object;

test('a complete topology has no findings', async () => {
  expect(await findings(unchanged)).toEqual([]);
});

// Only Jobs that have already finished mount the programs that generate Secrets.
const LASTING = [...MANIFEST, ...SECRETS].map(idOf).filter((id) => !/^(Job |ConfigMap .*-auth-)/.test(id));

test.each(LASTING)('a deleted %s is the only finding', async (id) => {
  expect(await texts(without(id))).toEqual([`${id} is missing.`]);
});

describe('an object with other labels', () => {
  const relabelled = (id: string | undefined, change: (labels: Labels) => Labels) => (object: KubeObject) =>
    id === undefined || idOf(object) === id
      ? { ...object, metadata: { ...object.metadata, labels: change(object.metadata.labels ?? {}) } }
      : object;

  test.each<[string, string, (labels: Labels) => Labels]>([
    ['NetworkPolicy cache-servers', 'kubectl apply', () => ({})],
    ['ConfigMap cache-client', 'another topology', () => labelsOf('other')],
    ['ServiceAccount cache-servers', 'Helm', (labels) => ({ ...labels, 'app.kubernetes.io/name': 'shop' })],
    ['Service cache-master', 'a release of the same name', () => ({ [INSTANCE]: 'cache' })],
    ['Deployment cache-archive', 'an application', () => ({ app: 'archive' })],
  ])('is reported if it is the %s, taken over by %s', async (id, _, change) => {
    expect(await findings(relabelled(id, change))).toMatchObject([
      { kind: 'error', message: `Another application has taken over ${id}, which the topology needs.` },
    ]);
  });

  test('is not reported if a deployment tool has set its own labels', async () => {
    const change = (labels: Labels) => ({ ...labels, [INSTANCE]: 'application', [MANAGED_BY]: 'Helm' });
    expect(await findings(relabelled(undefined, change))).toEqual([]);
  });
});

test.each([
  ['NetworkPolicy cache-servers', 'podSelector'],
  ['NetworkPolicy cache-proxy', 'podSelector'],
  ['PodDisruptionBudget cache-servers', 'selector'],
])("the %s is reported if an apply has merged an application's selector into it", async (id, field) => {
  const matchLabels = { ...selector('cache'), app: 'shop' };
  expect(await findings(patched(id, { [field]: { matchLabels } }))).toMatchObject([
    { message: expect.stringContaining(`taken over ${id},`), fix: expect.stringContaining('delete these objects') },
  ]);
});

test('an object whose kind is unknown gets the advice to install its CRD', async () => {
  expect(await findings(unchanged, { unknown: 'ServiceMonitor' })).toMatchObject([
    {
      fix: expect.stringMatching(
        /^Install the operator that has the CRDs for ServiceMonitor \(monitoring.coreos.com\)\. Apply/,
      ),
    },
  ]);
});

test('a Deployment without pods gets a command that selects no other object', () => {
  const found = MANIFEST.filter((object) => idOf(object) === 'Deployment cache-proxy');
  const [finding] = deploymentFindings({ inventory: [], unreadable: {}, found, pods: [] });
  expect(finding?.fix).toBe('kubectl describe deployment cache-proxy');
});

test.each(['StatefulSet cache', 'Deployment cache-proxy', 'Deployment cache-archive'])(
  '%s scaled to zero is the only finding',
  async (id) => {
    expect(await texts(patched(id, { replicas: 0 }))).toEqual([`${id} is scaled to 0.`]);
  },
);

test('a StatefulSet with too many pods is reported instead of its surplus pods', async () => {
  const { pods } = observed();
  const problem = { kind: 'without-node', why: "3 node(s) didn't match pod anti-affinity rules" } as const;
  const surplus = {
    ...(pods[0] as ObservedPod),
    name: 'cache-3',
    node: undefined,
    ready: false,
    agent: undefined,
    problem,
  };
  expect(await findings(patched('StatefulSet cache', { replicas: 4 }), { pods: [...pods, surplus] })).toMatchObject([
    {
      message: expect.stringContaining('is scaled to 4, but the topology has 3 servers'),
      fix: expect.stringContaining('kubectl -n shop scale statefulset cache --replicas=3'),
    },
  ]);
});

test('the proxies may be scaled up', async () => {
  expect((await texts(patched('Deployment cache-proxy', { replicas: 9 }))).join()).not.toContain('scaled');
});

test('a topology that was moved out of its own namespace gets a warning', async () => {
  const { objects } = topologyManifest({ name: 'cache', file: '', props: { name: 'cache', namespace: 'original' } });
  const summary = objects.find(isServerSet)?.metadata.annotations?.[SUMMARY_ANNOTATION] ?? '';
  const runningIn = (namespace: string) => (object: KubeObject) => {
    const annotations = { ...object.metadata.annotations, [SUMMARY_ANNOTATION]: summary };
    return isServerSet(object) ? { ...object, metadata: { ...object.metadata, namespace, annotations } } : object;
  };
  expect(await texts(runningIn('original'))).toEqual([]);
  expect(await texts(runningIn('shop'))).toEqual([expect.stringContaining('synthesized for the namespace original')]);
});

test('an archiver that finds no master is reported, unless the servers are scaled to zero', async () => {
  const backups = {
    backup: { isSuspended: false, isOverdue: false },
    archive: { problem: 'No master was found' },
  } as Observation['backups'];
  expect(await texts(unchanged, { backups })).toEqual(['Recent writes are not archived: No master was found']);
  const scaledDown = patched('StatefulSet cache', { replicas: 0 });
  expect(await texts(scaledDown, { backups })).toEqual(['StatefulSet cache is scaled to 0.']);
});

test('a missing Secret hides the pods that wait for it, and comes with the command that creates it', async () => {
  const agent = { known: undefined, waiting: { agent: { reason: 'there is no password', since: 0 } } };
  const pod = { ready: false, problem: { kind: 'not-ready', containers: ['redis'] } } as const;
  const deviation = { agents: [agent, agent, agent], pods: [pod, pod, pod] };
  const [first, ...others] = await findings(without('Secret cache-auth'), { deviation, isReady: false });
  expect(first).toMatchObject({
    message: 'Secret cache-auth is missing.',
    fix: 'kubectl -n shop create secret generic cache-auth --from-file=password=FILE',
  });
  expect(others.filter(({ message }) => /cache-\d/.test(message))).toEqual([]);
});

test('the fix names the subfolder of dist/ that holds the manifests', () => {
  const service = { kind: 'Service', name: 'cache-0' };
  const objects = { inventory: [service], found: [], pods: [], unreadable: {} };
  const { findings } = evaluate({ ...observed(), objects, outputFolder: 'dist/prod/cache' });
  expect(findings[0]?.fix).toBe('Apply the manifests again: kubectl apply -f dist/prod/cache/');
});

test('the advice for a server that is down covers a lost node, whose logs cannot be read', () => {
  expect(evaluate(observed({ servers: { 1: null } })).findings[0]?.fix).toContain('runbooks.md#a-lost-node');
});

test('a missing object does not hide an unrelated fault', async () => {
  const deviation = { servers: { 1: null } };
  expect(await texts(without('Secret cache-auth'), { deviation })).toEqual([
    'Secret cache-auth is missing.',
    'The server of cache-1 is down.',
  ]);
});

test.each([{ other: 'eA==' }, { password: '' }])('a Secret with the data %o lacks its key', async (data) => {
  expect(await texts(patched('Secret cache-auth', { data }))).toEqual([
    'Secret cache-auth has no value for the key password.',
  ]);
});

test('a Service with a wrong selector is the cause of its failed connection', async () => {
  const connections = { pod: 'cache-0', tests: [{ service: 'cache-master', port: 6379, problem: 'ECONNREFUSED' }] };
  expect(await texts(patched('Service cache-master', { selector: { app: 'other' } }), { connections })).toEqual([
    'Service cache-master has no endpoints, because its selector matches no pod.',
  ]);
  expect(await texts(unchanged, { connections })).toEqual([
    'A new connection from cache-0 to Service cache-master, port 6379, failed: ECONNREFUSED.',
  ]);
});

test('Sentinels that return a dead address are reported once', async () => {
  const tests = [0, 1, 2].map((i) => ({ service: `cache-${i}`, port: 26379, master: '10.0.0.1:6379', problem: 'x' }));
  expect(await texts(unchanged, { connections: { pod: 'cache-0', tests } })).toEqual([
    'The Sentinel of cache-0 sends clients to 10.0.0.1:6379, where new connections fail: x.',
  ]);
});

test('a kind that the user may not read is a warning, and the other kinds are still checked', async () => {
  expect(await findings(without('ServiceAccount cache-servers'), { forbidden: 'Secret' })).toMatchObject([
    { kind: 'error', message: 'ServiceAccount cache-servers is missing.' },
    { kind: 'warning', message: expect.stringContaining('permission to read them: Secret') },
  ]);
});

describe('a pod that cannot be scheduled', () => {
  const PREEMPTION = 'no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful.';

  test.each([
    ["3 node(s) didn't match Pod's node affinity/selector", 'pod.nodeSelector'],
    ["1 node(s) had untolerated taint {a: b}, 2 node(s) didn't match pod anti-affinity rules", 'spread: preferred'],
    ["1 Insufficient memory, 2 node(s) didn't match Pod's node affinity/selector", 'lower `memory`'],
    ['pod has unbound immediate PersistentVolumeClaims', 'StorageClass'],
    ['3 node(s) had untolerated taint {a: b}', 'pod.tolerations'],
    ["1 node(s) had untolerated taint(s), 2 node(s) didn't match pod anti-affinity rules", '#a-lost-node'],
  ])('because %s', (reason, fix) => {
    const why = `0/3 nodes are available: ${reason}`;
    expect(describePodProblem('cache-0', { kind: 'without-node', why: `${why}. ${PREEMPTION}` })).toEqual({
      message: `cannot be scheduled: ${why}`,
      fix: expect.stringContaining(fix),
      recreates: fix === 'StorageClass' ? 'pods-and-volumes' : 'pods',
    });
  });
});

test.each<Deviation>([
  { agents: { 0: { isSwitchingOver: true } } },
  { facts: { 0: { master: { replicasInSync: 0, minReplicas: 1 } } } },
])('a master that is still stopping with %j is not reported if the servers are scaled to zero', async (deviation) => {
  const { pods } = observed(deviation);
  expect(await texts(unchanged, { pods })).toHaveLength(1);
  const scaledDown = patched('StatefulSet cache', { replicas: 0 });
  expect(await texts(scaledDown, { pods })).toEqual(['StatefulSet cache is scaled to 0.']);
});

test('a missing master is a symptom of a scale to zero, but not of a scale to two', async () => {
  const { pods } = observed({ servers: { 0: { role: 'replica', priority: 100, linkUp: false } } });
  const scaledTo = (count: number) => texts(patched('StatefulSet cache', { replicas: count }), { pods });
  expect(await scaledTo(0)).toEqual(['StatefulSet cache is scaled to 0.']);
  expect(await scaledTo(2)).toContain('There is no master.');
});
