// Gives pods new, empty volumes. A volume that may hold data is deleted only while the topology is healthy, so every
// other server, including the previous one that was replaced, is then in sync.

import { setTimeout as sleep } from 'node:timers/promises';
import type { PersistentVolumeClaimStatus } from 'kubernetes-types/core/v1.js';
import { evictPod } from '../shared/eviction.js';
import { findObject, type KubeObject, type Pod, type Pvc } from '../shared/kubernetes.js';
import { isReady } from '../shared/pod-problem.js';
import type { Target } from '../shared/target.js';
import { evaluate } from '../status/evaluate.js';
import type { Observation } from '../status/observation.js';
import { membersOf, observe } from '../status/observe.js';

/** Gives one pod a new volume. */
export interface VolumeStep {
  readonly do: 'replace-volume';
  /** The name of the PVC. */
  readonly name: string;
  readonly message: string;
  readonly pod: string;
  /** The PVC to delete. Undefined if the pod only has to be recreated, because it does not mount the PVC yet. */
  readonly old?: Pvc;
  /** Whether a PVC has the settings of the manifests. */
  readonly isWanted: (claim: Pvc) => boolean;
}

export interface ReplacementOptions {
  /** The timeout of each wait, in milliseconds. */
  readonly timeout: number;
  readonly signal: AbortSignal;
  readonly line: (text: string) => void;
}

const POLL_MS = 2000;
/** The conditions that report files on a volume that no other server has. */
const UNIQUE_FILES = ['OldDataKept', 'DataFileIgnored'];

/** Whether a PVC has never been bound to a volume, and so holds no data. */
function isUnbound(claim: Pvc | undefined): boolean {
  return (claim?.status as PersistentVolumeClaimStatus | undefined)?.phase === 'Pending';
}

export function mountsClaim({ spec }: Pod, claim: string): boolean {
  return (spec.volumes ?? []).some(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === claim);
}

/**
 * Replaces the volumes one at a time, and returns when the last one has been refilled.
 * @throws Error if the topology does not become healthy. The remaining volumes are then untouched.
 */
export async function replaceVolumes(steps: readonly VolumeStep[], target: Target, options: ReplacementOptions) {
  // An unbound PVC keeps its pod from starting, so the topology cannot be healthy before that PVC is replaced.
  const unbound = steps.filter(({ old }) => isUnbound(old));
  for (const step of unbound) await replace(step, await listObjects(target, options), target, options);
  const done = [...unbound];
  for (const step of steps.filter((each) => !unbound.includes(each))) {
    const { objects, observation } = await waitUntilHealthy(done, target, options);
    requireNoUniqueFiles(observation, steps);
    await replace(step, objects, target, options);
    done.push(step);
  }
  await waitUntilHealthy(done, target, options);
}

function listObjects({ name, kubectl }: Target, { signal }: ReplacementOptions): Promise<KubeObject[]> {
  return kubectl.listTopology('persistentvolumeclaims,pods,statefulsets', name, { signal });
}

function objectsOfStep({ name, pod }: VolumeStep, objects: readonly KubeObject[]) {
  return {
    claim: findObject(objects, { kind: 'PersistentVolumeClaim', name }) as Pvc | undefined,
    pod: findObject(objects, { kind: 'Pod', name: pod }) as Pod | undefined,
  };
}

/** Whether the pod has another volume than when the step was planned. A second `resize` may have replaced it. */
function isReplaced(step: VolumeStep, objects: readonly KubeObject[]): boolean {
  const { claim, pod } = objectsOfStep(step, objects);
  return Boolean(claim && claim.metadata.uid !== step.old?.metadata.uid && pod && mountsClaim(pod, step.name));
}

async function replace(
  step: VolumeStep,
  objects: readonly KubeObject[],
  { name: topology, kubectl }: Target,
  { line, signal }: ReplacementOptions,
): Promise<void> {
  if (isReplaced(step, objects)) return;
  signal.throwIfAborted();
  line(`${topology}: ${step.message}`);
  if (step.old && !step.old.metadata.deletionTimestamp) {
    const { namespace, uid, resourceVersion } = step.old.metadata;
    // The preconditions protect a newer PVC of this name, and a PVC that has been bound since it was listed.
    const preconditions = isUnbound(step.old) ? { uid, resourceVersion } : { uid };
    const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${step.name}`;
    const stdin = JSON.stringify({ apiVersion: 'v1', kind: 'DeleteOptions', preconditions });
    await kubectl.request('delete', path, { stdin, uninterruptible: true });
  }
  const { pod } = objectsOfStep(step, objects);
  if (!pod) return;
  await evictPod(pod.metadata, kubectl).catch(({ message }: Error) => {
    throw new Error(`Pod ${step.pod} could not be evicted. Remove the cause, then run this command again. ${message}`);
  });
}

/** Waits until the volumes of `done` are replaced, and all servers are in sync. */
async function waitUntilHealthy(done: readonly VolumeStep[], target: Target, options: ReplacementOptions) {
  const { timeout, signal, line } = options;
  let reported: string | undefined;
  for (const deadline = Date.now() + timeout; ; await sleep(Math.min(POLL_MS, timeout), undefined, { signal })) {
    const result = await checkHealth(done, target, options).catch((error: Error) => error);
    signal.throwIfAborted();
    if (!(result instanceof Error)) return result;
    if (Date.now() >= deadline) {
      throw new Error(
        `${target.name} is not healthy, so no further volume was deleted. ${result.message} Run status, remove the cause, then run this command again.`,
      );
    }
    if (result.message !== reported) line(`Waiting: ${result.message}`);
    reported = result.message;
  }
}

/**
 * Lists the pods before it queries their agents, so that no reply comes from a pod that has been evicted.
 * @throws Error with the reason why no volume may be deleted now
 */
async function checkHealth(done: readonly VolumeStep[], target: Target, options: ReplacementOptions) {
  const objects = await listObjects(target, options);
  for (const step of done) {
    const { claim } = objectsOfStep(step, objects);
    if (!claim || !isReplaced(step, objects) || isUnbound(claim)) throw new Error(`${step.pod} has no new volume yet.`);
    if (!step.isWanted(claim)) throw new Error(`The new PVC ${step.name} does not have the settings of the manifests.`);
  }
  const { sets, pods, allPods } = membersOf(objects);
  const stopping = allPods.filter((pod) => pod.metadata.deletionTimestamp || !isReady(pod));
  const unready = pods.find(({ name }) => stopping.some(({ metadata }) => metadata.name === name));
  if (unready) throw new Error(`${unready.name} is not ready.`);
  if (pods.length !== sets.reduce((sum, { replicas }) => sum + replicas, 0)) throw new Error('A pod is missing.');
  const observation = await observe(target, { signal: options.signal });
  const { verdict, findings, servers } = evaluate(observation);
  if (verdict !== 'healthy' && verdict !== 'degraded') {
    throw new Error(findings.find(({ kind }) => kind !== 'warning')?.message ?? 'No agent replies.');
  }
  // A topology that is still loading its data counts as healthy before its replicas are in sync.
  const behind = servers.find(({ role, link }) => role !== 'master' && link !== 'up');
  if (behind) throw new Error(`${behind.pod} is not in sync.`);
  return { objects, observation };
}

function requireNoUniqueFiles({ pods }: Observation, steps: readonly VolumeStep[]): void {
  for (const { name, agent } of pods.filter((pod) => steps.some((step) => step.pod === pod.name))) {
    const type = agent?.conditions?.find((condition) => UNIQUE_FILES.includes(condition.type))?.type;
    if (type === undefined) continue;
    throw new Error(
      `The volume of ${name} has files that no other server has, so it was not deleted. Download or delete them first: see docs/runbooks.md#redissentinel${type.toLowerCase()}`,
    );
  }
}
