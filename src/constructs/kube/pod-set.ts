import type { Size } from 'cdk8s';
import type { Construct } from 'constructs';
import { type Component, type Labels, OWNER_KEY, objectNames, SPREAD_LABEL, selector } from '../../contract/names.js';
import { USER_LIST_FILE, USER_LIST_KEY } from '../../contract/users.js';
import { configMapsVolume } from '../kube/program.js';
import { VOLUMES } from './container.js';
import { KubeStatefulSet } from './k8s.js';
import { addDisruptionBudget, addWorkload, metadata, type PartProps, type VolumeClaim } from './objects.js';
import type { ClaimOptions, PersistenceOptions } from './persistence.js';
import type { ContainerSpec, Volume } from './pod.js';
import { Spread, type SpreadOptions } from './pod-options.js';
import { podTemplate, REDIS_USER, secretMode, type TlsSecret, tlsVolume } from './pod-template.js';
import type { NamedSecret } from './reference.js';
import { TopologyWorkload } from './resource.js';

/** A Secret key that a pod mounts. */
export interface SecretKey extends NamedSecret {
  /** Whether the pod starts without the Secret or key, so that the pod can log what is missing. @default false */
  readonly optional?: boolean;
  /** Whether a Job generates the Secret. Servers and Sentinels then wait until it has `OWNER_KEY`. @default false */
  readonly isGenerated?: boolean;
}

/** The Secret keys that hold the passwords of the `default` user. */
export interface DefaultUserSecrets {
  /** The password on the servers. @default - there is no password */
  readonly servers?: SecretKey;
  /** The password on the Sentinels. It can be the same key as `servers`. @default - no password */
  readonly sentinels?: SecretKey;
}

/** The Secret keys that hold a topology's passwords. */
export interface Secrets extends DefaultUserSecrets {
  /** The internal password, from which the passwords of the topology's own components are derived. */
  readonly internal: SecretKey;
  /** The passwords of the ACL users that are not in the topology's Secret, by user name. */
  readonly users: ReadonlyMap<string, SecretKey>;
}

/** The persistent volume of each pod. */
export interface Storage extends ClaimOptions, Pick<PersistenceOptions, 'storageClass' | 'retention'> {
  readonly size: Size;
}

/**
 * The Cluster Autoscaler keeps a node whose pods have an emptyDir on disk, unless this annotation lists the volume. A
 * replaced pod copies the data from the master, and the PodDisruptionBudget still applies.
 */
const EVICTABLE_DATA = { 'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes': VOLUMES.data };

/** The props of a StatefulSet of servers or Sentinels. */
export interface PodSetProps extends PartProps {
  readonly name: string;
  /** The name of the PodDisruptionBudget. */
  readonly budget: string;
  readonly component: Component;
  /** The name of the StatefulSet's headless Service. */
  readonly headless: string;
  readonly replicas: number;
  /** The termination grace period, in seconds. */
  readonly grace: number;
  readonly spread: SpreadOptions;
  readonly serviceAccount: string;
  /** The names of the ConfigMaps that are mounted together as the `config` volume. */
  readonly config: readonly string[];
  readonly secrets: Secrets;
  /** The Secret with the TLS certificate. @default - there is no TLS */
  readonly tls?: TlsSecret;
  /** The PVC of each pod. @default - no PVC; the `data` volume is deleted with the pod */
  readonly storage?: Storage;
  /** The size limit of the `data` volume if it is an emptyDir. */
  readonly emptyDirSize: Size;
  readonly container: ContainerSpec;
  /** The native sidecars. They start in this order before the main container, and stop in reverse order after it. */
  readonly sidecars: readonly ContainerSpec[];
  /** Additional regular containers. The main container starts even if these fail to start. @default - none */
  readonly extraContainers?: readonly ContainerSpec[];
  /** The volumes that only the `extraContainers` need. @default - none */
  readonly extraVolumes?: readonly Volume[];
}

/**
 * A StatefulSet and its PodDisruptionBudget. Rolling updates and node drains stop only one pod at a time, and the pods
 * are spread across nodes and zones.
 */
export class PodSet extends TopologyWorkload {
  constructor(scope: Construct, id: string, props: PodSetProps) {
    super(scope, id);
    const { storage } = props;
    const matchLabels = selector(props.topology, props.component);

    addWorkload(this, 'Resource', KubeStatefulSet, metadata(props, props.name, props.component), {
      replicas: props.replicas,
      serviceName: props.headless,
      // All pods start at once, because after a full outage any of them may be the last master.
      podManagementPolicy: 'Parallel',
      updateStrategy: { type: 'RollingUpdate' },
      // This gives a restarted replica time to catch up before a rolling update continues.
      minReadySeconds: 15,
      selector: { matchLabels },
      template: podTemplate({
        ...props,
        pod: withGvisorMount(props),
        user: REDIS_USER,
        containers: [props.container, ...(props.extraContainers ?? [])],
        volumes: volumes(props),
        podLabels: props.spread.nodes === Spread.PREFERRED ? { [SPREAD_LABEL]: Spread.PREFERRED } : undefined,
        podAnnotations: storage ? undefined : EVICTABLE_DATA,
      }),
      volumeClaimTemplates: storage && [claim(storage, matchLabels)],
      persistentVolumeClaimRetentionPolicy: storage?.retention,
    });
    addDisruptionBudget(this, props, props.budget, props.component);
  }
}

/** Matches the usual names of gVisor's RuntimeClass. */
const GVISOR = /gvisor|runsc/;

/**
 * Returns the pod's options, with the annotations that make gVisor mount the `run` volume once for the whole pod.
 * Otherwise, each container sees only its own named pipes, and the agent cannot start the server or Sentinel.
 *
 * Users cannot set these in `pod.annotations`, because gVisor refuses to start the pods that lack the volume. GKE accepts
 * only the values that it would add itself, and adds none for a volume with a `subPath` mount, which gVisor cannot share.
 */
function withGvisorMount({ pod, container }: PodSetProps): PodSetProps['pod'] {
  const hasSubPath = container.volumeMounts?.some(({ name, subPath }) => name === VOLUMES.run && subPath);
  if (!GVISOR.test(pod?.runtimeClassName ?? '') || hasSubPath) return pod;
  const prefix = `dev.gvisor.spec.mount.${VOLUMES.run}`;
  const mount = { [`${prefix}.share`]: 'pod', [`${prefix}.type`]: 'tmpfs', [`${prefix}.options`]: 'rw,rprivate' };
  return { ...pod, annotations: { ...mount, ...pod?.annotations } };
}

function volumes(props: PodSetProps): Volume[] {
  return [
    configMapsVolume(VOLUMES.config, props.config),
    ...secretVolume(VOLUMES.internalAuth, props.secrets.internal, props),
    ...secretVolume(VOLUMES.auth, props.secrets.servers, props),
    ...(hasSeparateSentinelSecret(props.secrets)
      ? secretVolume(VOLUMES.sentinelAuth, props.secrets.sentinels, props)
      : []),
    aclVolume(props),
    ...usersVolume(props),
    // The mount is optional, so that the agent can start and report a missing certificate.
    ...tlsVolume(VOLUMES.tls, props.tls, props, true),
    { name: VOLUMES.run, emptyDir: { medium: 'Memory', sizeLimit: '16Mi' } },
    ...(props.extraVolumes ?? []),
    ...(props.storage ? [] : [{ name: VOLUMES.data, emptyDir: { sizeLimit: props.emptyDirSize.asString() } }]),
  ];
}

/** Whether the Sentinels have a password in a different Secret key than the servers. */
export function hasSeparateSentinelSecret({ servers, sentinels }: DefaultUserSecrets): boolean {
  return sentinels !== undefined && (servers?.name !== sentinels.name || servers.key !== sentinels.key);
}

/** The path starts with a dot, which no user's name does. */
const OWNER_ITEM = { key: OWNER_KEY, path: '.owner' };

/** Returns a volume that presents the Secret key as the file `password`, or an empty list if `secret` is undefined. */
export function secretVolume(name: string, secret: SecretKey | undefined, { pod }: PartProps): Volume[] {
  if (secret === undefined) return [];
  return [
    {
      name,
      secret: {
        secretName: secret.name,
        optional: secret.optional,
        defaultMode: secretMode(pod),
        items: [{ key: secret.key, path: 'password' }, ...(secret.isGenerated ? [OWNER_ITEM] : [])],
      },
    },
  ];
}

/**
 * Returns a volume with the list of the applications' users, and the topology's whole Secret. It names no user, so that
 * users can change without a new pod template.
 */
function aclVolume({ topology, secrets: { servers }, pod }: PodSetProps): Volume {
  const list = { name: objectNames(topology).users, items: [{ key: USER_LIST_KEY, path: USER_LIST_FILE }] };
  const sources = [{ configMap: list }, ...(servers ? [{ secret: { name: servers.name, optional: true } }] : [])];
  return { name: VOLUMES.acl, projected: { defaultMode: secretMode(pod), sources } };
}

/**
 * Returns a volume with a password file for each of `secrets.users`, and an in-memory volume that only the agent mounts. If a user's
 * Secret key is missing, the pod still starts. The agent logs the missing key, and rejects logins as that user.
 */
function usersVolume({ secrets: { users }, pod }: PodSetProps): Volume[] {
  const items = new Map<string, { key: string; path: string }[]>();
  for (const [path, { name, key }] of users) items.set(name, [...(items.get(name) ?? []), { key, path }]);
  const generated = [...users].filter(([, { isGenerated }]) => isGenerated);
  const sources = [
    ...[...items].map(([name, one]) => ({ secret: { name, optional: true, items: one } })),
    ...generated.map(([user, { name }]) => ({
      secret: { name, items: [{ ...OWNER_ITEM, path: `${OWNER_ITEM.path}-${user}` }] },
    })),
  ];
  return [
    { name: VOLUMES.users, projected: { defaultMode: secretMode(pod), sources } },
    { name: VOLUMES.kept, emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } },
  ];
}

function claim(storage: Storage, podLabels: Labels): VolumeClaim {
  return {
    // The API server adds these fields, so GitOps tools would report drift without them.
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    // The template is immutable, so it omits the topology's `labels`, which may change.
    metadata: { name: VOLUMES.data, labels: { ...storage.labels, ...podLabels }, annotations: storage.annotations },
    spec: {
      accessModes: ['ReadWriteOnce'],
      storageClassName: storage.storageClass,
      resources: { requests: { storage: storage.size.asString() } },
    },
  };
}
