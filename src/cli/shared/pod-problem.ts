import type { Pod } from './kubernetes.js';

/** A problem that Kubernetes reports for a pod. */
export type PodProblem =
  | { readonly kind: 'stopping' }
  | { readonly kind: 'without-node'; readonly why?: string }
  /** A container cannot start, for example because of `ImagePullBackOff` or `CrashLoopBackOff`. */
  | { readonly kind: 'waiting'; readonly container: string; readonly reason: string; readonly message?: string }
  /** The pod is not ready. If `containers` is empty, its node may be down. */
  | { readonly kind: 'not-ready'; readonly containers: readonly string[] };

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
export function describePodProblem(
  name: string,
  problem: PodProblem,
): { readonly message: string; readonly fix: string } {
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
      return {
        message: `cannot be scheduled: ${why}`,
        fix: SCHEDULING.find(([text]) => text.test(why))?.[1] ?? describe,
      };
    }
    case 'waiting': {
      const { container, reason, message } = problem;
      return {
        message: `cannot start its container ${container}: ${reason}${message ? `, ${message}` : ''}`,
        fix: WAITING.find(([reasons]) => reasons.test(reason))?.[1](name, container) ?? describe,
      };
    }
    case 'not-ready': {
      const { containers } = problem;
      const detail = containers.length > 0 ? `containers: ${containers.join(', ')}` : 'its node may be gone';
      return { message: `is not ready (${detail})`, fix: describe };
    }
  }
}

/**
 * The advice for an unschedulable pod, selected by a pattern in the scheduler's message. The first match is used.
 *
 * The message contains a reason for every node. In most clusters, taints and selectors keep the pod off some nodes on
 * purpose. They are rarely the real cause, so their patterns come late in this list.
 */
const SCHEDULING: readonly (readonly [RegExp, string])[] = [
  [
    /unbound .*PersistentVolumeClaim/,
    'Set `persistence.storageClass` to an existing StorageClass (kubectl get storageclass). If the class exists, run kubectl describe pvc to see why it creates no volume.',
  ],
  [
    /persistentvolumeclaim|volume node affinity|persistent volumes/i,
    'Check the PVC and its StorageClass: kubectl describe pvc',
  ],
  [/Insufficient cpu/, 'Add a node with enough capacity, or lower the CPU requests in `resources`.'],
  [/Insufficient|Too many pods/, 'Add a node with enough capacity, or lower `memory` or `resources` in the topology.'],
  // Newer schedulers do not name taints, so their message does not show whether a node is out of service.
  [
    /anti-affinity|topology spread/,
    'Add a node, or let pods share a node with `spread: preferred`. If a lost node has returned, remove its taint: see docs/runbooks.md#a-lost-node',
  ],
  [
    /node affinity\/selector/,
    "Correct the topology's `pod.nodeSelector` or affinity, or label a node: kubectl get nodes --show-labels",
  ],
  [
    /untolerated taint/,
    'Add a toleration for the taint to `pod.tolerations`, or repair the node: kubectl describe nodes',
  ],
  [/unschedulable/, 'Uncordon a node: kubectl uncordon NODE'],
];

/** The advice for a container that cannot start. Each pattern matches a reason such as `ImagePullBackOff`. */
const WAITING: readonly (readonly [RegExp, (pod: string, container: string) => string])[] = [
  [
    /^(ErrImage|ImagePull|InvalidImage)/,
    () => "Correct the topology's `engine`, `images`, `registry` or `pod.imagePullSecrets`.",
  ],
  [/^CrashLoop/, (pod, container) => `kubectl logs ${pod} -c ${container} --previous`],
];
