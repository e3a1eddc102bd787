import type { Pod } from '../shared/kubernetes.js';

/** What Kubernetes says is wrong with a pod. */
export type PodProblem =
  | { readonly kind: 'stopping' }
  | { readonly kind: 'without-node'; readonly why?: string }
  /** A container does not start, or not again: `CrashLoopBackOff`, `ImagePullBackOff`. */
  | { readonly kind: 'waiting'; readonly container: string; readonly reason: string; readonly message?: string }
  /** @param containers that are not ready; none where the pod's node no longer tells */
  | { readonly kind: 'not-ready'; readonly containers: readonly string[] };

/** On its way: no problem yet. */
const STARTING = ['PodInitializing', 'ContainerCreating'];

/** The cause rather than its consequence. */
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

/** The sentence behind `pod NAME`, and what to do about it. */
export function described(name: string, problem: PodProblem): { readonly what: string; readonly fix: string } {
  const look = `kubectl describe pod ${name}`;
  switch (problem.kind) {
    case 'stopping':
      return { what: 'is being stopped', fix: 'wait: the StatefulSet recreates it' };
    case 'without-node':
      return {
        what: `has no node: ${problem.why}`,
        fix: 'add a node, or free one; or let pods share one: spread: preferred',
      };
    case 'waiting': {
      const { container, reason, message } = problem;
      return {
        what: `container ${container}: ${reason}${message ? `, ${message}` : ''}`,
        fix: WAITING.find(([reasons]) => reasons.test(reason))?.[1](name, container) ?? look,
      };
    }
    case 'not-ready': {
      const { containers } = problem;
      const what =
        containers.length > 0 ? `is not ready: ${containers.join(', ')}` : 'is not ready; perhaps its node is gone';
      return { what, fix: look };
    }
  }
}

/** By the reason that the kubelet gives: it has several for the same. */
const WAITING: readonly (readonly [RegExp, (pod: string, container: string) => string])[] = [
  [/^(ErrImage|ImagePull|InvalidImage)/, () => 'correct the image, the registry, or pod.imagePullSecrets'],
  [/^CrashLoop/, (pod, container) => `kubectl logs ${pod} -c ${container} --previous`],
];
