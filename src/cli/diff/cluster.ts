// Reads the cluster for `diff --cluster`. Nothing here changes an object.

import { topologyOf } from '../../contract/names.js';
import { inParallel } from '../shared/collections.js';
import { Kubectl, type KubectlProps, withoutKlog } from '../shared/kubectl.js';
import { findObject, type KubeObject, templateOf, type Workload } from '../shared/kubernetes.js';
import { objectsIn, topologiesIn, withoutNamespace } from '../shared/manifest-input.js';
import { refusalFindings } from '../status/refused-pods.js';
import type { TopologyPair } from './compare.js';
import type { DiffFinding } from './finding.js';
import { volumesOf } from './objects.js';
import { generatedSecrets } from './secrets.js';

/** The kinds of object that the rules read. Pods are read only for their readiness. */
const KINDS = ['statefulsets', 'deployments', 'cronjobs', 'services', 'configmaps', 'networkpolicies', 'pods'];
const CONCURRENT_DRY_RUNS = 4;

/** Reads the running version of a topology, and tries the pods of the new version `objects`. */
export async function readCluster(
  name: string,
  objects: readonly KubeObject[],
  place: KubectlProps,
  signal: AbortSignal,
): Promise<Pick<TopologyPair, 'before' | 'existing' | 'unread' | 'refusedPods' | 'untried'>> {
  const kubectl = new Kubectl(place);
  const items = await kubectl.listTopology(KINDS.join(','), name, { signal });
  // Leftover objects do not count as a topology if the servers' StatefulSet is gone.
  const before = (topologiesIn(items).get(name) ?? []).map(withoutNamespace);
  const own = objects.filter(({ metadata }) => topologyOf(metadata.labels) === name);
  const fetched = await fetchExisting(before.length > 0 ? own : [...own, ...own.flatMap(volumesOf)], place, signal);
  return { before, ...fetched, ...(await tryPods(own, before.length > 0, kubectl, signal)) };
}

/** Fetches the objects that have the names of a topology's objects, and the Secrets that the topology generates. */
async function fetchExisting(own: readonly KubeObject[], place: KubectlProps, signal: AbortSignal) {
  const secrets = generatedSecrets(own).map(
    (name): KubeObject => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name } }),
  );
  const wanted = [...own, ...secrets];
  // Unlike --namespace, this allows objects in other namespaces, such as a dashboard.
  const items = wanted.map((one) => ({ ...one, metadata: { namespace: place.namespace, ...one.metadata } }));
  const stdin = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  const args = ['get', '-f', '-', '--ignore-not-found', '--show-managed-fields', '-o', 'json'];
  const { code, stdout, stderr } = await new Kubectl({ context: place.context }).attempt(args, { stdin, signal });
  // After an unknown or forbidden kind, kubectl still prints the other objects.
  return {
    existing: objectsIn(stdout),
    unread: code === 0 ? undefined : withoutKlog(stderr).split('\n')[0] || 'no reply',
  };
}

/** Tries one pod of each workload in a server-side dry run, because admission checks pods only when they are created. */
async function tryPods(own: readonly KubeObject[], isRunning: boolean, kubectl: Kubectl, signal: AbortSignal) {
  const refusedPods: DiffFinding[] = [];
  let untried: string | undefined;
  const workloads = own.filter((object) => templateOf(object));
  const errors = await inParallel(workloads, CONCURRENT_DRY_RUNS, async (workload) => {
    const create = async (pod: object) => {
      const args = ['create', '--dry-run=server', '--validate=false', '-f', '-'];
      const { code, stderr } = await kubectl.attempt(args, { stdin: JSON.stringify(pod), signal });
      return code === 0
        ? undefined
        : withoutKlog(stderr).replace(/^.*error when creating "STDIN": /s, '') || 'no reply';
    };
    const pod = podOf(workload);
    const error = await create(pod);
    // The apply creates the topology's ServiceAccounts before their pods.
    const account = { kind: 'ServiceAccount', name: pod.spec.serviceAccountName ?? '' };
    const lacksAccount = /serviceaccount ".*" not found/.test(error ?? '') && findObject(own, account);
    return lacksAccount ? create({ ...pod, spec: { ...pod.spec, serviceAccountName: undefined } }) : error;
  });
  for (const [i, error] of errors.entries()) {
    // A dry run adds its pod to the quota, whereas an update first removes the old pod.
    if (error === undefined || (isRunning && /exceeded quota/.test(error))) continue;
    const isRefusal =
      /is (forbidden|invalid)|denied (the )?request/.test(error) &&
      !/cannot create resource|serviceaccount ".*" not found/.test(error);
    if (isRefusal) refusedPods.push(refusalOf(workloads[i] as KubeObject, error));
    else untried ??= error.split('\n')[0];
  }
  return { refusedPods, untried };
}

function podOf(workload: KubeObject) {
  const { metadata, spec } = templateOf(workload) as Workload['spec']['template'];
  const claims = ((workload as Workload).spec.volumeClaimTemplates ?? []).map(({ metadata: { name } }) => ({
    name,
    persistentVolumeClaim: { claimName: `${name}-${workload.metadata.name}-0` },
  }));
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, name: `${workload.metadata.name}-dry-run`, ownerReferences: [ownerOf(workload)] },
    spec: { ...spec, volumes: [...claims, ...(spec.volumes ?? [])] },
  };
}

/** Returns the controller that a workload's pods would have, because a policy may refuse pods without one. */
function ownerOf({ apiVersion, kind, metadata: { name } }: KubeObject) {
  const controller = kind === 'Deployment' ? 'ReplicaSet' : kind === 'CronJob' ? 'Job' : kind;
  return { apiVersion, kind: controller, name, uid: '00000000-0000-0000-0000-000000000000', controller: true };
}

function refusalOf(object: KubeObject, error: string): DiffFinding {
  const workload = { ...object, spec: { template: templateOf(object) } } as Workload;
  const [finding] = refusalFindings([{ workload, message: error }]);
  const reason = error.replace(/^pods "[^"]*" is forbidden: /, '').replace(/\.$/, '');
  return {
    area: 'pods',
    kind: 'refused',
    field: `${object.kind} spec.template`,
    message: `Kubernetes refuses the pods of the ${object.kind} ${object.metadata.name}: ${reason}`,
    advice: finding?.recreates ? finding.fix.replace(/\.$/, '') : undefined,
  };
}
