import type { Condition } from '../../contract/agent-status.js';
import { CONDITION_LIST, type ConditionDefinition } from '../../contract/condition-definitions.js';
import { outdatedImages } from '../../contract/versions/outdated.js';
import { groupBy } from '../shared/collections.js';
import { type KubectlProps, withTargetFlags } from '../shared/kubectl.js';
import { oomKillFix } from '../shared/oom-kills.js';
import { type Advice, describePodProblem, podChange } from '../shared/pod-problem.js';
import { componentSubject, DAMAGED_DATA, type Finding, type PasswordRow, type Wait } from './evaluation.js';
import type { AgentView, Observation, ObservedPod, ObservedStatefulSet } from './observation.js';

/** Reports OOM kills. A kill is an error until its pod is ready again. */
export function oomKillFindings(pods: readonly ObservedPod[]): Finding[] {
  const kills = pods.flatMap(({ name, ready, oomKills = [] }) =>
    oomKills.map((kill) => ({ ...kill, pod: name, ready })),
  );
  return groupBy(kills, ({ container }) => container).map((group) => {
    const [{ container }] = group;
    const minutes = Math.max(1, Math.round(Math.min(...group.map(({ ageSeconds }) => ageSeconds)) / 60));
    return {
      kind: group.every(({ ready }) => ready) ? 'warning' : 'error',
      message: `The container ${container} of ${group.map(({ pod }) => pod).join(', ')} exceeded its memory limit, and was OOMKilled about ${minutes} min ago.`,
      ...podChange(oomKillFix(container)),
    };
  });
}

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
  for (const { pods: names, first } of groupPods(broken, ({ message }) => message)) {
    yield {
      kind: 'error',
      message: `${podsText(names)} ${first.message}.`,
      fix: first.fix,
      recreates: first.recreates,
      about: names,
      explains: names,
      isTransient: true,
    };
  }
}

const DAMAGE = /A damaged data file/;

/** The advice for waits with a known cause. Each pattern matches the agent's reason. */
const WAIT_FIXES: readonly (readonly [RegExp, Advice])[] = [
  [DAMAGE, { fix: 'Salvage the readable data. See docs/runbooks.md#a-damaged-data-file' }],
  [
    /^names do not resolve/,
    podChange(
      "Set `clusterDomain` to the cluster's DNS domain, if these names end in another one. Otherwise check the DNS pods and the NetworkPolicies.",
    ),
  ],
  [
    /\b(EACCES|EPERM)\b/,
    podChange(
      "Set `pod.securityContext.runAsUser` and `fsGroup` to the IDs that own the volume's files, or change the owner of the files.",
    ),
  ],
];

/** Reports what the agents are waiting for, once for each reason. */
export function waitFindings(waiting: readonly Wait[]): Finding[] {
  return groupPods(waiting, (wait) => `${wait.process} ${wait.reason}`).map(({ pods, first }) => ({
    kind: 'error',
    message: `The ${first.process} of ${pods.join(', ')} ${first.seconds === undefined ? 'is waiting' : `has waited for ${first.seconds} s`}: ${first.reason}.`,
    ...(WAIT_FIXES.find(([reason]) => reason.test(first.reason))?.[1] ?? {
      fix: `Run kubectl logs ${pods[0]} -c agent, and see docs/runbooks.md#a-pod-is-not-ready`,
    }),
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

function groupPods<T extends { readonly pod: string }>(items: readonly T[], keyOf: (item: T) => string) {
  return groupBy(items, keyOf).map((group) => ({ first: group[0], pods: group.map(({ pod }) => pod) }));
}

/** Stands in for a condition that only a newer agent has. */
const UNKNOWN_CONDITION: Partial<ConditionDefinition> & Pick<ConditionDefinition, 'finding' | 'fix'> = {
  finding: 'error',
  fix: 'Run the version of this command that created the manifests.',
};

/** Reports the conditions that the agents publish. Pods with the same condition and reason are listed together. */
export function conditionFindings(topology: string, pods: readonly ObservedPod[]): Finding[] {
  const all = pods.flatMap(({ name, agent }) => (agent?.conditions ?? []).map((one) => ({ ...one, pod: name })));
  const rank = ({ type }: Condition) => CONDITION_LIST.findIndex(([other]) => other === type);
  // A drift's message lists what differs, so one pod's message cannot stand for another's.
  return groupPods(all, ({ type, reason, message }) => `${type} ${type === 'ConfigurationDrift' ? message : reason}`)
    .sort((a, b) => rank(a.first) - rank(b.first))
    .map(({ first: condition, pods: [pod = '', ...others] }) => {
      const { type, message } = condition;
      const definition = CONDITION_LIST[rank(condition)]?.[1] ?? UNKNOWN_CONDITION;
      const { finding, fix, causes = [], isCausedByPods, blocksStart, recreates } = definition;
      return {
        kind: finding,
        condition: type,
        message: `${pod}${others.length > 0 ? ` (like ${others.join(', ')})` : ''}: ${message}`,
        fix: fix.replace(/\bPOD\b/, pod).replace(/\bcdkrs \w+/, `$& ${topology}`),
        recreates,
        runbook: `docs/runbooks.md#redissentinel${type.toLowerCase()}`,
        about: [`condition:${type}`, ...(isCausedByPods ? pods.map(({ name }) => name) : [])],
        explains: [...causes.map((symptom) => `condition:${symptom}`), ...(blocksStart ? [pod, ...others] : [])],
      };
    });
}

/**
 * Matches the Kubernetes versions with the bug kubernetes#136910: after a restart, the kubelet loses track of running
 * sidecars that have a startup probe.
 */
const AFFECTED_KUBERNETES_VERSIONS = /^v1\.35\.[0-3](?!\d)/;

/** Reports a Kubernetes version with the sidecar bug kubernetes#136910, which affects only topologies with TLS. */
export function* versionFindings({ kubernetes = '', pods }: Observation): Generator<Finding> {
  if (!AFFECTED_KUBERNETES_VERSIONS.test(kubernetes) || !pods.some(({ agent }) => agent?.certificate)) return;
  yield {
    kind: 'error',
    message: `Kubernetes ${kubernetes} has a bug: once a kubelet has restarted, it no longer restarts a server that crashes.`,
    fix: 'Upgrade the nodes to 1.35.4 or newer. Until then, delete any pod whose server does not restart.',
  };
}

const RENEWAL_PAGE = 'docs/day-2.md#renew-the-certificate';

/**
 * Reports servers and Sentinels whose TLS certificate is rejected by agents in other pods. Only those agents can detect
 * the problem, because an agent does not verify the certificate of its own pod.
 */
export function* trustFindings(
  agents: readonly AgentView[],
  podOf: (address: string, kind: 'server' | 'sentinel') => string,
): Generator<Finding> {
  const plan = agents[0]?.known.plan;
  for (const kind of ['server', 'sentinel'] as const) {
    for (const address of (kind === 'server' ? plan?.servers : plan?.sentinels) ?? []) {
      const by = agents.filter(({ known }) => known[`${kind}s`][address]?.contact === 'untrusted');
      if (by.length === 0) continue;
      const whose = `The ${kind === 'server' ? 'server' : 'Sentinel'} of ${podOf(address, kind)}`;
      const who = by.map(({ pod }) => pod.name).join(', ');
      yield {
        kind: 'error',
        message: `${whose} and the agent${by.length > 1 ? 's' : ''} of ${who} reject each other's certificates.`,
        fix: `A renewed certificate takes up to two minutes to reach all pods. If the error lasts longer, see ${RENEWAL_PAGE}`,
      };
    }
  }
}

/** Reports outdated images. These are only warnings, because an outdated image still works. */
export function imageFindings({ images, day }: Observation): Finding[] {
  return outdatedImages(images, day).map(({ message, remedy }) => ({
    kind: 'warning',
    message,
    fix: `${remedy} ("engine" or "images")`,
  }));
}

/** Groups the pods by the state that they report for each password. */
export function passwordRows(pods: readonly ObservedPod[]): PasswordRow[] {
  const rows = new Map<string, Map<string, PasswordRow['states'][number]>>();
  for (const { name, agent } of pods) {
    for (const [owner, status] of Object.entries(agent?.passwords ?? {})) {
      const states = rows.get(owner) ?? new Map();
      rows.set(owner, states.set(status.text, { ...status, pods: [...(states.get(status.text)?.pods ?? []), name] }));
    }
  }
  return [...rows].map(([owner, states]) => ({ owner, states: [...states.values()] }));
}

export function* passwordFindings(rows: readonly PasswordRow[]): Generator<Finding> {
  for (const { owner, states } of rows) {
    const { pods = [] } = states.find(({ state }) => state === 'missing') ?? {};
    if (pods.length === 0) continue;
    yield {
      kind: 'error',
      message: `The user '${owner}' has no password on ${pods.join(', ')}, so it cannot log in.`,
      fix: `Correct the user's Secret. For the reason, run kubectl logs ${pods[0]} -c agent | grep user-password`,
      about: [componentSubject('server')],
    };
  }
}

/** Warns about pods that are in a password rotation, because they still accept the old password. */
export function rotationFindings(topology: string, target: KubectlProps, pods: readonly ObservedPod[]): Finding[] {
  const rotating = pods.filter(({ agent }) =>
    Object.values(agent?.passwords ?? {}).some(({ state }) => state === 'rotating'),
  );
  if (rotating.length === 0) return [];
  const revoke = withTargetFlags(target, `cdk8s-redis-sentinel revoke ${topology} --password-file OLD`);
  return [
    {
      kind: 'warning',
      message: `A password rotation is not finished on ${rotating.map(({ name }) => name).join(', ')}, so the old password still works.`,
      fix: `If rotate was interrupted, run it again. Otherwise, when all applications use the new password, run ${revoke}`,
    },
  ];
}
