import { isMapping } from '../../constructs/schema/value-kind.js';
import type { Draft, Place } from './draft.js';
import {
  cpu,
  ifFalse,
  ifTrue,
  is,
  names,
  not,
  object,
  type Row,
  seconds,
  sets,
  size,
  type Table,
  text,
  texts,
  wholeNumber,
} from './rows.js';

const RESTRICTED = "the containers have the strictest of Kubernetes' profiles (restricted) in any case: drop it";
export const PULL_POLICY = not("it is Kubernetes' own: a tag other than latest is pulled once; drop it");
export const WITHOUT_POLICY =
  "there is a NetworkPolicy here: 'network: open' lets in everybody, and 'network: none' leaves it out";
const ONE_WRITER = is('ReadWriteOnce', 'each server has a volume of its own, ReadWriteOnce: drop it');

export const OWN_NAME = not(
  "the name is the file's; while both are in one namespace it must be another than the old one's, as Services would clash",
);

/** Kubernetes' requests and limits. `place` is `$redis` for servers, whose memory has a key of its own here. */
export function resources(place: Place): Table {
  const ephemeral = not('nothing is written beside the volumes: drop it');
  return {
    'requests.cpu': cpu(`${place}.requests.cpu`),
    'requests.memory': size(`${place}.requests.memory`),
    'requests.ephemeral-storage': ephemeral,
    'limits.cpu': cpu(`${place}.limits.cpu`),
    'limits.memory': size(`${place}.limits.memory`),
    'limits.ephemeral-storage': ephemeral,
  };
}

/** Kubernetes' affinity: on which nodes, and how the pods keep apart. */
export const AFFINITY: Table = {
  nodeAffinity: (draft, value, key) => object('pod.affinity.nodeAffinity')(draft, value, key),
  'podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution': spread(() => true),
  'podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution': spread(() => false),
};

/** Sets `spread`. If several keys disagree, `required` wins. */
export function spread(isRequired: (value: unknown) => boolean): Row {
  return sets(
    'spread',
    (value) => (isRequired(value) ? 'required' : 'preferred'),
    (one) => one === 'required',
  );
}

/** Records the key of a plain-text password. The password itself is never copied. */
export const password = sets('$plainPassword', (_, key) => key);

/** @param tokenKey the chart's key for mounting the token */
export function serviceAccount(tokenKey: string): Table {
  const noToken = 'nothing in the pods speaks to the Kubernetes API, so no token is mounted: drop it';
  return { create: ifFalse('$ownAccount', true), [tokenKey]: is(false, noToken), name: text('$account') };
}

/** A chart's settings for the PVCs of the servers. */
export const VOLUME: Table = {
  enabled: ifFalse('$noVolume', true),
  size: size('persistence.size'),
  storageClass: text('persistence.storageClass'),
  accessModes: ONE_WRITER,
  labels: texts('persistence.claim.labels'),
  annotations: texts('persistence.claim.annotations'),
};

export const IMAGE: Table = {
  registry: text('$image.registry'),
  repository: text('$image.repository'),
  tag: text('$image.tag'),
  pullPolicy: PULL_POLICY,
};

/** Taints, as a topology file has them. */
const tolerations: Row = (draft, value, key) =>
  Array.isArray(value) ? object('pod.tolerations')(draft, value, key) : 'it is no list of tolerations';

/** @param defaultIds the user of the foreign image, which says nothing of who is wanted here */
export function securityContext(defaultIds: readonly number[]): Table {
  const number =
    (name: string): Row =>
    (draft, value, key) => {
      const given = wholeNumber(value);
      if (given === undefined) return "it is no number; here it is 'pod: { securityContext: { … } }'";
      if (!defaultIds.includes(given)) draft.put(`pod.securityContext.${name}`, given, key);
      return undefined;
    };
  const stricter = not(RESTRICTED);
  return {
    enabled: ifFalse('pod.securityContext', 'none'),
    runAsUser: number('runAsUser'),
    runAsGroup: number('runAsGroup'),
    fsGroup: number('fsGroup'),
    runAsNonRoot: is(true, RESTRICTED),
    allowPrivilegeEscalation: is(false, RESTRICTED),
    readOnlyRootFilesystem: is(true, RESTRICTED),
    privileged: is(false, RESTRICTED),
    capabilities: stricter,
    seccompProfile: stricter,
    seLinuxOptions: stricter,
    fsGroupChangePolicy: not('it is OnRootMismatch here: drop it'),
  };
}

/** What charts and operators say of a pod with the same keys. */
export const POD: Table = {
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

export function service(place: Place): Table {
  return {
    type: (draft, value, key) => (value === 'ClusterIP' ? undefined : text(`${place}.type`)(draft, value, key)),
    annotations: texts(`${place}.annotations`),
    loadBalancerClass: text(`${place}.loadBalancerClass`),
    loadBalancerSourceRanges: object(`${place}.loadBalancerSourceRanges`),
  };
}

/** A monitor of Prometheus Operator's. */
export function monitor(kind: 'ServiceMonitor' | 'PodMonitor'): Table {
  return {
    enabled: ifTrue('metrics.monitor.kind', kind),
    interval: text('metrics.monitor.interval'),
    // The monitor stays in the topology's namespace. The chart's value shows where Prometheus runs, so allow that namespace.
    namespace: sets('network.metrics.namespaces', (value) => [value]),
    additionalLabels: texts('metrics.monitor.labels'),
    labels: texts('metrics.monitor.labels'),
    selector: texts('metrics.monitor.labels'),
  };
}

/** A claim of Kubernetes, as operators take it. */
export const CLAIM: Table = {
  'spec.storageClassName': text('persistence.storageClass'),
  'spec.resources.requests.storage': size('persistence.size'),
  'spec.accessModes': ONE_WRITER,
  'spec.volumeMode': is('Filesystem', 'the servers need a file system'),
  'metadata.labels': texts('persistence.claim.labels'),
  'metadata.annotations': texts('persistence.claim.annotations'),
  'metadata.name': not('claims are named after the pods: drop it'),
  'metadata.creationTimestamp': not('Kubernetes writes it: drop it'),
  status: not('Kubernetes writes it: drop it'),
};

/** Of one of an operator's objects. */
export const METADATA: Table = {
  name: OWN_NAME,
  namespace: text('namespace'),
  labels: (draft, value, key) => withoutTools('labels', draft, value, key),
  annotations: (draft, value, key) => withoutTools('annotations', draft, value, key),
};

/** Those that tools write are not the user's. */
const OF_TOOLS = /^([\w.-]*\.)?(kubernetes\.io|k8s\.io|helm\.sh|argoproj\.io|fluxcd\.io|cattle\.io)\//;

function withoutTools(place: Place, draft: Draft, value: unknown, key: string): string | undefined {
  const kept = Object.entries(isMapping(value) ? value : {}).filter(([name]) => !OF_TOOLS.test(name));
  if (kept.length === 0) return 'tools write them: drop them';
  return texts(place)(draft, Object.fromEntries(kept), key);
}
