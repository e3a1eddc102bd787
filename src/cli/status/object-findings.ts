import { SUMMARY_ANNOTATION } from '../../constructs/topology/summary.js';
import { type InventoryEntry, referenceOf } from '../../contract/inventory.js';
import { COMPONENT, TOPOLOGY } from '../../contract/labels.js';
import { isForbidden } from '../shared/kubectl.js';
import { findObject, type KubeObject, type Workload } from '../shared/kubernetes.js';
import type { Finding } from './evaluation.js';
import type { ObservedObjects } from './objects.js';
import { isReady } from './pod-problem.js';
import { type Reference, referencesOf, templateOf } from './references.js';
import { componentSubject, MISSING_WORKLOAD, NO_SERVERS } from './root-causes.js';

/** Returns the advice to apply the manifests again. Used if an object is missing or differs from its manifest. */
export function applyAgain(topology: string): string {
  return `Apply the manifests again: kubectl apply -f dist/${topology}/`;
}

/**
 * Returns the severity of a problem that affects these components. It is `degraded` if they are all backup components,
 * which do not serve clients, and `error` otherwise.
 */
export function severityOf(components: readonly (string | undefined)[]): Finding['kind'] {
  return components.every((component) => component === 'backup' || component === 'archive') ? 'degraded' : 'error';
}

export function componentOf({ metadata }: KubeObject): string | undefined {
  return metadata.labels?.[COMPONENT];
}

/**
 * Reports Kubernetes objects that are missing, incomplete or scaled down. `status` lists these problems first, because
 * they cause most other problems.
 */
export function objectFindings(topology: string, seen: ObservedObjects): Finding[] {
  return [
    ...missingFindings(topology, seen),
    ...scaleFindings(topology, seen),
    ...referenceFindings(topology, seen),
    ...unreadableFindings(seen),
  ];
}

function isMissing(entry: InventoryEntry, { found, unreadable }: ObservedObjects): boolean {
  return !findObject(found, entry) && unreadable[entry.kind] === undefined;
}

/** Returns the names of the unready pods of these components. Such pods may be waiting for a missing object. */
function unreadyPods({ pods }: ObservedObjects, components: readonly (string | undefined)[]): string[] {
  const affected = pods.filter((pod) => !isReady(pod) && components.includes(componentOf(pod)));
  return affected.map(({ metadata }) => metadata.name);
}

function* missingFindings(topology: string, seen: ObservedObjects): Generator<Finding> {
  const missing = seen.inventory.filter((entry) => isMissing(entry, seen));
  if (missing.length === 0) return;
  const namesOf = (...kinds: string[]) => missing.filter(({ kind }) => kinds.includes(kind)).map(({ name }) => name);
  // An agent does not start until the Services of all server and Sentinel pods resolve in DNS.
  const blocksAgents = namesOf('Service').some((name) => /-\d+$/.test(name));
  yield {
    kind: 'error',
    message: `${missing.map(({ kind, name }) => `${kind} ${name}`).join(', ')} ${missing.length > 1 ? 'are' : 'is'} missing.`,
    fix: applyAgain(topology),
    explains: [
      ...missing.map(referenceOf),
      ...namesOf('Service'),
      ...(namesOf('StatefulSet', 'Deployment').length > 0 ? [MISSING_WORKLOAD] : []),
      ...(blocksAgents ? unreadyPods(seen, ['server', 'sentinel']) : []),
    ],
  };
}

function* scaleFindings(topology: string, { found, inventory }: ObservedObjects): Generator<Finding> {
  const isStopped = found.some(({ metadata }) =>
    metadata.annotations?.[SUMMARY_ANNOTATION]?.includes('"stopped": true'),
  );
  for (const workload of found as Workload[]) {
    const { kind, metadata, spec } = workload;
    if (kind !== 'StatefulSet' && kind !== 'Deployment') continue;
    // Each pod of a StatefulSet has its own Service, so counting those Services gives the expected number of pods. A
    // Deployment may have an autoscaler, so it is reported only if it has 0 replicas.
    const isMember = ({ kind, name }: InventoryEntry) =>
      kind === 'Service' && name.replace(/-\d+$/, '') === metadata.name;
    const members = inventory.filter((entry) => isMember(entry) && entry.name !== metadata.name);
    const { replicas = 1 } = spec;
    if (replicas >= Math.max(1, members.length)) continue;
    const start = isStopped
      ? "Remove 'stopped' from the topology, then apply or push its manifests."
      : `kubectl scale statefulset ${metadata.name} --replicas=${members.length}`;
    yield {
      kind: severityOf([componentOf(workload)]),
      message: `${kind} ${metadata.name} is scaled to ${replicas}.`,
      fix: members.length > 0 ? start : applyAgain(topology),
      explains: [
        componentSubject(componentOf(workload)),
        ...members.slice(replicas).map(({ name }) => name),
        ...(componentOf(workload) === 'server' && replicas === 0 ? [NO_SERVERS] : []),
      ],
    };
  }
}

function* referenceFindings(topology: string, seen: ObservedObjects): Generator<Finding> {
  const uses = seen.found.flatMap((user) => referencesOf(templateOf(user)?.spec).map((one) => ({ ...one, user })));
  const isSame = (a: InventoryEntry, b: InventoryEntry) => a.kind === b.kind && a.name === b.name;
  for (const first of uses.filter((use, index) => uses.findIndex((other) => isSame(use, other)) === index)) {
    const all = uses.filter((use) => isSame(use, first));
    const reference = { ...first, keys: [...new Set(all.flatMap(({ keys }) => keys))] };
    const problem = referenceProblem(topology, reference, seen);
    if (!problem) continue;
    const components = all.map(({ user }) => componentOf(user));
    const explains = [...unreadyPods(seen, components), ...components.map(componentSubject)];
    // `missingFindings` has already reported a missing object that is part of the manifests. In that case, `about`
    // hides this duplicate finding. It is still yielded, because its `explains` list hides the findings about unready
    // pods.
    const isReported = isMissing(first, seen) && seen.inventory.some((entry) => isSame(entry, first));
    yield {
      kind: severityOf(components),
      ...problem,
      explains,
      about: isReported ? [referenceOf({ kind: first.kind, name: first.name })] : [],
    };
  }
}

function referenceProblem(topology: string, reference: Reference, seen: ObservedObjects) {
  const { kind, name, keys } = reference;
  if (isMissing(reference, seen)) {
    const message = `${kind} ${name} is missing.`;
    if (kind === 'Secret') return { message, ...secretFix(topology, reference, seen) };
    return { message, fix: kind === 'ConfigMap' ? applyAgain(topology) : `Create the ${kind} ${name}.` };
  }
  const object = findObject(seen.found, reference);
  const absent = keys.filter((key) => object && !Object.hasOwn(object.data as object, key));
  if (absent.length === 0) return undefined;
  return {
    message: `${kind} ${name} has no value for the key ${absent.join(', ')}.`,
    fix: `Add the key: kubectl edit ${kind.toLowerCase()} ${name}`,
  };
}

function secretFix(topology: string, { name, keys }: Reference, { inventory }: ObservedObjects) {
  const has = (kind: string) => inventory.some((entry) => entry.kind === kind && entry.name === name);
  const issuer = ['ExternalSecret', 'Certificate'].find(has);
  if (issuer) {
    return {
      fix: `Find out why the Secret was not created: kubectl describe ${issuer.toLowerCase()} ${name}`,
      isTransient: true,
    };
  }
  // The Job that generates a Secret has a Role of the same name.
  if (has('Role')) {
    const deleteJob = `kubectl delete job -l ${TOPOLOGY}=${topology},${COMPONENT}=secret`;
    return { fix: `Generate a new password: ${deleteJob} && kubectl apply -f dist/${topology}/`, isTransient: true };
  }
  const files = (keys.length > 0 ? keys : ['KEY']).map((key) => `--from-file=${key}=FILE`);
  return { fix: `kubectl create secret generic ${name} ${files.join(' ')}` };
}

/**
 * Reports the kinds of objects that could not be read. A missing RBAC permission is only a warning, because `status`
 * would still detect an outage with its test connections.
 */
function* unreadableFindings({ unreadable }: ObservedObjects): Generator<Finding> {
  const kinds = Object.keys(unreadable).sort();
  const forbidden = kinds.filter((kind) => isForbidden(unreadable[kind] ?? ''));
  if (forbidden.length > 0) {
    yield {
      kind: 'warning',
      message: `Some kinds of objects were not checked, because you lack permission to read them: ${forbidden.join(', ')}.`,
      fix: 'Ask for the `get` permission on them.',
    };
  }
  const [failed] = kinds.filter((kind) => !forbidden.includes(kind));
  if (failed !== undefined) {
    const message = `The topology's objects could not be read: ${unreadable[failed]}`;
    yield { kind: 'unknown', message, fix: 'Run this command again with a longer --timeout.' };
  }
}
