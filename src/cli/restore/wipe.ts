import { setTimeout as sleep } from 'node:timers/promises';
import { COMPONENT } from '../../contract/labels.js';
import { incarnationsOf } from '../backups/incarnation.js';
import type { BackupJobs } from '../shared/backup-jobs.js';
import type { KubeObject, Pod } from '../shared/kubernetes.js';
import { observeMembers } from '../status/observe.js';

const POD_POLL_MS = 1000;
const START_TIMEOUT_MS = 15 * 60_000;

/**
 * Deletes the volumes and pods of all servers and Sentinels, for an in-place restore.
 *
 * The StatefulSets recreate the pods with empty volumes. A temporary ConfigMap makes the new pods wait for data instead
 * of accepting writes. The objects in the manifests stay unchanged, so a GitOps tool has nothing to revert, and the
 * Services keep their addresses.
 * @param replaces the ID of the data set that is deleted
 */
export async function wipe(jobs: BackupJobs, replaces: string): Promise<void> {
  const { kubectl, names } = jobs;
  const old = await listMembers(jobs);
  const configMap = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: names.recovery },
    data: { receive: 'yes', replaces },
  };
  // Ctrl-C does not interrupt these three steps. The pods must be deleted too, because Kubernetes removes a PVC only
  // after its pod is gone.
  await kubectl.run(['apply', '-f', '-'], { stdin: JSON.stringify(configMap), uninterruptible: true });
  await remove(jobs, 'PersistentVolumeClaim', old);
  // All pods must stop at once. A new pod that still found an old master would copy its data instead of waiting.
  await remove(jobs, 'Pod', old, '--grace-period=1');
  await waitUntilReceiving(jobs, new Set(old.map(({ metadata }) => metadata.uid)));
}

/** Deletes the ConfigMap that `wipe()` created. While it exists, pods that start without data wait for a backup. */
export async function removeRecoveryConfigMap({ kubectl, names }: BackupJobs): Promise<void> {
  await kubectl.run(['delete', 'configmap', names.recovery, '--ignore-not-found'], { uninterruptible: true });
}

/**
 * Returns the ID of the old data set, as `wipe()` recorded it in the temporary ConfigMap. Returns an empty string if
 * the ConfigMap does not exist.
 */
export async function replacedByRecovery({ kubectl, names, signal }: BackupJobs): Promise<string> {
  const command = ['get', 'configmap', names.recovery, '--ignore-not-found', '-o', 'jsonpath={.data.replaces}'];
  return (await kubectl.run(command, { signal })).trim();
}

async function waitUntilReceiving(jobs: BackupJobs, oldUids: ReadonlySet<string | undefined>): Promise<void> {
  const { kubectl, names, signal } = jobs;
  const deadline = Date.now() + START_TIMEOUT_MS;
  for (; Date.now() < deadline; await sleep(POD_POLL_MS, undefined, { signal })) {
    const objects = await listMembers(jobs);
    if (objects.some(({ metadata }) => oldUids.has(metadata.uid))) continue;
    await remove(jobs, 'Pod', podsWithoutClaim(objects));
    const phases = incarnationsOf((await observeMembers(names.topology, kubectl, signal)).pods).map(
      ({ phase }) => phase,
    );
    if (phases.includes('active'))
      throw new Error('A new pod may have copied the old data from an old pod that had not stopped yet.');
    if (phases.includes('receiving')) return;
  }
  throw new Error(`The new pods did not start within ${START_TIMEOUT_MS / 60_000} minutes.`);
}

/**
 * Returns the unscheduled pods whose PVC does not exist. This happens if a pod is recreated while its old PVC is still
 * being deleted. Such a pod may never get a new PVC unless it is deleted again.
 */
function podsWithoutClaim(objects: readonly KubeObject[]): KubeObject[] {
  const claims = objects.filter(({ kind }) => kind === 'PersistentVolumeClaim').map(({ metadata }) => metadata.name);
  return (objects.filter(({ kind }) => kind === 'Pod') as Pod[]).filter(({ metadata, spec }) => {
    const own = spec.volumes?.find((volume) => volume.persistentVolumeClaim?.claimName.endsWith(`-${metadata.name}`));
    return !spec.nodeName && own !== undefined && !claims.includes(own.persistentVolumeClaim?.claimName ?? '');
  });
}

async function listMembers({ kubectl, names, signal }: BackupJobs): Promise<KubeObject[]> {
  const objects = await kubectl.listTopology('pods,persistentvolumeclaims', names.topology, { signal });
  return objects.filter(({ metadata }) => ['server', 'sentinel'].includes(metadata.labels?.[COMPONENT] ?? ''));
}

async function remove({ kubectl }: BackupJobs, kind: string, objects: readonly KubeObject[], ...flags: string[]) {
  const names = objects.filter((object) => object.kind === kind).map(({ metadata }) => metadata.name);
  if (names.length === 0) return;
  const command = ['delete', kind.toLowerCase(), ...names, '--ignore-not-found', '--wait=false', ...flags];
  await kubectl.run(command, { uninterruptible: true });
}
