import { describe, expect, it, test } from 'vitest';
import type { KubeObject, Pvc } from '../../../src/cli/shared/kubernetes.js';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { type Answers, FakeKubectl } from './support/fake-kubectl.js';

const BEFORE = 'persistence: { size: 8Gi }\n';
const GET = 'get statefulsets,persistentvolumeclaims';
const MANAGED = [
  { manager: 'pipeline', operation: 'Apply' },
  { manager: 'kube-controller-manager', operation: 'Update', subresource: 'status' },
];

/** Returns a topology's StatefulSets and PVCs as the API server would list them. */
function items(text = BEFORE, managedFields: object[] = MANAGED): KubeObject[] {
  const { objects } = topologyManifest(parseTopology('shop.yaml', text));
  return (objects.filter(({ kind }) => kind === 'StatefulSet') as (KubeObject & Record<'spec', never>)[]).flatMap(
    (set) => {
      const { replicas, volumeClaimTemplates = [] } = set.spec as { replicas: number; volumeClaimTemplates?: Pvc[] };
      const live = {
        ...set,
        metadata: { ...set.metadata, namespace: 'caches', uid: 'x', resourceVersion: '7', managedFields },
        status: { replicas },
      };
      const claims = volumeClaimTemplates.flatMap((claim) =>
        Array.from({ length: replicas }, (_, i) => ({
          ...claim,
          metadata: { ...claim.metadata, name: `${claim.metadata.name}-${set.metadata.name}-${i}` },
        })),
      );
      return [live, ...claims];
    },
  );
}

/** Returns the kubectl replies for a cluster that accepts every change. */
const cluster = (more: Answers = {}, there = items()): Answers => ({
  ...more,
  [GET]: { out: JSON.stringify({ items: there }) },
  'config view': { out: 'production' },
  'patch persistentvolumeclaim': {},
  'delete statefulset': {},
  'apply --server-side': {},
  create: {},
  ...more,
});

/** Returns the kubectl calls that change something, excluding dry runs. */
const done = ({ calls }: FakeKubectl) =>
  calls.map(({ words }) => words.join(' ')).filter((call) => !/^get |^config view|--dry-run=server/.test(call));

const GROW = '{"spec":{"resources":{"requests":{"storage":"16Gi"}}}}';

describe('resize', () => {
  test.each(['shop', 'prod/shop', 'charts/prod/shop.yaml'])('%s suggests the subfolder of dist/', async (operand) => {
    const standIn = new FakeKubectl(cluster(), {
      'charts/prod/shop.yaml': 'memory: 4Gi\npersistence: { size: 16Gi }\n',
    });
    expect((await standIn.run('resize', operand, '--yes')).stdout).toContain('kubectl apply -f dist/prod/shop\n');
  });

  test('enlarges each PVC and recreates the StatefulSet with its original field manager', async () => {
    const standIn = new FakeKubectl(cluster(), { 'shop.yaml': 'memory: 4Gi\npersistence: { size: 16Gi }\n' });
    const { status, stdout, stderr } = await standIn.run('resize', 'shop.yaml', '--yes');
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout.split('\n')).toEqual([
      'Context: production. Namespace: caches.',
      ...[0, 1, 2].map((i) => `shop: enlarge data-shop-${i} from 8Gi to 16Gi`),
      'shop: replace the StatefulSet shop without restarting its pods',
      'Next, after synth: kubectl apply -f dist/shop',
      '',
    ]);
    expect(done(standIn)).toEqual([
      ...[0, 1, 2].map((i) => `patch persistentvolumeclaim data-shop-${i} --type=merge -p ${GROW}`),
      'delete statefulset shop --cascade=orphan',
      'apply --server-side --force-conflicts --field-manager=pipeline -f -',
    ]);
    // All PVC patches are dry-run before the first real change.
    const dry = standIn.calls.map(({ words }) => words.includes('--dry-run=server'));
    expect(dry.slice(0, 5)).toEqual([false, true, true, true, false]);

    const [was] = items();
    const { spec: old } = was as unknown as { spec: { volumeClaimTemplates: [Pvc] } };
    const { metadata, spec, ...rest } = JSON.parse(standIn.calls.find(({ stdin }) => stdin)?.stdin ?? '');
    expect(Object.keys(rest).sort()).toEqual(['apiVersion', 'kind']);
    const { labels, annotations } = was?.metadata ?? {};
    expect(metadata).toEqual({ name: 'shop', namespace: 'caches', labels, annotations });
    expect(spec.volumeClaimTemplates[0].spec.resources.requests.storage).toBe('16Gi');
    // The memory change is not applied yet, so no pod restarts.
    expect({ ...spec, volumeClaimTemplates: [] }).toEqual({ ...old, volumeClaimTemplates: [] });
  });

  test('changes nothing without a terminal, unless --yes is given', async () => {
    const standIn = new FakeKubectl(cluster(), { 'shop.yaml': 'persistence: { size: 16Gi }\n' });
    const { stderr } = await standIn.run('resize', 'shop.yaml');
    expect(stderr).toContain('add --yes');
    expect(done(standIn)).toEqual([]);
  });

  test('with --dry-run prints the plan and changes nothing', async () => {
    const standIn = new FakeKubectl(cluster(), { 'shop.yaml': 'persistence: { size: 16Gi }\n' });
    const { status, stdout } = await standIn.run('resize', 'shop.yaml', '--dry-run');
    expect(status).toBe(0);
    expect(stdout).toMatch(/^Context: .*\nshop: would enlarge data-shop-0 from 8Gi to 16Gi\n/);
    expect(done(standIn)).toEqual([]);
  });

  test('is idempotent and resumes after an interruption', async () => {
    const file = { 'shop.yaml': 'persistence: { size: 16Gi }\n' };
    const after = items('persistence: { size: 16Gi }\n');
    const again = new FakeKubectl(cluster({}, after), file);
    expect((await again.run('resize', 'shop.yaml', '--yes')).stdout).toBe(
      'shop: nothing to do, its volumes match the manifests\n',
    );
    expect(done(again)).toEqual([]);
    const [set] = items();
    const half = new FakeKubectl(
      cluster({}, [set as KubeObject, ...after.slice(1, 3), items()[3] as KubeObject]),
      file,
    );
    expect((await half.run('resize', 'shop.yaml', '--yes')).status).toBe(0);
    expect(done(half).map((call) => call.split(' ').slice(0, 3).join(' '))).toEqual([
      'patch persistentvolumeclaim data-shop-2',
      'delete statefulset shop',
      'apply --server-side --force-conflicts',
    ]);
  });

  test('changes nothing and prints the fix if the API server rejects one PVC', async () => {
    const refused = {
      err: 'Error from server (Forbidden): only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize\n',
      code: 1,
    };
    const standIn = new FakeKubectl(cluster({ 'patch persistentvolumeclaim data-shop-2': refused }), {
      'shop.yaml': 'memory: 4Gi\n',
    });
    const { status, stderr } = await standIn.run('resize', 'shop.yaml', '--yes');
    expect(status).toBe(1);
    expect(stderr).toMatch(
      /^error: Cannot change the PVC data-shop-2\. Nothing was changed\. .*allowVolumeExpansion.*--new-volumes to give each server a new volume\.\n$/s,
    );
    expect(done(standIn)).toEqual([]);
  });

  it.each([
    ['another storage class', 'persistence: { size: 8Gi, storageClass: fast }\n'],
    ['a smaller size', 'persistence: { size: 4Gi }\n'],
  ])('changes nothing for %s without --new-volumes', async (_, text) => {
    const standIn = new FakeKubectl(cluster(), { 'shop.yaml': text });
    const { status, stderr } = await standIn.run('resize', 'shop.yaml', '--yes');
    expect(status).toBe(1);
    expect(stderr).toContain('Add --new-volumes');
    expect(done(standIn)).toEqual([]);
  });

  test('prints commands that act on the cluster and namespace that it was given', async () => {
    const standIn = new FakeKubectl(cluster(), { 'shop.yaml': 'persistence: { size: 16Gi }\n' });
    const place = '--context staging -n caches';
    const words = ['resize', 'shop.yaml', '--yes', ...place.split(' ')];
    expect((await standIn.run(...words)).stdout).toContain(`kubectl apply -f dist/shop ${place}\n`);
  });

  test('labels PVCs and enlarges those of separate Sentinels', async () => {
    const separate = (size: string) => `profile: async\nsentinels: { separate: { count: 3, size: ${size} } }\n`;
    const file = { 'shop.yaml': `${separate('1Gi')}persistence: { claim: { labels: { backup: daily } } }\n` };
    const standIn = new FakeKubectl(cluster({}, items(separate('100Mi'), [])), file);
    expect((await standIn.run('resize', 'shop.yaml', '--yes')).status).toBe(0);
    const calls = done(standIn);
    expect(calls).toContain(
      'patch persistentvolumeclaim data-shop-0 --type=merge -p {"metadata":{"labels":{"backup":"daily"}}}',
    );
    expect(calls.filter((call) => call.startsWith('patch') && call.includes('"storage":"1Gi"'))).toHaveLength(3);
    expect(calls.filter((call) => call.startsWith('create'))).toEqual(
      Array(2).fill('create --field-manager=kubectl -f -'),
    );
  });

  const EXISTS = { err: 'Error from server (AlreadyExists): statefulsets.apps "shop" already exists\n', code: 1 };
  it.each<[string, Answers, number, RegExp]>([
    [
      'was deleted and cannot be recreated',
      {
        'apply --server-side': { err: 'The connection was refused\n', code: 1 },
        'get statefulset shop': { err: 'NotFound', code: 1 },
      },
      1,
      /was deleted and could not be recreated: The connection was refused\n.*kubectl apply/,
    ],
    [
      'was recreated with the old size by another tool',
      { 'apply --server-side': EXISTS, 'get statefulset shop': { out: JSON.stringify(items()[0]) } },
      1,
      /Give that tool the new manifests, then run resize again/,
    ],
    [
      'was recreated with the new size by another tool',
      {
        'apply --server-side': EXISTS,
        'get statefulset shop': { out: JSON.stringify(items('persistence: { size: 16Gi }\n')[0]) },
      },
      0,
      /^$/,
    ],
  ])('handles a StatefulSet that %s', async (_, answers, expected, message) => {
    const standIn = new FakeKubectl(cluster(answers), { 'shop.yaml': 'persistence: { size: 16Gi }\n' });
    const { status, stderr } = await standIn.run('resize', 'shop.yaml', '--yes');
    expect(status).toBe(expected);
    expect(stderr).toMatch(message);
  });

  test.each([
    [
      'a topology without volumes',
      'profile: async\npersistence: none\n',
      items(),
      /The servers of 'shop' have no volumes/,
    ],
    [
      'a running StatefulSet without volumes',
      'memory: 1Gi\n',
      items('profile: async\npersistence: none\n'),
      /The StatefulSet shop has no volumes yet, .* Run diff to see what to do/,
    ],
    ['a missing StatefulSet', 'memory: 1Gi\n', [], /The StatefulSet shop does not exist\. /],
  ])('fails for %s', async (_, text, there, message) => {
    const standIn = new FakeKubectl(cluster({}, there), { 'shop.yaml': text });
    const { status, stderr } = await standIn.run('resize', 'shop.yaml', '--yes');
    expect(status).toBe(1);
    expect(stderr).toMatch(message);
    expect(done(standIn)).toEqual([]);
  });
});
