// Finds the Secrets and pods of applications that still have an old password, and moves them to the new one.

import type { NetworkPolicySpec } from 'kubernetes-types/networking/v1.js';
import { clientLabels, MANAGED_BY, objectNames, selector, topologyOf } from '../../contract/names.js';
import { REDIS_PORT } from '../../contract/ports.js';
import { rotationKeys } from '../../contract/users.js';
import { isForbidden, Kubectl } from '../shared/kubectl.js';
import { containersOf, gitOpsToolOf, type KubeObject, type Pod, templateOf } from '../shared/kubernetes.js';
import type { Target } from '../shared/target.js';

export interface Secret extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
}

/** A shorter password could be part of an unrelated value, so it matches only a whole value. */
const MIN_EMBEDDED_LENGTH = 16;

export interface PasswordChange {
  readonly old: string;
  /** The passwords that have replaced it. There are several only if users have shared a password. */
  readonly current: readonly string[];
}

export interface PasswordHolders {
  /** The Secrets that have the old password. */
  readonly secrets: readonly Secret[];
  /** The pods and CronJobs that read the old password from one of those Secrets, or have it in a variable. */
  readonly readers: readonly KubeObject[];
  /** The other pods that read the password from a Secret, and started before that Secret changed. */
  readonly outdated: readonly Pod[];
}

/**
 * Searches the topology's namespace, and those with a labelled client or with a copy of a user's Secret.
 * @throws Error if a namespace that may have clients cannot be read
 */
export async function findHolders(target: Target, { old, current }: PasswordChange): Promise<PasswordHolders> {
  const found = await Promise.all((await clientNamespaces(target)).map((kubectl) => readNamespace(target, kubectl)));
  const secrets = found.flatMap((namespace) => namespace.secrets);
  const workloads = found.flatMap((namespace) => namespace.workloads);
  const keysRead = (workload: KubeObject, passwords: readonly string[]) =>
    secretsReadBy(workload).flatMap(({ name, keys }) => {
      const secret = secrets.find(
        ({ metadata }) => metadata.name === name && metadata.namespace === workload.metadata.namespace,
      );
      const matching = secret ? passwords.flatMap((password) => keysWith(secret, password)) : [];
      return matching.filter((key) => keys?.includes(key) ?? true).map((key) => ({ secret: secret as Secret, key }));
    });
  const hasVariable = (workload: KubeObject) =>
    containersOf(podOf(workload)).some(({ env = [] }) => env.some(({ value = '' }) => contains(value, old)));
  const readers = workloads.filter((workload) => keysRead(workload, [old]).length > 0 || hasVariable(workload));
  const outdated = workloads.filter(
    (pod) =>
      pod.kind === 'Pod' &&
      !readers.includes(pod) &&
      keysRead(pod, current).some(
        ({ secret, key }) => (pod.metadata.creationTimestamp ?? '') <= changedAt(secret, key),
      ),
  ) as Pod[];
  return { secrets: secrets.filter((secret) => keysWith(secret, old).length > 0), readers, outdated };
}

/** Returns a `Kubectl` for each namespace that may have clients. */
async function clientNamespaces({ name, kubectl }: Target): Promise<Kubectl[]> {
  const own = await kubectl.listTopology('statefulsets,networkpolicies', name);
  const everywhere = { flags: ['--all-namespaces'] };
  const others = await Promise.all([
    kubectl.list('pods', clientLabels(name), everywhere),
    kubectl.list('secrets', selector(name, 'secret'), everywhere),
  ]).catch((error: Error) => {
    if (isForbidden(error.message) && admitsOnlyOwnNamespace(own, name)) return [];
    throw error;
  });
  const namespaces = new Set([...own, ...others.flat()].map(({ metadata }) => metadata.namespace));
  return [...namespaces].map((namespace) => new Kubectl({ ...kubectl, namespace }));
}

function admitsOnlyOwnNamespace(objects: readonly KubeObject[], topology: string): boolean {
  const { networkPolicy } = objectNames(topology);
  const policy = objects.find(({ kind, metadata }) => kind === 'NetworkPolicy' && metadata.name === networkPolicy);
  const rules = (policy?.spec as NetworkPolicySpec | undefined)?.ingress;
  const forClients = rules?.filter(({ ports }) => ports?.some(({ port }) => port === REDIS_PORT) ?? true);
  return forClients?.every(({ from }) => from?.every((peer) => !peer.namespaceSelector && !peer.ipBlock)) ?? false;
}

async function readNamespace({ name: topology }: Target, kubectl: Kubectl) {
  const workloads = (await kubectl.list('pods,cronjobs', {})).filter(
    ({ metadata, status }) =>
      topologyOf(metadata.labels) !== topology && !/^(Succeeded|Failed)$/.test((status as Pod['status'])?.phase ?? ''),
  );
  const copies = await kubectl.list('secrets', selector(topology, 'secret'));
  const names = [...copies.map(({ metadata }) => metadata), ...workloads.flatMap(secretsReadBy)].map(
    ({ name }) => name,
  );
  return { workloads, secrets: await getSecrets(kubectl, [...new Set(names)]) };
}

/** Returns those of the named Secrets that exist, with their managed fields. */
export async function getSecrets(kubectl: Kubectl, names: readonly string[]): Promise<Secret[]> {
  if (names.length === 0) return [];
  const flags = ['--ignore-not-found', '--show-managed-fields', '-o', 'json'];
  const result = JSON.parse((await kubectl.run(['get', 'secrets', ...names, ...flags])) || '{"items":[]}');
  return result.items ?? [result];
}

function podOf(workload: KubeObject): Pod['spec'] | undefined {
  return workload.kind === 'Pod' ? (workload as Pod).spec : templateOf(workload)?.spec;
}

/** Returns the Secrets that a pod or CronJob reads. `keys` is undefined if it reads all keys. */
export function secretsReadBy(workload: KubeObject): { name: string; keys?: readonly string[] }[] {
  const pod = podOf(workload);
  const volumes = (pod?.volumes ?? []).flatMap(({ secret, projected }) => [
    secret && { ...secret, name: secret.secretName },
    ...(projected?.sources ?? []).map((source) => source.secret),
  ]);
  const variables = containersOf(pod).flatMap(({ env = [], envFrom = [] }) => [
    ...env.map(({ valueFrom }) => valueFrom?.secretKeyRef).map((one) => one && { name: one.name, items: [one] }),
    ...envFrom.map(({ secretRef }) => secretRef && { name: secretRef.name, items: undefined }),
  ]);
  return [...volumes, ...variables].flatMap((source) =>
    source?.name ? { name: source.name, keys: source.items?.map(({ key }) => key) } : [],
  );
}

export function valuesOf({ data = {} }: Secret): Map<string, string> {
  return new Map(Object.entries(data).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]));
}

/** Returns the keys whose value is the password, or a text with it, such as a URL. `rotationKeys` are left out. */
function keysWith(secret: Secret, password: string): string[] {
  const values = valuesOf(secret);
  const rotating = [...values.keys()].flatMap((key) => Object.values(rotationKeys(key)));
  return [...values].flatMap(([key, value]) => (contains(value, password) && !rotating.includes(key) ? key : []));
}

function contains(value: string, password: string): boolean {
  return password.length < MIN_EMBEDDED_LENGTH ? value === password : value.includes(password);
}

/** Returns the API server's time of a key's last change, or a later time. */
function changedAt({ metadata }: Secret, key: string): string {
  const all = metadata.managedFields ?? [];
  const owners = all.filter(({ fieldsV1 }) => Object.hasOwn(Object(Reflect.get(fieldsV1 ?? {}, 'f:data')), `f:${key}`));
  const times = (owners.length > 0 ? owners : all).map(({ time }) => time ?? '');
  return [metadata.creationTimestamp ?? '', ...times].sort().at(-1) ?? '';
}

/** Returns the tool that would undo a change of this Secret, if there is one. */
export function managerOf(secret: Secret): string | undefined {
  const { ownerReferences = [], labels = {}, annotations = {} } = secret.metadata;
  const isReplica = Object.keys(annotations).some((key) => /\/(reflects|replicated-at)$/.test(key));
  return (
    ownerReferences[0]?.kind ??
    gitOpsToolOf(secret) ??
    (labels[MANAGED_BY] === 'Helm' ? 'Helm' : isReplica ? 'a controller that copies Secrets' : undefined)
  );
}

/**
 * Sets keys of a Secret, and removes those whose value is undefined. The values are not part of a command line.
 * @throws Error if the Secret has changed since it was read
 */
export async function updateSecret(
  kubectl: Kubectl,
  secret: Secret,
  changes: readonly (readonly [key: string, value: string | undefined])[],
): Promise<void> {
  const encoded = changes.map(([key, value]) => [key, value && Buffer.from(value).toString('base64')]);
  const { managedFields: _, ...metadata } = secret.metadata;
  const stdin = JSON.stringify({ ...secret, metadata, data: { ...secret.data, ...Object.fromEntries(encoded) } });
  // A manager for each key keeps the time of that key's change apart from the rotations of other keys.
  const manager = `cdkrs-${changes[0]?.[0]}`.slice(0, 128);
  const { namespace } = metadata;
  await new Kubectl({ ...kubectl, namespace }).run(['replace', `--field-manager=${manager}`, '-f', '-'], { stdin });
}

/** Replaces the old password in a Secret. */
export function replacePassword(kubectl: Kubectl, secret: Secret, old: string, current: string): Promise<void> {
  const values = valuesOf(secret);
  const changes = keysWith(secret, old).map((key) => [key, values.get(key)?.split(old).join(current)] as const);
  return updateSecret(kubectl, secret, changes);
}

/** Returns the workload that `kubectl rollout restart` must be given to replace a pod, such as `deployment/shop`. */
export function workloadOf({ metadata: { ownerReferences = [], labels = {} } }: KubeObject): string | undefined {
  const { kind, name = '' } = ownerReferences.find(({ controller }) => controller) ?? {};
  const hash = labels['pod-template-hash'];
  if (kind === 'ReplicaSet' && hash) return `deployment/${name.slice(0, -hash.length - 1)}`;
  return kind === 'StatefulSet' || kind === 'DaemonSet' ? `${kind.toLowerCase()}/${name}` : undefined;
}

export function qualifiedName({ metadata }: KubeObject): string {
  return `${metadata.namespace}/${metadata.name}`;
}
