import type { Container, EnvVar, PodSpec, Probe, ResourceRequirements, Volume } from 'kubernetes-types/core/v1.js';
import { amountOf } from '../../constructs/schema/quantities.js';
import { tagOf } from '../../contract/versions/images.js';
import type { Workload } from '../shared/kubernetes.js';

// The API server adds defaults to the objects that it stores and reformats quantities. This module normalizes pod
// templates in the same way, so that a manifest can be compared with a live object.

/**
 * The annotation that `kubectl rollout restart` adds. `diff` ignores this annotation, because the manifests never
 * contain it and applying them does not remove it.
 */
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

/** Serializes a pod template so that equivalent templates give the same string. */
export function templateText({ metadata, spec }: Workload['spec']['template']): string {
  const { [RESTARTED_AT]: _, ...annotations } = metadata?.annotations ?? {};
  return textOf({ labels: metadata?.labels, annotations, spec: normalizePod(spec) });
}

/** Serializes a value as JSON with sorted keys and without empty fields. */
export function textOf(value: unknown): string {
  return JSON.stringify(ordered(value)) ?? '';
}

function ordered(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(ordered);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value)
    .map(([key, each]) => [key, ordered(each)] as const)
    .filter(([, each]) => !isEmpty(each))
    .sort(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(entries);
}

/**
 * Whether a value is undefined, null or `{}`. Returns false for `[]`, because Kubernetes may treat an empty list
 * differently from a missing field.
 */
function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null) return true;
  return typeof value === 'object' && !Array.isArray(value) && Object.keys(value).length === 0;
}

function normalizePod(pod: PodSpec) {
  return {
    restartPolicy: 'Always',
    dnsPolicy: 'ClusterFirst',
    schedulerName: 'default-scheduler',
    terminationGracePeriodSeconds: 30,
    ...pod,
    // The API server copies `serviceAccountName` to this deprecated field.
    serviceAccount: undefined,
    initContainers: (pod.initContainers ?? []).map(normalizeContainer),
    containers: pod.containers.map(normalizeContainer),
    volumes: (pod.volumes ?? []).map(normalizeVolume),
  };
}

function normalizeContainer(container: Container) {
  const { image = '', env = [], ports = [], resources = {} } = container;
  const tag = tagOf(image);
  return {
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    imagePullPolicy: tag === 'latest' || tag === '' ? 'Always' : 'IfNotPresent',
    ...container,
    env: env.map(normalizeVariable),
    ports: ports.map((port) => ({ protocol: 'TCP', ...port })),
    resources: normalizeResources(resources),
    startupProbe: container.startupProbe && normalizeProbe(container.startupProbe),
    livenessProbe: container.livenessProbe && normalizeProbe(container.livenessProbe),
    readinessProbe: container.readinessProbe && normalizeProbe(container.readinessProbe),
  };
}

function normalizeProbe({ httpGet, ...probe }: Probe) {
  return {
    timeoutSeconds: 1,
    periodSeconds: 10,
    successThreshold: 1,
    failureThreshold: 3,
    ...probe,
    httpGet: httpGet && { scheme: 'HTTP', path: '/', ...httpGet },
  };
}

function normalizeVariable(variable: EnvVar) {
  const { fieldRef, ...source } = variable.valueFrom ?? {};
  // The API server omits an empty value.
  const value = variable.value === '' ? undefined : variable.value;
  return {
    ...variable,
    value,
    valueFrom: { ...source, fieldRef: fieldRef && { apiVersion: 'v1', ...fieldRef } },
  };
}

/** Converts quantities to numbers. A missing request defaults to the limit. */
function normalizeResources({ requests, limits }: ResourceRequirements) {
  const amounts = (of: Record<string, string> = {}) =>
    Object.fromEntries(Object.entries(of).map(([resource, amount]) => [resource, amountOf(amount)]));
  return { requests: { ...amounts(limits), ...amounts(requests) }, limits: amounts(limits) };
}

/** The volume types that have a `defaultMode`. If it is omitted, the API server sets it to 420 (0644 in octal). */
const WITH_MODE = ['secret', 'configMap', 'projected', 'downwardAPI'] as const;

function normalizeVolume(volume: Volume) {
  const kind = WITH_MODE.find((each) => volume[each]);
  if (kind) return { ...volume, [kind]: { defaultMode: 420, ...volume[kind] } };
  if (!volume.emptyDir) return volume;
  const { sizeLimit, ...emptyDir } = volume.emptyDir;
  return { name: volume.name, emptyDir: { ...emptyDir, kind: 'emptyDir', sizeLimit: amountOf(sizeLimit) } };
}
