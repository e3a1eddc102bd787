import { describe, expect, it, onTestFinished } from 'vitest';
import { podSpecsIn } from '../../../src/cli/shared/kubernetes.js';
import { example, WITH_TOPOLOGY_FILE } from '../../repository/docs/support/examples.js';
import { everyFeature } from '../../support/every-feature.js';
import { CPU_QUOTA, SMALL_EPHEMERAL_DEFAULT } from './support/admission.js';
import { Shell } from './support/documented.js';
import { namespaceOf } from './support/environment.js';
import { Kubectl } from './support/kubectl.js';
import type { KubeObject } from './support/objects.js';
import { Pending, until } from './support/wait.js';

const listOf = (items: readonly object[]) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
const isBuiltIn = ({ apiVersion }: { apiVersion: string }) => /^([a-z]+\/)?v1$|\.k8s\.io\//.test(apiVersion);

async function namespace(purpose: string): Promise<Kubectl> {
  const kubectl = new Kubectl(namespaceOf(purpose));
  await kubectl.run(['create', 'namespace', kubectl.namespace]);
  onTestFinished(async () => void (await kubectl.run(['delete', 'namespace', kubectl.namespace, '--wait=false'])));
  return kubectl;
}

it('the API server admits every object and pod of topologies with all features and the longest name', {
  tags: 'long',
}, async () => {
  const kubectl = await namespace('every-object');
  await kubectl.run(['label', 'namespace', kubectl.namespace, 'pod-security.kubernetes.io/enforce=restricted']);
  await kubectl.create([CPU_QUOTA, SMALL_EPHEMERAL_DEFAULT] as KubeObject[]);
  await until('the quota is in force', 60, async () => {
    const hard = await kubectl.run(['get', 'resourcequota', 'team', '-o', 'jsonpath={.status.used}']);
    return hard === '' ? new Pending('it has no status') : true;
  });
  const dryRun = (items: readonly object[]) =>
    kubectl.attempt(['create', '--dry-run=server', '--validate=strict', '-f', '-'], { stdin: listOf(items) });

  for (const { title, objects } of everyFeature(kubectl.namespace)) {
    await kubectl.apply(objects.filter(({ kind }) => kind === 'ServiceAccount') as KubeObject[]);
    // Quotas and Pod Security are enforced only for pods, which the controllers would create later.
    const pods = objects.flatMap((object) =>
      podSpecsIn(object).map((spec) => {
        const { volumeClaimTemplates } = object.spec as { volumeClaimTemplates?: object[] };
        const claims = volumeClaimTemplates ? [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] : [];
        const volumes = [...(spec.volumes ?? []), ...claims];
        return { apiVersion: 'v1', kind: 'Pod', metadata: { name: object.metadata.name }, spec: { ...spec, volumes } };
      }),
    );
    const others = objects.filter((object) => isBuiltIn(object) && object.kind !== 'ServiceAccount');
    expect(await dryRun([...others, ...pods]), title).toMatchObject({ code: 0, stderr: '' });

    const unlimited = JSON.parse(JSON.stringify(pods[0]));
    unlimited.spec.containers[0].resources.limits.cpu = undefined;
    expect((await dryRun([unlimited])).stderr).toContain('must specify limits.cpu');
  }
});

describe('the documented commands', () => {
  const FOREIGN = { name: 'postgres', labels: { 'app.kubernetes.io/instance': 'production' } };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };

  /** Applies a topology whose pods are never scheduled, beside the objects of a Helm release of the same name. */
  async function installed(purpose: string) {
    const kubectl = await namespace(purpose);
    const shell = new Shell(kubectl.namespace, {
      'production.yaml': 'auth: { generated: {} }\nverification: true\npod: { schedulerName: none }\n',
    });
    await kubectl.apply([
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: FOREIGN, spec: claim },
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: FOREIGN },
      { apiVersion: 'v1', kind: 'Secret', metadata: FOREIGN },
    ] as KubeObject[]);
    const names = async (kinds: string) => (await kubectl.run(['get', kinds, '-o', 'name'])).trim().split('\n');
    return { kubectl, shell, names };
  }

  it("prune nothing during an update, and uninstall only the topology's objects", async () => {
    const { shell, names } = await installed('uninstall');
    const apply = 'cdkrs synth production.yaml && kubectl apply -f dist/production';
    await shell.must(`${apply} && echo 'redisConfig: { hz: 20 }' >>production.yaml && ${apply}`);
    const configs = async () => (await names('configmaps')).filter((name) => name.includes('production-config'));
    expect(await configs()).toHaveLength(2);
    // No pod is scheduled, so the rolling update never completes.
    expect(await shell.must('cdkrs prune production', { failures: [1] })).toContain('nothing was deleted');
    expect(await configs()).toHaveLength(2);

    expect(await names('pvc')).toHaveLength(4);
    await shell.must(example('docs/day-2.md', 'get -f dist/', WITH_TOPOLOGY_FILE));
    await shell.must(example('docs/day-2.md', 'delete pvc -l', WITH_TOPOLOGY_FILE));
    expect((await names('pvc,configmaps,secrets,jobs')).filter((name) => !name.includes('kube-root-ca'))).toEqual([
      'persistentvolumeclaim/postgres',
      'configmap/postgres',
      'secret/postgres',
    ]);
  });

  it('apply a changed Kustomize overlay, and find objects that Argo CD has relabelled', async () => {
    const { shell } = await installed('overlay');
    await shell.must('cdkrs synth production.yaml --format kustomize -o bases && mkdir overlay');
    await shell.must("echo 'resources: [../bases/production]' >overlay/kustomization.yaml && kubectl apply -k overlay");
    await shell.must(
      'kubectl label statefulset,service,configmap,networkpolicy --all --overwrite app.kubernetes.io/instance=app',
    );
    expect(await shell.must('cdkrs diff production.yaml --cluster')).toContain('no change');
    expect(await shell.must('cdkrs resize production.yaml --yes')).toContain('nothing to do');

    await shell.must("echo 'commonAnnotations: { team: shop }' >>overlay/kustomization.yaml");
    expect((await shell.run('kubectl apply -k overlay')).text).toContain('field is immutable');
    await shell.must(example('docs/output-forms.md', 'apply -k'));
  });

  it('delete the Services and PVCs that remain after scaling down', { tags: 'long' }, async () => {
    const { shell, names } = await installed('scale-down');
    const apply = 'cdkrs synth - --stdout | kubectl apply -f -';
    const scale = (servers: number) =>
      shell.must(`{ cat production.yaml; echo 'name: production\nservers: ${servers}'; } | ${apply}`);
    const leftovers = async () => (await names('services,pvc')).filter((name) => /-[34]$/.test(name));
    await scale(5);
    await shell.until('kubectl get pvc', /data-production-4/);
    // The commands wait for the rollout, so the remaining pods must run. The old StatefulSet could recreate a pod with
    // its old template.
    await shell.must("sed -i '/schedulerName/d' production.yaml && kubectl delete statefulset production");
    await scale(3);
    expect(await leftovers()).toHaveLength(4);
    await shell.must(example('docs/day-2.md', 'production-3'));
    expect(await leftovers()).toEqual([]);
  });
});
