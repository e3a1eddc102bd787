import type { StatefulSetSpec, StatefulSetStatus } from 'kubernetes-types/apps/v1.js';
import type {
  ConfigMapProjection,
  Container,
  PersistentVolumeClaimSpec,
  PodSpec,
  PodStatus,
  Volume,
} from 'kubernetes-types/core/v1.js';
import type { LabelSelector, ObjectMeta } from 'kubernetes-types/meta/v1.js';
import { type InventoryEntry, VERSION_ANNOTATION } from '../../contract/inventory.js';
import { COMPONENT, type Labels, topologyOf } from '../../contract/names.js';

/** Any Kubernetes object. Unlike in `kubernetes-types`, `apiVersion`, `kind` and `metadata.name` are required. */
export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ObjectMeta & { readonly name: string };
  readonly [field: string]: unknown;
}

/** An object of a known kind, such as `Resource<JobSpec, JobStatus>`. */
export interface Resource<Spec, Status = unknown> extends KubeObject {
  readonly spec: Spec;
  readonly status?: Status;
}

export type Pod = Resource<PodSpec, PodStatus>;
export type Pvc = Resource<PersistentVolumeClaimSpec>;

/** A StatefulSet. Also used for Deployments and Jobs, to read the fields that they share with a StatefulSet. */
export type Workload = Resource<
  Omit<StatefulSetSpec, 'volumeClaimTemplates'> & { template: { spec: PodSpec }; volumeClaimTemplates?: Pvc[] }
>;

export function containersOf(spec: PodSpec | undefined): Container[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
}

/** Returns the pod specs in an object of any kind, such as a Pod, a Deployment or a CronJob. */
export function podSpecsIn(value: unknown): PodSpec[] {
  if (typeof value !== 'object' || value === null) return [];
  if ('containers' in value && Array.isArray(value.containers)) return [value as unknown as PodSpec];
  return Object.values(value).flatMap(podSpecsIn);
}

/**
 * Whether all pods of a StatefulSet or Deployment have its current template, and are in this state. A ready pod becomes
 * available after `minReadySeconds`. For a StatefulSet, `kubectl rollout status` and Flux wait only for ready pods.
 */
export function isRolledOut({ metadata, spec, status }: Workload, state: 'ready' | 'available'): boolean {
  const { observedGeneration, replicas, updatedReplicas, ...others } = (status ?? {}) as StatefulSetStatus;
  const counts = [replicas, updatedReplicas, others[`${state}Replicas`]];
  return observedGeneration === metadata.generation && counts.every((count = 0) => count === spec.replicas);
}

/** Returns the value of an environment variable of the agent in a workload's pods. */
export function agentVariableOf({ spec }: Workload, variable: string): string | undefined {
  const agent = containersOf(spec.template.spec).find(({ name }) => name === 'agent');
  return agent?.env?.find(({ name }) => name === variable)?.value;
}

/** Returns the GitOps tool that applies an object, and may therefore undo manual changes to it. */
export function gitOpsToolOf({ metadata }: KubeObject): 'Argo CD' | 'Flux' | undefined {
  const keys = Object.keys({ ...metadata.labels, ...metadata.annotations });
  if (keys.some((key) => /^(kustomize|helm)\.toolkit\.fluxcd\.io\/name$/.test(key))) return 'Flux';
  // Before version 3, Argo CD sets only the common instance label, so its field manager is the only sign.
  const isArgo =
    keys.some((key) => /^argocd\.argoproj\.io\/(instance|tracking-id)$/.test(key)) ||
    metadata.managedFields?.some(({ manager }) => manager === 'argocd-controller');
  return isArgo ? 'Argo CD' : undefined;
}

export function findObject(objects: readonly KubeObject[], { kind, name }: InventoryEntry): KubeObject | undefined {
  return objects.find((object) => object.kind === kind && object.metadata.name === name);
}

export function newestFirst<T extends KubeObject>(objects: readonly T[]): T[] {
  const created = ({ metadata }: T) => metadata.creationTimestamp ?? '';
  return objects.toSorted((a, b) => created(b).localeCompare(created(a)));
}

export function configMapsIn({ configMap, projected }: Volume): ConfigMapProjection[] {
  return [configMap, ...(projected?.sources ?? []).map((source) => source.configMap)].filter(
    (each) => each !== undefined,
  );
}

/** Whether an object is the StatefulSet of a topology's servers. */
export function isServerSet({ kind, metadata: { labels = {} } }: KubeObject): boolean {
  return kind === 'StatefulSet' && labels[COMPONENT] === 'server' && topologyOf(labels) !== undefined;
}

/** Returns the version of the library that generated a topology's objects, if they record it. */
export function libraryVersionOf(objects: readonly KubeObject[]): string | undefined {
  return objects.find(isServerSet)?.metadata.annotations?.[VERSION_ANNOTATION];
}

/** Returns an object's name as kubectl accepts it, such as `service/cache-3`. */
export function kubectlName({ kind, metadata }: KubeObject): string {
  return `${kind.toLowerCase()}/${metadata.name}`;
}

/** An object that a pod needs, with the keys that the pod reads from it. */
export interface Reference extends InventoryEntry {
  readonly keys: readonly string[];
}

/** Returns the pod template of a StatefulSet, Deployment or CronJob, and undefined for other objects. */
export function templateOf({ spec }: KubeObject): Workload['spec']['template'] | undefined {
  type Holder = Partial<Pick<Workload['spec'], 'template'>>;
  const { template, jobTemplate } = (spec ?? {}) as Holder & { jobTemplate?: { spec: Holder } };
  const found = template ?? jobTemplate?.spec.template;
  return found?.spec?.containers ? found : undefined;
}

/** Returns the Secrets, ConfigMaps, PVCs and the ServiceAccount that a pod needs. */
export function referencesOf(pod: PodSpec | undefined): Reference[] {
  const volumes = pod?.volumes ?? [];
  const containers = containersOf(pod);
  const variables = containers.flatMap(({ env = [] }) => env.flatMap(({ valueFrom }) => valueFrom ?? []));
  const imports = containers.flatMap(({ envFrom = [] }) => envFrom);
  const projected = volumes.flatMap(({ projected }) => projected?.sources ?? []);
  return [
    ...required('Secret', [
      ...volumes.map(({ secret }) => secret && { ...secret, name: secret.secretName }),
      ...projected.map(({ secret }) => secret),
      ...variables.map(({ secretKeyRef }) => secretKeyRef),
      ...imports.map(({ secretRef }) => secretRef),
    ]),
    ...required('ConfigMap', [
      ...[...volumes, ...projected].map(({ configMap }) => configMap),
      ...variables.map(({ configMapKeyRef }) => configMapKeyRef),
      ...imports.map(({ configMapRef }) => configMapRef),
    ]),
    ...required(
      'PersistentVolumeClaim',
      volumes.map(({ persistentVolumeClaim }) => ({ name: persistentVolumeClaim?.claimName })),
    ),
    ...required('ServiceAccount', [{ name: pod?.serviceAccountName }]),
  ];
}

interface Source {
  readonly name?: string;
  readonly optional?: boolean;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
}

/**
 * Returns the objects in `sources` that the pod needs.
 *
 * A source with `items` counts as needed even if it is marked optional. Such a source holds passwords or certificates,
 * and is optional only so that the agent can start and report that they are missing.
 */
function required(kind: string, sources: readonly (Source | undefined)[]): Reference[] {
  return sources.flatMap(({ name, optional, key, items } = {}) => {
    if (name === undefined || (optional && !items)) return [];
    return [{ kind, name, keys: key === undefined ? (items ?? []).map((item) => item.key) : [key] }];
  });
}

/** Whether labels satisfy a label selector. An empty selector matches all labels. */
export function matches({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}, labels: Labels = {}): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values }) => {
      const value = labels[key];
      const isPresent =
        value !== undefined &&
        (operator === 'Exists' || operator === 'DoesNotExist' || values?.includes(value) === true);
      return isPresent === (operator === 'In' || operator === 'Exists');
    })
  );
}

export function componentOf({ metadata }: KubeObject): string | undefined {
  return metadata.labels?.[COMPONENT];
}

/** Returns the value of an environment variable, from the first of the containers that sets it. */
export function variableOf(containers: readonly Container[], variable: string): string | undefined {
  return containers.flatMap(({ env = [] }) => env).find(({ name }) => name === variable)?.value;
}
