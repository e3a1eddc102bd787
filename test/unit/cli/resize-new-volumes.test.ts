import { expect, test } from 'vitest';
import type { KubeObject, Workload } from '../../../src/cli/shared/kubernetes.js';
import { labels } from '../../../src/contract/names.js';
import { objectsOf } from './diff/topologies.js';
import { type Answers, FakeKubectl } from './support/fake-kubectl.js';
import { type Deviation, observed } from './support/observed.js';
import { cluster } from './support/observed-cluster.js';

const FAST = 'persistence: { size: 8Gi, storageClass: fast }';
const list = (items: readonly object[]) => ({ out: JSON.stringify({ items }) });

/** The state of one pod's volume. `typo` is an unbound PVC of another class, and `none` is a pod without a PVC. */
type Volume = 'old' | 'new' | 'unbound' | 'typo' | 'deleting' | 'none';

/** Returns the StatefulSet, PVCs and pods of a cluster whose volumes are in these states, by ordinal. */
function state(volumes: readonly Volume[], text = FAST): KubeObject[] {
  const set = objectsOf(text).find(({ kind }) => kind === 'StatefulSet') as Workload;
  const metadata = (name: string, uid: string) => ({
    name,
    uid,
    namespace: 'caches',
    labels: labels('cache', 'server'),
  });
  const objects = volumes.flatMap((volume, i) => {
    const claimName = `data-cache-${i}`;
    const isBound = volume !== 'unbound' && volume !== 'typo';
    const storageClassName = { new: 'fast', unbound: 'fast', typo: 'fsat' }[volume as string] ?? 'slow';
    const claim = {
      kind: 'PersistentVolumeClaim',
      metadata: {
        ...metadata(claimName, `${storageClassName}-${i}`),
        resourceVersion: '7',
        deletionTimestamp: volume === 'deleting' ? '2027-01-01T00:00:00Z' : undefined,
      },
      spec: { storageClassName, resources: { requests: { storage: '8Gi' } } },
      status: { phase: isBound ? 'Bound' : 'Pending' },
    };
    const pod = {
      kind: 'Pod',
      metadata: metadata(`cache-${i}`, `pod-${volume}-${i}`),
      spec: { volumes: volume === 'none' ? [] : [{ persistentVolumeClaim: { claimName } }] },
      status: { conditions: [{ type: 'Ready', status: isBound ? 'True' : 'False' }] },
    };
    return volume === 'none' ? [pod] : [claim, pod];
  });
  return [{ ...set, spec: { ...set.spec, replicas: volumes.length } }, ...objects] as KubeObject[];
}

/**
 * Runs `resize --new-volumes`, and returns its deletions and evictions.
 * @param states the state for the plan, and then the state at each poll
 */
async function resize([first = [], ...polls]: KubeObject[][], deviation: Deviation = {}, more: Answers = {}) {
  const answers = {
    'get statefulsets,persistentvolumeclaims': list(first),
    'get persistentvolumeclaims,pods': polls.map(list),
    'get pods -l': list(first.filter(({ kind }) => kind === 'Pod')),
    'get storageclasses': list(['slow', 'fast'].map((name) => ({ metadata: { name } }))),
    'config view': {},
    delete: {},
    create: {},
    ...cluster(observed(deviation)),
    ...more,
  };
  const kubectl = new FakeKubectl(answers, { 'cache.yaml': FAST });
  const result = await kubectl.run('resize', 'cache.yaml', '--new-volumes', '--yes', '--timeout', '1s');
  const changes = kubectl.calls
    .filter(({ words }) => /^(delete|create)$/.test(words[0] ?? ''))
    .map(({ words, stdin }) => {
      if (words[1] !== '--raw') return `${words[0]} the StatefulSet`;
      const body = JSON.parse(stdin ?? '');
      return Object.values((body.deleteOptions ?? body).preconditions).join('@');
    });
  return { ...result, changes };
}

const ALL_OLD = state(['old', 'old', 'old']);
const PROGRESS = [state(['old', 'old', 'new']), state(['old', 'new', 'new']), state(['new', 'new', 'new'])];

test('each volume is deleted by its UID, after the previous one has been refilled', async () => {
  const before = state(['old', 'old', 'old'], 'persistence: { size: 8Gi, storageClass: slow }');
  const { status, stdout, changes } = await resize([before, ALL_OLD, ...PROGRESS]);
  expect(changes).toEqual([
    'delete the StatefulSet',
    'create the StatefulSet',
    ...[2, 1, 0].flatMap((i) => [`slow-${i}`, `pod-old-${i}`]),
  ]);
  expect(stdout).not.toContain('kubectl delete');
  expect(status).toBe(0);
});

test.each([
  ['is never bound', state(['old', 'old', 'unbound'])],
  ['is not there yet, and the old pod is still ready', state(['old', 'old', 'deleting'])],
  [
    'has another class than the manifests',
    state(['old', 'old', 'old']).map((one) => ({ ...one, metadata: { ...one.metadata, uid: 'other' } })),
  ],
])('no second volume is deleted if the first new volume %s', async (_, after) => {
  expect(await resize([ALL_OLD, ALL_OLD, after])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('no further volume was deleted'),
    changes: ['slow-2', 'pod-old-2'],
  });
});

const OLD_DATA = { type: 'OldDataKept', reason: 'Kept', message: 'A copy is kept.' };
test.each<[string, Deviation, RegExp]>([
  ['a replica is in a full sync', { servers: { 2: { syncing: true } } }, /full sync/],
  ['an agent does not reply', { agents: { 1: null } }, /not healthy/],
  ['a volume has a kept copy', { agents: { 0: { conditions: [OLD_DATA as never] } } }, /cache-0 has files/],
])('no volume is deleted while %s', async (_, deviation, message) => {
  const result = await resize([PROGRESS[0] ?? [], ...PROGRESS], deviation);
  expect(result).toMatchObject({ status: 1, stderr: expect.stringMatching(message), changes: [] });
});

test.each<[string, KubeObject[], Answers, RegExp]>([
  ['a StorageClass that does not exist', ALL_OLD, { 'get storageclasses': list([]) }, /fast does not exist/],
  ['a single server', state(['old']), {}, /at least two running servers/],
  ['a stopped topology', state([]), {}, /Remove `stopped`/],
])('nothing is changed for %s', async (_, objects, more, message) => {
  const result = await resize([objects, objects], {}, more);
  expect(result).toMatchObject({ status: 1, stderr: expect.stringMatching(message), changes: [] });
});

test.each<[string, Volume, string[]]>([
  ['an unbound PVC of a misspelt class', 'typo', ['fsat-2@7', 'pod-typo-2']],
  ['a deleted PVC whose pod was not evicted', 'deleting', ['pod-deleting-2']],
])('a second run continues after %s', async (_, volume, first) => {
  const halfway = state(['old', 'old', volume]);
  expect(await resize([halfway, halfway, ...PROGRESS])).toMatchObject({
    status: 0,
    changes: [...first, 'slow-1', 'pod-old-1', 'slow-0', 'pod-old-0'],
  });
});

test('a late run deletes no volume that another run has replaced', async () => {
  expect(await resize([ALL_OLD, state(['new', 'new', 'new'])])).toMatchObject({ status: 0, changes: [] });
});

test('pods that get their first volume are restarted only after the previous one is in sync', async () => {
  const none = state(['none', 'none', 'none']);
  expect(await resize([none, none, state(['none', 'none', 'new']), state(['none', 'unbound', 'new'])])).toMatchObject({
    status: 1,
    changes: ['pod-none-2', 'pod-none-1'],
  });
});
