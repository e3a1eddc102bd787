import type { Pod } from './kubernetes.js';

/** A problem that Kubernetes reports for a pod. */
export type PodProblem =
  | { readonly kind: 'stopping' }
  | { readonly kind: 'without-node'; readonly why?: string }
  /** A container cannot start, for example because of `ImagePullBackOff` or `CrashLoopBackOff`. */
  | { readonly kind: 'waiting'; readonly container: string; readonly reason: string; readonly message?: string }
  /** The pod is not ready. If `containers` is empty, its node may be down. */
  | { readonly kind: 'not-ready'; readonly containers: readonly string[] };

/** The way to solve a problem. */
export interface Advice {
  readonly fix: string;
  /**
   * Set if the fix is a change to the topology. It names the objects that the change cannot update while the pods are
   * unable to start. `status` then prints commands that **delete** those objects.
   */
  readonly recreates?: 'pods' | 'pods-and-volumes';
}

/** Returns the advice to change a setting of the topology's pods. */
export function podChange(fix: string): Advice {
  return { fix, recreates: 'pods' };
}

/** The waiting reasons that are normal during startup. */
const STARTING = ['PodInitializing', 'ContainerCreating'];

export function isReady({ status }: Pod): boolean {
  return status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false;
}

/** Whether a pod has never been ready, and its main container is not ready either. Deleting it affects no client. */
export function hasNeverStarted({ spec, status }: Pod): boolean {
  const changedAt = (type: string) => status?.conditions?.find((one) => one.type === type)?.lastTransitionTime ?? '';
  const isServing = status?.containerStatuses?.some(({ name, ready }) => ready && name === spec.containers[0]?.name);
  return !isServing && changedAt('Ready') <= changedAt('Initialized');
}

/** Returns the pod's problem, or undefined if it has none. If there are several, returns the root cause. */
export function podProblem({ metadata, status }: Pod, ready: boolean): PodProblem | undefined {
  if (metadata.deletionTimestamp) return { kind: 'stopping' };
  const unscheduled = status?.conditions?.find(({ type, status }) => type === 'PodScheduled' && status !== 'True');
  if (unscheduled) return { kind: 'without-node', why: unscheduled.message ?? unscheduled.reason };
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  for (const { name, state } of containers) {
    const { reason, message } = state?.waiting ?? {};
    if (reason && !STARTING.includes(reason)) return { kind: 'waiting', container: name, reason, message };
  }
  if (ready) return undefined;
  return { kind: 'not-ready', containers: containers.filter((one) => !one.ready).map(({ name }) => name) };
}

/** Describes a pod's problem and its fix. `message` is the rest of a sentence that starts with `Pod NAME`. */
export function describePodProblem(name: string, problem: PodProblem): Advice & { readonly message: string } {
  const describe = `kubectl describe pod ${name}`;
  switch (problem.kind) {
    case 'stopping':
      return {
        message: 'is terminating',
        fix: 'Wait for its replacement. If its node is gone, see docs/runbooks.md#a-lost-node',
      };
    case 'without-node': {
      // Remove the scheduler's remark about preemption, which never names the cause.
      const why = (problem.why ?? 'no reason was given').replace(
        /\.? (no new claims to deallocate, )?preemption: .*|\.$/s,
        '',
      );
      const advice = SCHEDULING.find(([text]) => text.test(why))?.[1] ?? { fix: describe };
      return { ...advice, message: `cannot be scheduled: ${why}`, fix: advice.fix.replace('POD', name) };
    }
    case 'waiting': {
      const { container, reason, message: detail } = problem;
      const message = `cannot start its container ${container}: ${reason}${detail ? `, ${detail}` : ''}`;
      if (/^(ErrImage|ImagePull|InvalidImage)/.test(reason)) return { message, ...podChange(IMAGE_FIX) };
      return { message, fix: /^CrashLoop/.test(reason) ? `kubectl logs ${name} -c ${container} --previous` : describe };
    }
    case 'not-ready': {
      const { containers } = problem;
      const detail = containers.length > 0 ? `containers: ${containers.join(', ')}` : 'its node may be gone';
      return { message: `is not ready (${detail})`, fix: describe };
    }
  }
}

const IMAGE_FIX = "Correct the topology's `engine`, `images`, `registry` or `pod.imagePullSecrets`.";

/**
 * The advice for an unschedulable pod, selected by a pattern in the scheduler's message. The first match is used.
 * `POD` stands for the pod's name.
 *
 * The message contains a reason for every node. In most clusters, taints and selectors keep the pod off some nodes on
 * purpose. They are rarely the real cause, so their patterns come late in this list.
 */
const SCHEDULING: readonly (readonly [RegExp, Advice])[] = [
  [
    /unbound .*PersistentVolumeClaim/,
    {
      fix: 'Set `persistence.storageClass` to an existing StorageClass (kubectl get storageclass). If the class exists, run kubectl describe pvc data-POD to see why it creates no volume.',
      recreates: 'pods-and-volumes',
    },
  ],
  [
    /persistentvolumeclaim|volume node affinity|persistent volumes/i,
    { fix: 'Check the PVC and its StorageClass: kubectl describe pvc data-POD' },
  ],
  [/Insufficient cpu/, podChange('Add a node with enough capacity, or lower the CPU requests in `resources`.')],
  [
    /Insufficient|Too many pods/,
    podChange('Add a node with enough capacity, or lower `memory` or `resources` in the topology.'),
  ],
  // Newer schedulers do not name taints, so their message does not show whether a node is out of service.
  [
    /anti-affinity|topology spread/,
    podChange(
      'Add a node, or let pods share a node with `spread: preferred`. If a lost node has returned, remove its taint: see docs/runbooks.md#a-lost-node',
    ),
  ],
  [
    /node affinity\/selector/,
    podChange(
      "Correct the topology's `pod.nodeSelector` or affinity, or label a node: kubectl get nodes --show-labels",
    ),
  ],
  [
    /untolerated taint/,
    podChange('Add a toleration for the taint to `pod.tolerations`, or repair the node: kubectl describe nodes'),
  ],
  [/unschedulable/, { fix: 'Uncordon a node: kubectl uncordon NODE' }],
];
