import { type Component, type Labels, labels, SPREAD_LABEL, selector } from '../../contract/names.js';
import { amountOf, MIB } from '../schema/quantities.js';
import { EPHEMERAL_STORAGE } from './container.js';
import { deepCopy } from './json.js';
import type { PartProps, PodTemplate } from './objects.js';
import type { ContainerSpec, PodSpec, Probe, Volume } from './pod.js';
import { type PodOptions, Spread, type SpreadOptions } from './pod-options.js';
import { allContainers, mapContainers, withRuntime } from './pod-runtime.js';
import { nameOf } from './reference.js';

/** The UID and GID of the server's user in the official Redis and Valkey images. */
export const REDIS_USER = 999;
/** The UID of the user in the official HAProxy image. */
export const HAPROXY_USER = 99;
/** The UID of the user in the official Node.js image. */
export const NODE_USER = 1000;

export interface PodTemplateProps extends PartProps {
  readonly component: Component;
  /** The UID and GID to run as, unless `pod.securityContext` overrides them. */
  readonly user: number;
  /** The name of the ServiceAccount. @default - the ServiceAccount `default` */
  readonly serviceAccount?: string;
  /** Whether the ServiceAccount token is mounted, for a pod that calls the Kubernetes API. @default false */
  readonly token?: boolean;
  /** The restart policy. Set it for the pod of a Job. @default - containers are always restarted */
  readonly restartPolicy?: 'Never';
  /** The termination grace period, in seconds. @default - the Kubernetes default of 30 */
  readonly grace?: number;
  /** How to spread the component's pods across nodes and zones. @default - no spreading */
  readonly spread?: SpreadOptions;
  /**
   * Whether only pods of the same Deployment revision count when pods are spread across nodes and zones. If old pods
   * counted too, a rolling update could wait forever for a node without an old pod.
   * @default false
   */
  readonly spreadByRevision?: boolean;
  /** Additional labels for the pods of this template. @default - none */
  readonly podLabels?: Labels;
  /** Additional annotations for the pods of this template. @default - none */
  readonly podAnnotations?: Labels;
  /** The native sidecars, which start before the main containers and stop after them. @default - none */
  readonly sidecars?: readonly ContainerSpec[];
  readonly containers: readonly ContainerSpec[];
  readonly volumes: readonly Volume[];
}

/** Returns a pod template with the settings that all pods share. The user's `podTemplate` function is applied last. */
export function podTemplate(props: PodTemplateProps): PodTemplate {
  const { component, pod = {} } = props;
  const plain: PodSpec = {
    serviceAccountName: props.serviceAccount,
    automountServiceAccountToken: props.token ?? false,
    enableServiceLinks: false,
    restartPolicy: props.restartPolicy,
    priorityClassName: pod.priorityClassName,
    runtimeClassName: pod.runtimeClassName,
    schedulerName: pod.schedulerName,
    imagePullSecrets: pod.imagePullSecrets?.map((secret) => ({ name: nameOf(secret) })),
    securityContext: securityContext(props.user, pod.securityContext),
    terminationGracePeriodSeconds: props.grace,
    nodeSelector: pod.nodeSelector,
    tolerations: pod.tolerations,
    ...placement(props),
    initContainers: props.sidecars?.map((sidecar) => ({ ...sidecar, restartPolicy: 'Always' })),
    containers: props.containers,
    volumes: props.volumes,
  };
  const complete = withRuntime(withEphemeralStorage(withSidecarPorts(plain)), props.runtime);
  const spec = mapContainers(complete, (container) => withCpuLimit(container, props.defaultCpuLimit));
  return {
    metadata: {
      labels: { ...props.labels, ...pod.labels, ...props.podLabels, ...labels(props.topology, component) },
      annotations: props.podAnnotations ? { ...props.podAnnotations, ...pod.annotations } : pod.annotations,
    },
    spec,
    customSpec: customized(spec, props),
  };
}

function customized(spec: PodSpec, { podTemplate, component }: PodTemplateProps): object | undefined {
  if (!podTemplate) return undefined;
  // The function may change its argument, whose parts are shared with other pods.
  const copy = deepCopy(spec);
  return podTemplate(copy, component) ?? copy;
}

const HOST = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';

function placement({ pod, spread, topology, component, spreadByRevision }: PodTemplateProps): Partial<PodSpec> {
  const nodeAffinity = pod?.affinity?.nodeAffinity;
  if (!spread) return nodeAffinity ? { affinity: { nodeAffinity } } : {};
  const matchLabels = selector(topology, component);
  const term = { topologyKey: HOST, labelSelector: { matchLabels } };
  const isRequired = spread.nodes === Spread.REQUIRED && !spreadByRevision;
  // Anti-affinity repels in both directions. After a change to `preferred`, the old pods would otherwise keep the new
  // pods off their nodes, and the rolling update would wait forever.
  const matchExpressions = [{ key: SPREAD_LABEL, operator: 'DoesNotExist' as const }];
  const spreadConstraint = (topologyKey: string, choice: Spread) => ({
    maxSkew: 1,
    topologyKey,
    // Unless spreading is required, the pods must also be schedulable in a cluster with only one zone, or without
    // zones.
    whenUnsatisfiable: choice === Spread.REQUIRED ? ('DoNotSchedule' as const) : ('ScheduleAnyway' as const),
    labelSelector: { matchLabels },
    // A lost node is tainted, and must not count as a place to spread pods to.
    ...(spreadByRevision && { matchLabelKeys: ['pod-template-hash'], nodeTaintsPolicy: 'Honor' as const }),
  });
  return {
    affinity: {
      nodeAffinity,
      podAntiAffinity: isRequired
        ? {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { ...term, labelSelector: { matchLabels, matchExpressions } },
            ],
          }
        : { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: term }] },
    },
    topologySpreadConstraints: [
      ...(spreadByRevision ? [spreadConstraint(HOST, spread.nodes)] : []),
      spreadConstraint(ZONE, spread.zones),
    ],
  };
}

/** The pod settings that the restricted Pod Security Standard requires. */
const RESTRICTED_POD = { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } } as const;

/**
 * Returns a pod's security context. `OnRootMismatch` stops the kubelet from changing the group of every file on a
 * volume at each start, which would delay a server with a lot of data.
 */
function securityContext(user: number, choice: PodOptions['securityContext'] = {}): PodSpec['securityContext'] {
  if (choice === 'none') return RESTRICTED_POD;
  const { runAsUser = user, runAsGroup = runAsUser, fsGroup = runAsUser } = choice;
  const { runAsNonRoot, seccompProfile } = RESTRICTED_POD;
  return { runAsNonRoot, runAsUser, runAsGroup, fsGroup, fsGroupChangePolicy: 'OnRootMismatch', seccompProfile };
}

/**
 * Returns the file mode of mounted Secrets. The files are readable by the pod's group, or by all users if the pod has
 * no fixed group.
 */
export function secretMode(pod: PodOptions | undefined): number {
  return pod?.securityContext === 'none' ? 0o444 : 0o440;
}

/**
 * Moves the port declarations of native sidecars to the pod's main container. Before Kubernetes 1.33, a Service's named
 * `targetPort` does not match a sidecar's port, so the Service would have no endpoints.
 * @see https://github.com/kubernetes/kubernetes/issues/128850
 */
function withSidecarPorts(pod: PodSpec): PodSpec {
  const [main, ...others] = pod.containers;
  const ports = (pod.initContainers ?? []).flatMap((sidecar) => sidecar.ports ?? []);
  if (!main || ports.length === 0) return pod;
  return {
    ...pod,
    initContainers: pod.initContainers?.map(withoutPorts),
    containers: [{ ...main, ports: [...(main.ports ?? []), ...ports] }, ...others],
  };
}

/**
 * Removes a sidecar's ports, and replaces the port names in its probes with numbers. A probe can only refer by name to
 * a port of its own container.
 */
function withoutPorts({ ports = [], ...sidecar }: ContainerSpec): ContainerSpec {
  const numbered = (probe?: Probe) => {
    const port = ports.find(({ name }) => name === probe?.httpGet?.port)?.containerPort;
    return port === undefined ? probe : { ...probe, httpGet: { ...probe?.httpGet, port } };
  };
  return {
    ...sidecar,
    startupProbe: numbered(sidecar.startupProbe),
    livenessProbe: numbered(sidecar.livenessProbe),
    readinessProbe: numbered(sidecar.readinessProbe),
  };
}

/** The space for one container's logs. The kubelet's default is five files of 10 MiB. */
const LOG_BYTES = 50 * MIB;

/**
 * Sets the CPU limit of each container that has none to `limit`, or to the container's CPU request if that is higher.
 */
export function withCpuLimit(container: ContainerSpec, limit: string | undefined): ContainerSpec {
  if (limit === undefined) return container;
  const { requests, limits } = container.resources ?? {};
  const cpu = limits?.cpu ?? ((amountOf(requests?.cpu) ?? 0) > (amountOf(limit) ?? 0) ? requests?.cpu : limit);
  return { ...container, resources: { requests, limits: { ...limits, cpu: cpu ?? limit } } };
}

/**
 * Adds an ephemeral storage request and limit to one container, so that the pod is not evicted for exceeding a default
 * limit from a LimitRange or GKE Autopilot.
 *
 * The amount covers the disk-backed `emptyDir` volumes and the logs of all containers, because the kubelet counts the
 * usage of the whole pod against it.
 */
function withEphemeralStorage(pod: PodSpec): PodSpec {
  const onDisk = pod.volumes.filter(({ emptyDir }) => emptyDir && emptyDir.medium !== 'Memory');
  const usesDisk = ({ volumeMounts = [] }: ContainerSpec) =>
    volumeMounts.some((mount) => onDisk.some(({ name }) => name === mount.name));
  const owner = pod.containers.find(usesDisk) ?? pod.initContainers?.find(usesDisk);
  if (!owner || owner.resources?.limits?.[EPHEMERAL_STORAGE] !== undefined) return pod;
  const volumeBytes = onDisk.reduce((sum, { emptyDir }) => sum + (amountOf(emptyDir?.sizeLimit) ?? 0), 0);
  const mebibytes = Math.ceil((volumeBytes + LOG_BYTES * allContainers(pod).length) / MIB);
  const storage = { [EPHEMERAL_STORAGE]: `${mebibytes}Mi` };
  const { requests, limits } = owner.resources ?? {};
  const resources = { requests: { ...requests, ...storage }, limits: { ...limits, ...storage } };
  return mapContainers(pod, (container) => (container === owner ? { ...container, resources } : container));
}

/**
 * The `podFailurePolicy` of Jobs. A pod that was evicted or preempted has not failed at its task, so it is replaced
 * without counting towards `backoffLimit`.
 */
export const IGNORE_DISRUPTIONS = {
  rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] }],
};

/** A Secret with a TLS certificate. */
export interface TlsSecret {
  /** The name of the Secret. */
  readonly name: string;
  /** The keys that hold the certificate, the private key and the CA certificates. */
  readonly keys: TlsSecretKeys;
}

/** The file names in a TLS Secret. The defaults match cert-manager. */
export interface TlsKeys {
  /** The key in the Secret that holds the certificate and any intermediate CAs. @default tls.crt */
  readonly certificate?: string;
  /** The key in the Secret that holds the private key, without a passphrase. @default tls.key */
  readonly key?: string;
  /** The key in the Secret that holds the trusted CA certificates. @default ca.crt */
  readonly ca?: string;
}

/** `TlsKeys` with all defaults filled in. */
export type TlsSecretKeys = Required<TlsKeys>;

/** The names of the mounted TLS files. They do not depend on the keys in the Secret. */
export const TLS_FILES = { certificate: 'tls.crt', key: 'tls.key', ca: 'ca.crt' } as const;

/**
 * Returns a volume with the TLS files that have a key. It is mounted as a whole directory, so that the kubelet updates
 * all files atomically after a renewal.
 */
export function tlsVolume(
  name: string,
  secret: { readonly name: string; readonly keys: TlsKeys } | undefined,
  { pod }: PartProps,
  optional?: boolean,
): Volume[] {
  if (secret === undefined) return [];
  const items = Object.entries(TLS_FILES).flatMap(([file, path]) => {
    const key = secret.keys[file as keyof TlsKeys];
    return key === undefined ? [] : [{ key, path }];
  });
  return [{ name, secret: { secretName: secret.name, optional, defaultMode: secretMode(pod), items } }];
}
