import type { LabelSelector } from 'kubernetes-types/meta/v1.js';
import { SUMMARY_ANNOTATION } from '../../constructs/topology/summary.js';
import {
  HASH_SUFFIX,
  HASHED_INVENTORY_ANNOTATION,
  INVENTORY_ANNOTATION,
  type InventoryEntry,
  parseInventory,
  referenceOf,
} from '../../contract/inventory.js';
import { parseLog } from '../../contract/log.js';
import {
  COMPONENT,
  type Names,
  OWNER_KEY,
  objectNames,
  RUN_LABEL,
  TOPOLOGY,
  topologyOf,
} from '../../contract/names.js';
import { groupBy } from '../shared/collections.js';
import { isForbidden, type Kubectl, type KubectlProps, type RunOptions, withTargetFlags } from '../shared/kubectl.js';
import {
  componentOf,
  findObject,
  isServerSet,
  type KubeObject,
  kubectlName,
  newestFirst,
  type Pod,
  type Reference,
  referencesOf,
  templateOf,
  type Workload,
} from '../shared/kubernetes.js';
import { describePodProblem, isReady, podProblem } from '../shared/pod-problem.js';
import { summaryIn } from '../shared/target.js';
import { componentSubject, type Finding, LONGER_TIMEOUT, MISSING_WORKLOAD, NO_SERVERS } from './evaluation.js';

/** The Kubernetes objects of a topology. */
export interface ObservedObjects {
  /** The kinds and names of the objects in the topology's manifests. */
  readonly inventory: readonly InventoryEntry[];
  /**
   * The objects that exist in the cluster. Covers the objects in `inventory`, and those that the pod templates refer
   * to.
   *
   * The values in Secrets and ConfigMaps are removed. A Secret key with an empty value counts as missing.
   */
  readonly found: readonly KubeObject[];
  /** The objects in `inventory` that exist, but belong to another application. They are not in `found`. @default - none */
  readonly foreign?: readonly KubeObject[];
  /** The kinds whose CRDs are not installed. @default - none */
  readonly unknownKinds?: readonly string[];
  /** The kinds that could not be read, each with kubectl's error. */
  readonly unreadable: Readonly<Record<string, string>>;
  /** All pods, including those of proxies and Jobs. */
  readonly pods: readonly Pod[];
}

/**
 * Fetches a topology's objects from the cluster, and the Secrets and other objects that its pods refer to.
 * @param listed the topology's pods and StatefulSets
 * @param planned objects that are about to be created, and are treated as if they existed
 */
export async function observeObjects(
  topology: string,
  listed: readonly KubeObject[],
  kubectl: Kubectl,
  options: RunOptions,
  planned: readonly KubeObject[] = [],
): Promise<ObservedObjects> {
  const sets = listed.filter(({ kind }) => kind === 'StatefulSet');
  const inventory = inventoryOf(objectNames(topology), sets);
  const unreadable: Record<string, string> = {};
  const unknownKinds: string[] = [];
  const getKind = (entries: readonly [InventoryEntry, ...InventoryEntry[]]) =>
    get(entries, kubectl, options).catch(({ message }: Error) => {
      if (message.includes("doesn't have a resource type")) unknownKinds.push(entries[0].kind);
      else unreadable[entries[0].kind] = message;
      return [];
    });
  const getByKind = async (entries: readonly InventoryEntry[]) =>
    (await Promise.all(groupBy(entries, ({ kind }) => kind).map(getKind))).flat();
  // One forbidden or unknown kind fails the whole request, so fall back to one request per kind.
  const getAll = (entries: readonly InventoryEntry[]) => get(entries, kubectl, options).catch(() => getByKind(entries));
  const unseen = (entries: readonly InventoryEntry[], seen: readonly KubeObject[]) =>
    entries.filter((entry) => !findObject(seen, entry));
  const known = [...sets, ...planned];
  const named = await getAll(unseen(inventory, known));
  const foreign = named.filter((one) => topologyOf(one.metadata.labels) !== topology || hasForeignSelector(one, sets));
  const deployed = [...known, ...named.filter((object) => !foreign.includes(object))];
  const references = deployed.flatMap((object) => referencesOf(templateOf(object)?.spec));
  const found = [...deployed, ...(await getAll(unseen(references, deployed)))];
  const pods = listed.filter(({ kind }) => kind === 'Pod') as Pod[];
  return { inventory, found, foreign, unknownKinds, unreadable, pods };
}

/** An apply merges selectors. A policy or budget can then have the topology's labels, but select none of its pods. */
function hasForeignSelector({ kind, spec }: KubeObject, sets: readonly KubeObject[]): boolean {
  const { podSelector, selector = podSelector } = (spec ?? {}) as Record<string, LabelSelector | undefined>;
  const isOnPods = (key: string) => sets.every((set) => templateOf(set)?.metadata?.labels?.[key] !== undefined);
  return /Policy|Budget/.test(kind) && !Object.keys(selector?.matchLabels ?? {}).every(isOnPods);
}

/**
 * Returns the objects that a topology should have, as listed in an annotation on the servers' StatefulSet.
 *
 * If the StatefulSet is missing, the list is just that StatefulSet and its headless Service. If the Service turns out
 * to exist, the topology was deployed and its StatefulSet was deleted.
 */
function inventoryOf(names: Names, sets: readonly KubeObject[]): InventoryEntry[] {
  const servers = { kind: 'StatefulSet', group: 'apps', name: names.servers };
  const set = findObject(sets, servers);
  if (!set) return [servers, { kind: 'Service', name: names.serversHeadless }];
  return parseInventory(set.metadata.annotations?.[INVENTORY_ANNOTATION] ?? '');
}

async function get(entries: readonly InventoryEntry[], kubectl: Kubectl, options: RunOptions): Promise<KubeObject[]> {
  if (entries.length === 0) return [];
  const references = new Set(entries.map(referenceOf));
  const text = await kubectl.run(['get', '--ignore-not-found', '-o', 'json', ...references], options);
  const result = text.trim() === '' ? { items: [] } : JSON.parse(text);
  return ((result.items ?? [result]) as KubeObject[]).map(withoutValues);
}

/** Drops the values of Secrets and ConfigMaps, so that no value can be printed by accident. */
function withoutValues(object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata, data, binaryData } = object;
  const { name, labels } = metadata;
  if (kind !== 'Secret' && kind !== 'ConfigMap') return object;
  const entries = Object.entries({ ...(data as object), ...(binaryData as object) });
  const keys = entries.filter(([, value]) => value !== '' || kind === 'ConfigMap').map(([key]) => [key, true]);
  return { apiVersion, kind, metadata: { name, labels }, data: Object.fromEntries(keys) };
}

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

/**
 * Reports Kubernetes objects that are taken over, missing, incomplete or scaled. `status` lists these problems first,
 * because they cause most other problems.
 */
export function objectFindings(topology: string, seen: ObservedObjects): Finding[] {
  return [
    ...foreignFindings(topology, seen),
    ...missingFindings(topology, seen),
    ...scaleFindings(topology, seen),
    ...referenceFindings(topology, seen),
    ...unreadableFindings(seen),
    ...movedFindings(topology, seen),
  ];
}

function isMissing(entry: InventoryEntry, { found, foreign = [], unreadable }: ObservedObjects): boolean {
  return !findObject([...found, ...foreign], entry) && unreadable[entry.kind] === undefined;
}

/** Returns the names of the unready pods of these components. Such pods may be waiting for a missing object. */
function unreadyPods({ pods }: ObservedObjects, components: readonly (string | undefined)[]): string[] {
  const affected = pods.filter((pod) => !isReady(pod) && components.includes(componentOf(pod)));
  return affected.map(({ metadata }) => metadata.name);
}

function* foreignFindings(topology: string, { foreign = [] }: ObservedObjects): Generator<Finding> {
  if (foreign.length === 0) return;
  yield {
    kind: 'error',
    message: `Another application has taken over ${foreign.map(({ kind, metadata }) => `${kind} ${metadata.name}`).join(', ')}, which the topology needs.`,
    fix: `Deploy that application with other names for its objects. Then delete these objects, because an apply would merge their selectors. ${applyAgain(topology)}`,
    explains: foreign.map(({ metadata }) => metadata.name),
  };
}

function* missingFindings(topology: string, seen: ObservedObjects): Generator<Finding> {
  const missing = seen.inventory.filter((entry) => isMissing(entry, seen));
  if (missing.length === 0) return;
  const namesOf = (...kinds: string[]) => missing.filter(({ kind }) => kinds.includes(kind)).map(({ name }) => name);
  // An agent does not start until the Services of all server and Sentinel pods resolve in DNS.
  const blocksAgents = namesOf('Service').some((name) => /-\d+$/.test(name));
  const unknown = missing.filter(({ kind }) => seen.unknownKinds?.includes(kind));
  const crds = [...new Set(unknown.map(({ kind, group }) => `${kind} (${group})`))].join(', ');
  yield {
    kind: 'error',
    message: `${missing.map(({ kind, name }) => `${kind} ${name}`).join(', ')} ${missing.length > 1 ? 'are' : 'is'} missing.`,
    fix: `${crds && `Install the operator that has the CRDs for ${crds}. `}${applyAgain(topology)}`,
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
    if (members.length > 0 && replicas > members.length) yield surplusFinding(workload, members.length, replicas);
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

/** Describes a StatefulSet that has more pods than the topology has members. The surplus pods never become ready. */
function surplusFinding(set: KubeObject, members: number, replicas: number): Finding {
  const { name } = set.metadata;
  const [noun, key] = componentOf(set) === 'server' ? ['servers', 'servers'] : ['Sentinels', 'sentinels'];
  return {
    kind: 'error',
    message: `StatefulSet ${name} is scaled to ${replicas}, but the topology has ${members} ${noun}. The other pods cannot start, and block node drains.`,
    fix: `Delete any autoscaler of the StatefulSet, and run kubectl scale statefulset ${name} --replicas=${members}. To add ${noun}, change '${key}' in the topology.`,
    explains: [
      componentSubject(componentOf(set)),
      ...Array.from({ length: replicas - members }, (_, surplus) => `${name}-${members + surplus}`),
    ],
  };
}

/** Reports a topology that runs in another namespace than the one that its manifests were synthesized for. */
function* movedFindings(topology: string, { found }: ObservedObjects): Generator<Finding> {
  const serverSet = found.find(isServerSet);
  const [original, actual] = [serverSet && summaryIn(serverSet)?.client.namespace, serverSet?.metadata.namespace];
  if (original === undefined || actual === undefined || original === actual) return;
  yield {
    kind: 'warning',
    message: `The manifests were synthesized for the namespace ${original}. The ConfigMap ${objectNames(topology).client}, bound applications and any alerts still refer to that namespace.`,
    fix: `Set 'namespace: ${actual}' in the topology or remove 'namespace', then apply or push its manifests.`,
  };
}

function* referenceFindings(topology: string, seen: ObservedObjects): Generator<Finding> {
  const uses = seen.found.flatMap((user) => referencesOf(templateOf(user)?.spec).map((one) => ({ ...one, user })));
  for (const all of groupBy(uses, ({ kind, name }) => `${kind} ${name}`)) {
    const [first] = all;
    const reference = { ...first, keys: [...new Set(all.flatMap(({ keys }) => keys))] };
    const problem = referenceProblem(topology, reference, seen);
    if (!problem) continue;
    const components = all.map(({ user }) => componentOf(user));
    const explains = [...unreadyPods(seen, components), ...components.map(componentSubject)];
    // `missingFindings` has already reported a missing object that is part of the manifests. In that case, `about`
    // hides this duplicate finding. It is still yielded, because its `explains` list hides the findings about unready
    // pods.
    const isReported =
      isMissing(first, seen) && seen.inventory.some(({ kind, name }) => kind === first.kind && name === first.name);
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
  if (absent.includes(OWNER_KEY)) {
    return {
      message: `Secret ${name} is not marked as generated for this topology, so the pods do not start with it.`,
      fix: `If another application owns it, give the topology another name. If it is meant for this topology, name it in the topology, as in auth: Auth.fromSecret('${name}'), or run:\nkubectl patch secret ${name} -p '{"stringData":{"${OWNER_KEY}":"${topology}"}}'`,
      isTransient: true,
    };
  }
  return {
    message: `${kind} ${name} has no value for the key ${absent.join(', ')}.`,
    fix: `Add the key: kubectl edit ${kind.toLowerCase()} ${name}`,
  };
}

function secretFix(topology: string, { name, keys }: Reference, { inventory, pods }: ObservedObjects) {
  const has = (kind: string) => inventory.some((entry) => entry.kind === kind && entry.name === name);
  const issuer = ['ExternalSecret', 'Certificate'].find(has);
  if (issuer) {
    return {
      fix: `Find out why the Secret was not created: kubectl describe ${issuer.toLowerCase()} ${name}`,
      isTransient: true,
    };
  }
  const create = (option: (key: string) => string) =>
    `kubectl create secret generic ${name} ${(keys.length > 0 ? keys : ['KEY']).map(option).join(' ')}`;
  // The Job that generates a Secret has a Role and a ServiceAccount of the same name.
  if (!has('Role')) return { fix: create((key) => `--from-file=${key}=FILE`) };
  const rerun = `kubectl delete job -l ${TOPOLOGY}=${topology},${COMPONENT}=secret && kubectl apply -f dist/${topology}/`;
  for (const pod of newestFirst(pods.filter(({ spec }) => spec.serviceAccountName === name))) {
    const problem = podProblem(pod, true);
    if (problem && problem.kind !== 'stopping') {
      const cause = describePodProblem(pod.metadata.name, problem);
      const message = `Secret ${name} is missing, because the pod of its Job ${cause.message}.`;
      return { ...cause, message, isTransient: true };
    }
    const exit = pod.status?.containerStatuses?.find(({ name }) => name === 'create-secret')?.state?.terminated;
    if (exit?.exitCode === 0) break;
    if (!exit) continue;
    return {
      message: `Secret ${name} is missing, because its Job failed: ${parseLog(exit.message ?? '').at(-1)?.message ?? exit.reason}.`,
      fix: `Allow the Job to reach the API server and to create Secrets, and run it again:\n${rerun}\nOr create the Secret yourself:\n${create((key) => `--from-literal=${key}="$(openssl rand -hex 32)"`)}`,
      isTransient: true,
    };
  }
  return { fix: `Generate a new password: ${rerun}`, isTransient: true };
}

/**
 * Reports the kinds of objects that could not be read. A missing RBAC permission is only a warning, because `status`
 * would still detect an outage from the agents' reports.
 */
function* unreadableFindings({ unreadable }: ObservedObjects): Generator<Finding> {
  const kinds = Object.keys(unreadable).sort();
  const forbidden = kinds.filter((kind) => isForbidden(unreadable[kind] ?? ''));
  if (forbidden.length > 0) {
    yield {
      kind: 'warning',
      message: `Some kinds of objects were not checked, because you lack permission to read them: ${forbidden.join(', ')}.`,
      fix: 'If a pod cannot start, ask an administrator to run this command.',
    };
  }
  const [failed] = kinds.filter((kind) => !forbidden.includes(kind));
  if (failed !== undefined) {
    const message = `The topology's objects could not be read: ${unreadable[failed]}`;
    yield { kind: 'unknown', message, fix: LONGER_TIMEOUT };
  }
}

/** The kinds that are searched for leftovers. Kubernetes' `view` role may list all of them. */
const KINDS =
  'statefulsets,configmaps,jobs,services,deployments,cronjobs,networkpolicies,poddisruptionbudgets,serviceaccounts,persistentvolumeclaims';

/**
 * Returns the objects that earlier manifests of a topology created, and that the applied manifests no longer contain.
 * The servers' StatefulSet lists the current objects. If `objects` has no such list, no object counts as a leftover.
 */
export function leftoversIn(topology: string, objects: readonly KubeObject[]): KubeObject[] {
  const names = objectNames(topology);
  const { annotations = {} } = findObject(objects, { kind: 'StatefulSet', name: names.servers })?.metadata ?? {};
  const lists = [annotations[INVENTORY_ANNOTATION], annotations[HASHED_INVENTORY_ANNOTATION]];
  if (!lists.every(Boolean)) return [];
  const current = parseInventory(lists.join('\n'));
  const isCurrent = (kind: string, name: string) => current.some((one) => one.kind === kind && one.name === name);
  return objects.filter(({ kind, metadata: { name, labels = {}, ownerReferences, deletionTimestamp } }) => {
    if (ownerReferences?.length || deletionTimestamp) return false;
    // Each pod has a Service of the same name, even while the topology is stopped.
    if (kind === 'PersistentVolumeClaim')
      return /^data-.*-\d+$/.test(name) && !isCurrent('Service', name.slice('data-'.length));
    const isFromCommand = RUN_LABEL in labels;
    // An overlay that patches a Job also renames it, so such a Job is not in the list.
    const isRenamed = kind === 'Job' && !HASH_SUFFIX.test(name);
    return name.startsWith(topology) && !isFromCommand && !isRenamed && !isCurrent(kind, name);
  });
}

/** Whether `prune` may delete this leftover. It deletes no object that serves traffic or holds data. */
export function isPrunable({ kind, metadata, immutable }: KubeObject): boolean {
  return (kind === 'Job' || (kind === 'ConfigMap' && immutable === true)) && HASH_SUFFIX.test(metadata.name);
}

/** The leftovers of a topology, or the reason why they could not be listed. */
export type ObservedLeftovers = readonly KubeObject[] | { readonly error: string };

/** Lists a topology's leftovers in the cluster. Finds none if the user may not list their kinds. */
export function observeLeftovers(topology: string, kubectl: Kubectl, options: RunOptions): Promise<ObservedLeftovers> {
  return kubectl.listTopology(KINDS, topology, options).then(
    (objects) => leftoversIn(topology, objects),
    ({ message }: Error) => (isForbidden(message) ? [] : { error: message }),
  );
}

export function leftoverFindings(topology: string, target: KubectlProps, seen: ObservedLeftovers = []): Finding[] {
  if ('error' in seen) {
    const message = `Leftover objects could not be listed: ${seen.error}`;
    return [{ kind: 'warning', message, fix: LONGER_TIMEOUT }];
  }
  const isVolume = ({ kind }: KubeObject) => kind === 'PersistentVolumeClaim';
  const finding = (objects: readonly KubeObject[], what: string, fix: (names: string) => string): Finding[] => {
    const names = objects.map(kubectlName);
    return names.length > 0
      ? [{ kind: 'warning', message: `${what}: ${names.join(', ')}.`, fix: fix(names.join(' ')) }]
      : [];
  };
  const others = seen.filter((object) => !isPrunable(object) && !isVolume(object));
  return [
    ...finding(others, 'Left over from removed features', (names) => `kubectl delete ${names}`),
    ...finding(
      seen.filter(isVolume),
      'Left over from removed pods',
      (names) => `If you no longer need their data, run kubectl delete ${names}`,
    ),
    ...finding(seen.filter(isPrunable), 'Left over from earlier revisions', () =>
      withTargetFlags(target, `cdk8s-redis-sentinel prune ${topology}`),
    ),
  ];
}
