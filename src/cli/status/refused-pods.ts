import type { Container, Event } from 'kubernetes-types/core/v1.js';
import { amountOf } from '../../constructs/schema/quantities.js';
import { type BackupJob, outcomeOf } from '../shared/backup-jobs.js';
import type { Kubectl, RunOptions } from '../shared/kubectl.js';
import { componentOf, containersOf, kubectlName, matches, type Pod, type Workload } from '../shared/kubernetes.js';
import { listed } from '../shared/phrases.js';
import { type Advice, podChange } from '../shared/pod-problem.js';
import { componentSubject, type Finding } from './evaluation.js';
import { type ObservedObjects, severityOf } from './objects.js';

/** A StatefulSet, Deployment or Job that lacks a pod, with the message of its `FailedCreate` event. */
export interface Refusal {
  readonly workload: Workload;
  readonly message: string;
}

/**
 * Finds the workloads whose pods the API server refuses, for example because of a quota. Finds none if the events
 * cannot be read. Other checks still report the missing pods.
 */
export async function observeRefusals(
  topology: string,
  { found, pods }: ObservedObjects,
  kubectl: Kubectl,
  options: RunOptions,
): Promise<Refusal[]> {
  const flags = ['--field-selector=reason=FailedCreate'];
  const events = await kubectl.list<Event>('events', {}, { ...options, flags }).catch(() => []);
  if (events.length === 0) return [];
  const jobs = await kubectl.listTopology<BackupJob>('jobs', topology, options).catch(() => []);
  const workloads = [
    ...found.filter(({ kind }) => kind === 'StatefulSet' || kind === 'Deployment'),
    ...jobs.filter((job) => !outcomeOf(job)),
  ] as Workload[];
  return workloads.flatMap((workload) => refusalOf(workload, pods, events) ?? []);
}

/** Events remain for an hour, so an event counts only if a pod is missing, and no pod has been created since. */
function refusalOf(workload: Workload, pods: readonly Pod[], events: readonly Event[]): Refusal | undefined {
  const { selector, replicas = 1 } = workload.spec;
  const own = pods.filter(({ metadata }) => matches(selector, metadata.labels));
  // A Deployment keeps its old pods while the new ones are refused.
  const { conditions = [] } = (workload.status ?? {}) as { conditions?: { type: string }[] };
  if (own.length >= replicas && !conditions.some(({ type }) => type === 'ReplicaFailure')) return undefined;
  const timeOf = (event: Event) => event.lastTimestamp ?? '';
  const [last] = events.filter((event) => isAbout(workload, event)).sort((a, b) => timeOf(b).localeCompare(timeOf(a)));
  if (!last?.message || own.some(({ metadata }) => (metadata.creationTimestamp ?? '') > timeOf(last))) return undefined;
  // The check of the objects reports a missing ServiceAccount, with a better fix.
  return /serviceaccount ".*" not found/.test(last.message) ? undefined : { workload, message: last.message };
}

function isAbout({ kind, metadata }: Workload, { involvedObject: object }: Event): boolean {
  if (kind !== 'Deployment') return object.uid === metadata.uid;
  return object.kind === 'ReplicaSet' && object.name?.replace(/-\w+$/, '') === metadata.name;
}

/** Reports refused pods. A refused Job is only a warning, because other checks report a missing Secret or backup. */
export function refusalFindings(refusals: readonly Refusal[] = []): Finding[] {
  return refusals.map((refusal) => {
    const { kind, metadata } = refusal.workload;
    const component = componentOf(refusal.workload);
    return {
      kind: kind === 'Job' ? 'warning' : severityOf([component]),
      message: `${kind} ${metadata.name} cannot create a pod. FailedCreate: ${refusal.message}`,
      ...adviceFor(refusal),
      explains: kind === 'Job' ? [] : [componentSubject(component)],
    };
  });
}

/** The advice for refusals other than those for a container's amounts. Each pattern matches the event's message. */
const FIXES: readonly (readonly [RegExp, string])[] = [
  [/must specify limits\.cpu|cpu [^[\]]*?no limit is specified/i, 'Set `defaultCpuLimit`.'],
  [/must specify \S*ephemeral-storage/, 'Set `ephemeralStorage` for each container in `resources`.'],
  [/storage usage per PersistentVolumeClaim/, 'Change `persistence.size` to fit the LimitRange.'],
  [/ per Pod is /, 'Change `memory` or `resources` to fit the LimitRange.'],
  [/exceeded quota/, 'Raise the ResourceQuota, or lower `memory`, `resources` or `persistence.size`.'],
  [/no PriorityClass/, 'Correct `pod.priorityClassName`.'],
  [/security context constraint/, 'Set `pod.securityContext` to `none`.'],
  [/violates PodSecurity/, 'Correct `pod.securityContext`, or the containers that `podTemplate` adds.'],
  [/denied (the )?request/, 'See docs/policies.md for the settings and exceptions that admission policies need.'],
];

function adviceFor({ workload, message }: Refusal): Advice {
  const fixes = new Set([
    ...limitRangeFixes(workload, message),
    ...FIXES.flatMap(([pattern, fix]) => (pattern.test(message) ? fix : [])),
  ]);
  return fixes.size > 0 ? podChange([...fixes].join(' ')) : { fix: `kubectl describe ${kubectlName(workload)}` };
}

/** The bounds of a LimitRange. Each pattern captures the resource and the bound from the event's message. */
const BOUNDS: readonly {
  readonly pattern: RegExp;
  readonly field: 'requests' | 'limits';
  isViolated(request: number, limit: number, bound: number): boolean;
  fix(keys: string, bound: string): string;
}[] = [
  {
    pattern: /(cpu|memory) max limit to request ratio per Container is ([\w.]+),/g,
    field: 'requests',
    isViolated: (request, limit, bound) => limit / request > bound,
    fix: (keys, bound) => `Raise ${keys} to at least the container's limit divided by ${amountOf(bound)}.`,
  },
  {
    pattern: /minimum (cpu|memory) usage per Container is ([\w.]+),/g,
    field: 'requests',
    isViolated: (request, _, bound) => request < bound,
    fix: (keys, bound) => `Raise ${keys} to at least ${bound}.`,
  },
  {
    pattern: /maximum (cpu|memory) usage per Container is ([\w.]+),/g,
    field: 'limits',
    isViolated: (_, limit, bound) => limit > bound,
    fix: (keys, bound) => `Lower ${keys} to at most ${bound}.`,
  },
];

/** A LimitRange's message names no container, so each bound is checked against the pod template. */
function* limitRangeFixes(workload: Workload, message: string): Generator<string> {
  for (const { pattern, field, isViolated, fix } of BOUNDS) {
    for (const [, resource = '', bound = ''] of message.matchAll(pattern)) {
      const amount = (amounts: Record<string, string> = {}) => Number(amountOf(amounts[resource]));
      const keys = containersOf(workload.spec.template.spec)
        .filter(({ resources }) =>
          isViolated(amount(resources?.requests), amount(resources?.limits), Number(amountOf(bound))),
        )
        .map((container) => keyOf(workload, container, `${field}.${resource}`));
      // If the template is within the bound, the LimitRange has added a default limit that is not.
      yield keys.length > 0
        ? fix(listed(keys), bound)
        : 'Set the requests and limits in `resources` to fit the LimitRange.';
    }
  }
}

/** The key in `resources` for the main container of each component other than the servers and Sentinels. */
const MAIN_CONTAINER_KEYS: Readonly<Record<string, string>> = {
  proxy: 'proxy',
  verification: 'jobs',
  secret: 'jobs',
  mover: 'mover',
  bridge: 'mover',
  backup: 'backup',
  archive: 'backup',
};

/** Returns the setting that determines one amount of a container, such as its `requests.memory`. */
function keyOf(workload: Workload, container: Container, amount: string): string {
  const isMain = container === workload.spec.template.spec.containers[0];
  const key =
    (isMain && MAIN_CONTAINER_KEYS[componentOf(workload) ?? '']) ||
    /^(redis|sentinel|agent|gateway)$|exporter$/.exec(container.name)?.[0];
  if (key === undefined) return `${amount} of the container ${container.name} (with \`podTemplate\`)`;
  return key === 'redis' && amount === 'limits.memory' ? '`memory`' : `\`resources.${key}.${amount}\``;
}
