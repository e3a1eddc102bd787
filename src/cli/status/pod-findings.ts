import type { Finding, Wait } from './evaluation.js';
import type { ObservedPod, ObservedStatefulSet } from './observation.js';
import { describePodProblem } from './pod-problem.js';
import { componentSubject, DAMAGED_DATA } from './root-causes.js';

/** Reports why pods of servers and Sentinels are missing or cannot start. */
export function* podFindings(pods: readonly ObservedPod[], sets: readonly ObservedStatefulSet[]): Generator<Finding> {
  for (const { name, component, replicas } of sets) {
    const expected = Array.from({ length: replicas }, (_, ordinal) => `${name}-${ordinal}`);
    const missing = expected.filter((pod) => !pods.some((one) => one.name === pod));
    if (missing.length === 0) continue;
    const subject = componentSubject(component);
    yield {
      kind: 'error',
      message: `StatefulSet ${name} has not created the pod ${missing.join(', ')}.`,
      fix: `kubectl describe statefulset ${name}`,
      about: [subject],
      explains: [...missing, subject],
      isTransient: true,
    };
  }
  const broken = pods.flatMap(({ name, problem }) =>
    problem && problem.kind !== 'not-ready' ? [{ pod: name, ...describePodProblem(name, problem) }] : [],
  );
  for (const { pods: names, first } of groupBy(broken, ({ message }) => message)) {
    yield {
      kind: 'error',
      message: `${podsText(names)} ${first.message}.`,
      fix: first.fix,
      about: names,
      explains: names,
      isTransient: true,
    };
  }
}

const DAMAGE = /A damaged data file/;

/** The advice for waits with a known cause. Each pattern matches the agent's reason. */
const WAIT_FIXES: readonly (readonly [RegExp, string])[] = [
  [DAMAGE, 'Salvage the readable data. See docs/runbooks.md#a-damaged-data-file'],
  [
    /^names do not resolve/,
    "Set `clusterDomain` to the cluster's DNS domain, if these names end in another one. Otherwise check the DNS pods and the NetworkPolicies.",
  ],
  [
    /\b(EACCES|EPERM)\b/,
    "Set `pod.securityContext.runAsUser` and `fsGroup` to the IDs that own the volume's files, or change the owner of the files.",
  ],
];

/** Reports what the agents are waiting for, once for each reason. */
export function waitFindings(waiting: readonly Wait[]): Finding[] {
  return groupBy(waiting, (wait) => `${wait.process} ${wait.reason}`).map(({ pods, first }) => ({
    kind: 'error',
    message: `The ${first.process} of ${pods.join(', ')} ${first.seconds === undefined ? 'is waiting' : `has waited for ${first.seconds} s`}: ${first.reason}.`,
    fix:
      WAIT_FIXES.find(([reason]) => reason.test(first.reason))?.[1] ??
      `Run kubectl logs ${pods[0]} -c agent, and see docs/runbooks.md#a-pod-is-not-ready`,
    about: pods,
    explains: DAMAGE.test(first.reason) ? [...pods, DAMAGED_DATA] : pods,
  }));
}

/**
 * Reports pods that are not ready, and agents that did not reply. These are often symptoms of a more specific problem,
 * so `status` lists them near the end.
 */
export function* unexplainedPodFindings(pods: readonly ObservedPod[], waiting: readonly Wait[]): Generator<Finding> {
  for (const { name, problem, silence, agent } of pods) {
    const about = [name];
    if (problem?.kind === 'not-ready') {
      const { message, fix } = describePodProblem(name, problem);
      yield { kind: 'error', message: `Pod ${name} ${message}.`, fix, about, explains: about };
    }
    if (agent && !agent.known && !waiting.some(({ pod }) => pod === name)) {
      yield { kind: 'unknown', message: `The agent of ${name} is starting.`, fix: 'Run this command again.', about };
    }
    if (silence !== undefined) {
      const fix = `Run kubectl logs ${name} -c agent. If the cluster is slow, use a longer --timeout.`;
      yield { kind: 'unknown', message: `The agent of ${name} did not report its status: ${silence}.`, fix, about };
    }
  }
}

function podsText([first, ...others]: readonly string[]): string {
  return others.length === 0 ? `Pod ${first}` : `Pod ${first} (like ${others.join(', ')})`;
}

function groupBy<T extends { readonly pod: string }>(items: readonly T[], keyOf: (item: T) => string) {
  const groups = new Map<string, { readonly first: T; readonly pods: string[] }>();
  for (const item of items) {
    const group = groups.get(keyOf(item)) ?? { first: item, pods: [] };
    group.pods.push(item.pod);
    groups.set(keyOf(item), group);
  }
  return [...groups.values()];
}
