import { isMapping } from '../../constructs/schema/value-kind.js';
import type { KeyPath, TopologyDraft } from './draft.js';
import {
  type ConversionRule,
  cpu,
  ifFalse,
  ifTrue,
  is,
  names,
  not,
  object,
  type RuleTable,
  seconds,
  sets,
  size,
  text,
  texts,
  wholeNumber,
} from './rules.js';

const RESTRICTED = 'not needed: the containers always meet the restricted Pod Security Standard';
export const PULL_POLICY = not(
  "not needed: the Kubernetes default applies, which is IfNotPresent for any tag except 'latest'",
);
export const WITHOUT_POLICY =
  "a NetworkPolicy is created by default; set 'network: open' to allow all clients, or 'network: none' to omit it";
const READ_WRITE_ONCE = is('ReadWriteOnce', 'not needed: each server has its own ReadWriteOnce volume');

export const OWN_NAME = not(
  'the topology is named after its file; if it shares a namespace with the old Redis, choose a different name so that the Services do not collide',
);

/**
 * Returns the conversion rules for a container's `resources`.
 * @param keyPath where to store the requests and limits. For the Redis container, pass the temporary path `$redis`,
 *   because its memory limit later becomes the topology key `memory`.
 */
export function resources(keyPath: KeyPath): RuleTable {
  const ephemeral = not('not needed: the pods write only to their volumes');
  return {
    'requests.cpu': cpu(`${keyPath}.requests.cpu`),
    'requests.memory': size(`${keyPath}.requests.memory`),
    'requests.ephemeral-storage': ephemeral,
    'limits.cpu': cpu(`${keyPath}.limits.cpu`),
    'limits.memory': size(`${keyPath}.limits.memory`),
    'limits.ephemeral-storage': ephemeral,
  };
}

/** The rules for a pod's `affinity`. Pod anti-affinity is converted to `spread`. */
export const AFFINITY: RuleTable = {
  nodeAffinity: (draft, value, key) => object('pod.affinity.nodeAffinity')(draft, value, key),
  'podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution': spread(() => true),
  'podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution': spread(() => false),
};

/** Creates a rule that sets `spread` to `required` or `preferred`. If input keys disagree, `required` wins. */
export function spread(isRequired: (value: unknown) => boolean): ConversionRule {
  return sets(
    'spread',
    (value) => (isRequired(value) ? 'required' : 'preferred'),
    (one) => one === 'required',
  );
}

/** The conversion rule for a plain-text password. It records only the key's name, and never copies the password. */
export const password = sets('$plainPassword', (_, key) => key);

/**
 * Returns the conversion rules for a chart's `serviceAccount` section.
 * @param tokenKey the chart's key that controls whether the ServiceAccount token is mounted
 */
export function serviceAccount(tokenKey: string): RuleTable {
  const noToken = 'not needed: the pods do not use the Kubernetes API, so no token is mounted';
  return { create: ifFalse('$ownAccount', true), [tokenKey]: is(false, noToken), name: text('$account') };
}

/** The conversion rules for the section of a chart's values that configures the servers' PVCs. */
export const VOLUME: RuleTable = {
  enabled: ifFalse('$noVolume', true),
  size: size('persistence.size'),
  storageClass: text('persistence.storageClass'),
  accessModes: READ_WRITE_ONCE,
  labels: texts('persistence.claim.labels'),
  annotations: texts('persistence.claim.annotations'),
};

export const IMAGE: RuleTable = {
  registry: text('$image.registry'),
  repository: text('$image.repository'),
  tag: text('$image.tag'),
  pullPolicy: PULL_POLICY,
};

const tolerations: ConversionRule = (draft, value, key) =>
  Array.isArray(value) ? object('pod.tolerations')(draft, value, key) : 'the value is not a list of tolerations';

/**
 * Returns the conversion rules for a pod's or container's security context.
 * @param defaultIds the default user and group IDs of the chart or operator, which are not copied
 */
export function securityContext(defaultIds: readonly number[]): RuleTable {
  const number =
    (name: string): ConversionRule =>
    (draft, value, key) => {
      const id = wholeNumber(value);
      if (id === undefined) return "the value is not a number; set 'pod: { securityContext: { … } }'";
      if (!defaultIds.includes(id)) draft.put(`pod.securityContext.${name}`, id, key);
      return undefined;
    };
  const restrictedRule = not(RESTRICTED);
  return {
    enabled: ifFalse('pod.securityContext', 'none'),
    runAsUser: number('runAsUser'),
    runAsGroup: number('runAsGroup'),
    fsGroup: number('fsGroup'),
    runAsNonRoot: is(true, RESTRICTED),
    allowPrivilegeEscalation: is(false, RESTRICTED),
    readOnlyRootFilesystem: is(true, RESTRICTED),
    privileged: is(false, RESTRICTED),
    capabilities: restrictedRule,
    seccompProfile: restrictedRule,
    seLinuxOptions: restrictedRule,
    fsGroupChangePolicy: not('not needed: the topology sets it to OnRootMismatch'),
  };
}

/** The conversion rules for pod settings that have the same name in most charts and operators. */
export const POD: RuleTable = {
  nodeSelector: texts('pod.nodeSelector'),
  tolerations,
  priorityClassName: text('pod.priorityClassName'),
  runtimeClassName: text('pod.runtimeClassName'),
  schedulerName: text('pod.schedulerName'),
  podLabels: texts('pod.labels'),
  podAnnotations: texts('pod.annotations'),
  imagePullSecrets: names('pod.imagePullSecrets'),
  terminationGracePeriodSeconds: seconds('pod.terminationGracePeriod'),
  serviceAccountName: text('pod.serviceAccountName'),
};

export function service(keyPath: KeyPath): RuleTable {
  return {
    type: (draft, value, key) => (value === 'ClusterIP' ? undefined : text(`${keyPath}.type`)(draft, value, key)),
    annotations: texts(`${keyPath}.annotations`),
    loadBalancerClass: text(`${keyPath}.loadBalancerClass`),
    loadBalancerSourceRanges: object(`${keyPath}.loadBalancerSourceRanges`),
  };
}

export function monitor(kind: 'ServiceMonitor' | 'PodMonitor'): RuleTable {
  return {
    enabled: ifTrue('metrics.monitor.kind', kind),
    interval: text('metrics.monitor.interval'),
    // The namespace of a chart's monitor object is assumed to be Prometheus' namespace, so the NetworkPolicy must admit
    // it. The topology's own monitor object stays in the topology's namespace.
    namespace: sets('network.metrics.namespaces', (value) => [value]),
    additionalLabels: texts('metrics.monitor.labels'),
    labels: texts('metrics.monitor.labels'),
    selector: texts('metrics.monitor.labels'),
  };
}

export const CLAIM: RuleTable = {
  'spec.storageClassName': text('persistence.storageClass'),
  'spec.resources.requests.storage': size('persistence.size'),
  'spec.accessModes': READ_WRITE_ONCE,
  'spec.volumeMode': is('Filesystem', 'raw block volumes are not supported; the servers need a file system'),
  'metadata.labels': texts('persistence.claim.labels'),
  'metadata.annotations': texts('persistence.claim.annotations'),
  'metadata.name': not('not needed: PVCs are named after the pods'),
  'metadata.creationTimestamp': not('not needed: Kubernetes writes this field'),
  status: not('not needed: Kubernetes writes this field'),
};

export const METADATA: RuleTable = {
  name: OWN_NAME,
  namespace: text('namespace'),
  labels: (draft, value, key) => withoutToolMetadata('labels', draft, value, key),
  annotations: (draft, value, key) => withoutToolMetadata('annotations', draft, value, key),
};

/** Matches the labels and annotations that Kubernetes and deployment tools add. */
const TOOL_METADATA = /^([\w.-]*\.)?(kubernetes\.io|k8s\.io|helm\.sh|argoproj\.io|fluxcd\.io|cattle\.io)\//;

function withoutToolMetadata(keyPath: KeyPath, draft: TopologyDraft, value: unknown, key: string): string | undefined {
  const kept = Object.entries(isMapping(value) ? value : {}).filter(([name]) => !TOOL_METADATA.test(name));
  if (kept.length === 0) return 'not needed: deployment tools write these entries';
  return texts(keyPath)(draft, Object.fromEntries(kept), key);
}
