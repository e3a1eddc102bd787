import type { Container, EnvVar, PodSpec, Probe, ResourceRequirements, Volume } from 'kubernetes-types/core/v1.js';
import { amountOf } from '../../constructs/schema/quantities.js';
import { tagOf } from '../../contract/versions/images.js';
import type { Workload } from '../shared/kubernetes.js';

// An API server gives an object back with its defaults filled in, and amounts written its own way. So that a manifest can be
// compared with what runs, both are brought into that form: what is filled in here is what Kubernetes fills in.

/** Written into it by `kubectl rollout restart`, and left alone by whoever applies a manifest. */
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

/** A pod template as text: the same for two that give the same pods. */
export function templateText({ metadata, spec }: Workload['spec']['template']): string {
  const { [RESTARTED_AT]: _, ...annotations } = metadata?.annotations ?? {};
  return textOf({ labels: metadata?.labels, annotations, spec: normalPod(spec) });
}

/** With the keys in their order, and without what is empty. */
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

/** An empty list does not count: to Kubernetes it may mean something other than a missing one. */
function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null) return true;
  return typeof value === 'object' && !Array.isArray(value) && Object.keys(value).length === 0;
}

function normalPod(pod: PodSpec) {
  return {
    restartPolicy: 'Always',
    dnsPolicy: 'ClusterFirst',
    schedulerName: 'default-scheduler',
    terminationGracePeriodSeconds: 30,
    ...pod,
    // A copy of serviceAccountName, under its old name.
    serviceAccount: undefined,
    initContainers: (pod.initContainers ?? []).map(normalContainer),
    containers: pod.containers.map(normalContainer),
    volumes: (pod.volumes ?? []).map(normalVolume),
  };
}

function normalContainer(container: Container) {
  const { image = '', env = [], ports = [], resources = {} } = container;
  const tag = tagOf(image);
  return {
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    imagePullPolicy: tag === 'latest' || tag === '' ? 'Always' : 'IfNotPresent',
    ...container,
    env: env.map(normalVariable),
    ports: ports.map((port) => ({ protocol: 'TCP', ...port })),
    resources: normalResources(resources),
    startupProbe: container.startupProbe && normalProbe(container.startupProbe),
    livenessProbe: container.livenessProbe && normalProbe(container.livenessProbe),
    readinessProbe: container.readinessProbe && normalProbe(container.readinessProbe),
  };
}

function normalProbe({ httpGet, ...probe }: Probe) {
  return {
    timeoutSeconds: 1,
    periodSeconds: 10,
    successThreshold: 1,
    failureThreshold: 3,
    ...probe,
    httpGet: httpGet && { scheme: 'HTTP', path: '/', ...httpGet },
  };
}

function normalVariable(variable: EnvVar) {
  const { fieldRef, ...source } = variable.valueFrom ?? {};
  // An empty value and none are the same.
  const value = variable.value === '' ? undefined : variable.value;
  return {
    ...variable,
    value,
    valueFrom: { ...source, fieldRef: fieldRef && { apiVersion: 'v1', ...fieldRef } },
  };
}

/** What is not requested is as much as the limit. */
function normalResources({ requests, limits }: ResourceRequirements) {
  const amounts = (of: Record<string, string> = {}) =>
    Object.fromEntries(Object.entries(of).map(([what, amount]) => [what, amountOf(amount)]));
  return { requests: { ...amounts(limits), ...amounts(requests) }, limits: amounts(limits) };
}

/** Kinds of volumes whose files have a mode; 420 is 0644. */
const WITH_MODE = ['secret', 'configMap', 'projected', 'downwardAPI'] as const;

function normalVolume(volume: Volume) {
  const kind = WITH_MODE.find((each) => volume[each]);
  if (kind) return { ...volume, [kind]: { defaultMode: 420, ...volume[kind] } };
  if (!volume.emptyDir) return volume;
  const { sizeLimit, ...emptyDir } = volume.emptyDir;
  return { name: volume.name, emptyDir: { ...emptyDir, kind: 'emptyDir', sizeLimit: amountOf(sizeLimit) } };
}
