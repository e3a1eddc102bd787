import { CERTIFICATE_IN_USE } from '../../contract/agent-status.js';
import { selector } from '../../contract/names.js';
import {
  agentVariableOf,
  isRolledOut,
  isServerSet,
  type KubeObject,
  type Pod,
  type Workload,
} from '../shared/kubernetes.js';
import { hasNeverStarted, isReady, podProblem } from '../shared/pod-problem.js';
import { nextCommit, STAGED_FEATURES, type StagedFeature, TLS_STAGES } from '../shared/stages.js';
import type { Finding } from './evaluation.js';
import type { ObservedObjects } from './objects.js';
import type { Observation } from './observation.js';

export const DEGRADED_UPDATE_GUIDE = 'docs/day-2.md#update-while-a-server-is-down';

function hasOneServer(objects: readonly KubeObject[]): boolean {
  const set = objects.find(isServerSet) as Workload | undefined;
  return set !== undefined && agentVariableOf(set, 'SERVERS')?.split(' ').length === 1;
}

/**
 * Describes the outage or loss that a rolling update of a running topology would cause. Returns undefined if there is none.
 *
 * Kubernetes replaces pods from the highest ordinal down, and waits only for the pods that it has already passed. An
 * unready pod is therefore harmless if no ready pod has a higher ordinal, as after a change that failed at the first pod.
 */
export function updateRisk(objects: readonly KubeObject[]): string | undefined {
  const set = objects.find(isServerSet) as Workload | undefined;
  if (!set || hasOneServer(objects)) return undefined;
  const names = podNamesOf(set);
  const pods = objects.filter(({ kind }) => kind === 'Pod') as Pod[];
  const ready = names.filter((name) => pods.some((pod) => pod.metadata.name === name && isReady(pod)));
  const next = ready.at(-1) ?? '';
  const down = names.filter((name, i) => !ready.includes(name) && i < names.indexOf(next));
  if (ready.length === 1 && agentVariableOf(set, 'PERSISTENT') === 'no') {
    const when =
      down.length > 0 ? 'in a rolling update, which stops it first' : 'if it stops before another is in sync';
    return `${next} is the only ready server, and has no volume. All data is lost ${when}`;
  }
  const remainingReplicas = ready.length - 2;
  if (down.length === 0 || remainingReplicas >= Number(agentVariableOf(set, 'MIN_REPLICAS'))) return undefined;
  return `A rolling update would stop ${next} although ${down.join(' and ')} ${down.length > 1 ? 'are' : 'is'} not ready. Writes would then fail until ${next} is back`;
}

/**
 * Warns that a single server has no failover, and against a rolling update while a pod cannot start. A pod that is only
 * restarting gets no warning.
 */
export function* updateFindings(objects: ObservedObjects): Generator<Finding> {
  if (hasOneServer(objects.found)) {
    const message = 'There is no failover, because this topology has one server.';
    yield { kind: 'warning', message, fix: "For production, set 'servers: 3'. The data is kept" };
  }
  const isStuck = objects.pods.some((pod) => /^(without-node|waiting)$/.test(podProblem(pod, true)?.kind ?? ''));
  const risk = isStuck && riskOf(objects);
  if (!risk) return;
  const fix = `Repair the topology before you apply a change that replaces pods. See ${DEGRADED_UPDATE_GUIDE}`;
  yield { kind: 'warning', message: `${risk}.`, fix };
}

/**
 * Adds the commands that roll out a change to the first error that has `recreates`, and removes that field.
 *
 * A rolling update replaces the last pod, and waits until it is ready. It therefore never reaches the other pods that
 * cannot start, and Kubernetes recreates them with their old template if they are deleted. It also rejects another size
 * or class of the volumes. A new StatefulSet has only the new template, and adopts the running pods and all volumes.
 */
export function withRollout(topology: string, findings: readonly Finding[], objects?: ObservedObjects): Finding[] {
  const cause = findings.find(({ kind, recreates }) => kind === 'error' && recreates);
  const steps = cause && objects && rolloutSteps(topology, cause, objects);
  return findings.map((finding) => {
    const { recreates: _, ...rest } = finding;
    return steps && finding === cause ? { ...rest, fix: `${rest.fix}\n${steps}` } : rest;
  });
}

function rolloutSteps(topology: string, { recreates }: Finding, objects: ObservedObjects): string | undefined {
  const sets = objects.found.filter(({ kind }) => kind === 'StatefulSet') as Workload[];
  const podOf = (name: string) => objects.pods.find(({ metadata }) => metadata.name === name);
  // The deletion of a terminating pod would hang if its node is lost.
  const isBlocked = (pod?: Pod) => !pod || (!isReady(pod) && !pod.metadata.deletionTimestamp && hasNeverStarted(pod));
  const stuck = sets.filter((set) => podNamesOf(set).map(podOf).some(isBlocked));
  if (stuck.length === 0) return undefined;
  const pods = stuck.flatMap(podNamesOf).filter((name) => podOf(name) && isBlocked(podOf(name)));
  const labels = Object.entries(selector(topology)).map((label) => label.join('='));
  const unbound = `kubectl get pvc -l ${labels.join(',')} -o jsonpath='{.items[?(@.status.phase=="Pending")].metadata.name}'`;
  const commands = [
    // Nothing is deleted unless the manifests are there.
    `kubectl apply --dry-run=client -f dist/${topology}/`,
    `kubectl delete statefulset ${stuck.map(({ metadata }) => metadata.name).join(' ')} --cascade=orphan`,
    ...(pods.length > 0 ? [deleteUnlessReady(pods)] : []),
    ...(recreates === 'pods-and-volumes' ? [`${unbound} | xargs -r kubectl delete pvc`] : []),
    `kubectl apply -f dist/${topology}/`,
  ];
  const risk = riskOf(objects);
  const introduction = `${risk ? `${risk}. ` : ''}If you change the topology, synthesize it, and run these commands. They delete no bound volume, and the update then replaces the running pods one at a time:`;
  return `${introduction}\n${commands.join(' &&\n')}`;
}

/** The user may run the command late or twice. It must then not restart all servers at once. */
function deleteUnlessReady(pods: readonly string[]): string {
  const unready = `awk '{ split($2, ready, "/") } ready[1] < ready[2] { print $1 }'`;
  return `kubectl get pod ${pods.join(' ')} --ignore-not-found --no-headers | ${unready} | xargs -r kubectl delete pod`;
}

function riskOf({ found, pods }: ObservedObjects): string | undefined {
  return updateRisk([...found, ...pods.map((pod) => ({ ...pod, kind: 'Pod' }))]);
}

function podNamesOf({ metadata, spec }: Workload): string[] {
  return Array.from({ length: spec.replicas ?? 1 }, (_, ordinal) => `${metadata.name}-${ordinal}`);
}

/** Reports the stage of turning TLS on or off, whether that stage is complete, and the next commit. */
export function* stageFindings({ objects, pods }: Pick<Observation, 'objects' | 'pods'>): Generator<Finding> {
  const workloads = (objects?.found ?? []).filter(({ kind }) => /^(StatefulSet|Deployment)$/.test(kind)) as Workload[];
  const servers = workloads.find(isServerSet);
  if (!servers) return;
  for (const feature of STAGED_FEATURES) {
    const stage = feature.stageOf(servers);
    const last = feature.stages.length - 1;
    if (stage === 0 || stage === last) continue;
    const title = `${feature.name}: stage ${stage} of ${last} (${feature.stages[stage]})`;
    const blocker = rolloutBlocker(workloads) ?? agentBlocker(feature, pods);
    const [on, off] = [nextCommit(feature, servers, 1), nextCommit(feature, servers, -1)];
    yield blocker === undefined
      ? {
          kind: 'warning',
          message: `${title} is complete. Clients can still connect without ${feature.name}.`,
          fix: `To continue, ${on}. To go back, ${off}. See ${feature.guide}`,
        }
      : {
          kind: 'warning',
          message: `${title} is in progress: ${blocker}.`,
          fix: `Wait before you commit another stage. See ${feature.guide}`,
        };
  }
}

function rolloutBlocker(workloads: readonly Workload[]): string | undefined {
  const rolling = workloads.find((workload) => !isRolledOut(workload, 'ready'));
  return rolling && `not all pods of ${rolling.metadata.name} are updated and ready`;
}

/** After the rollout, a Sentinel can still announce IP addresses, which a TLS client cannot verify. */
function agentBlocker(feature: StagedFeature, pods: Observation['pods']): string | undefined {
  if (feature !== TLS_STAGES) return undefined;
  const pending = pods.find(({ agent }) => agent?.certificate?.why !== CERTIFICATE_IN_USE);
  return pending && `in ${pending.name}, ${pending.agent?.certificate?.why ?? 'the agent does not reply'}`;
}
