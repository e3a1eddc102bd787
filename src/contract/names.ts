/** The purpose of a pod or an object, which is the value of its label `app.kubernetes.io/component`. */
export type Component =
  'server' | 'sentinel' | 'proxy' | 'verification' | 'secret' | 'mover' | 'bridge' | 'backup' | 'archive';

const NAME = 'app.kubernetes.io/name';
export const INSTANCE = 'app.kubernetes.io/instance';
export const COMPONENT = 'app.kubernetes.io/component';
export const MANAGED_BY = 'app.kubernetes.io/managed-by';

/**
 * The label that holds the topology's name. `INSTANCE` holds the name too, but Argo CD overwrites that label with the
 * name of its Application.
 */
export const TOPOLOGY = 'cdk8s-redis-sentinel/topology';

/** The label that the CLI puts on each Job that it creates, and on that Job's pods. The value is the Job's name. */
export const RUN_LABEL = 'cdk8s-redis-sentinel/run';

/** The label of the server and Sentinel pods that may share a node. Its value is `preferred`. */
export const SPREAD_LABEL = 'cdk8s-redis-sentinel/spread';

/** The annotation of the server and Sentinel pods that identifies their template. Each agent reports its value. */
export const REVISION_ANNOTATION = 'cdk8s-redis-sentinel/revision';

/** The annotation of the verification Job's pod that lists the revisions that it waits for, separated by spaces. */
export const VERIFIES_ANNOTATION = 'cdk8s-redis-sentinel/verifies';

/** The label keys that a topology's `labels` may not set. */
export const OWN_LABELS: readonly string[] = [NAME, INSTANCE, COMPONENT, MANAGED_BY, TOPOLOGY, SPREAD_LABEL];

/** Selects the objects, pods and PVCs of all topologies. */
export const ANY_TOPOLOGY: Labels = { [NAME]: 'redis-sentinel' };

/** The label in which the StatefulSet controller stores a pod's name. */
export const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';

/** Kubernetes labels or annotations. */
export type Labels = Readonly<Record<string, string>>;

/** Returns the standard labels of a topology's objects. */
export function labels(topology: string, component?: Component): Labels {
  return { ...selector(topology, component), [MANAGED_BY]: 'cdk8s-redis-sentinel', [TOPOLOGY]: topology };
}

/**
 * Returns the name of the topology that an object belongs to, given the object's labels. Returns undefined if they name
 * another application, because Helm and server-side apply keep the other labels of an object that they take over.
 *
 * Reads the `TOPOLOGY` label, and falls back to `INSTANCE` for PVCs. `TOPOLOGY` cannot be added to PVCs, because
 * `volumeClaimTemplates` is immutable. `INSTANCE` is reliable only on PVCs, because GitOps tools may overwrite it on
 * other objects.
 */
export function topologyOf(objectLabels: Labels = {}): string | undefined {
  return objectLabels[NAME] === ANY_TOPOLOGY[NAME] ? (objectLabels[TOPOLOGY] ?? objectLabels[INSTANCE]) : undefined;
}

/**
 * Returns the labels that select a topology's pods, or the pods of one component. These labels must never change,
 * because selectors are immutable.
 */
export function selector(topology: string, component?: Component): Labels {
  return { ...ANY_TOPOLOGY, [INSTANCE]: topology, ...(component && { [COMPONENT]: component }) };
}

/**
 * Returns the label that a client pod needs to pass the NetworkPolicy. The label's key contains the topology's name, so
 * that one pod can be a client of several topologies.
 */
export function clientLabels(topology: string): Record<string, string> {
  return { [`cdk8s-redis-sentinel/client-${topology}`]: 'true' };
}

/**
 * The maximum length of a topology's name. A CronJob's name is limited to 52 characters, and the suffix `-restore-test`
 * takes 13 of them.
 */
export const MAX_TOPOLOGY_NAME_LENGTH = 39;

/** Matches the name of a topology's Service, and captures the name of the topology. */
const SERVICE = /^(.+?)-(?:\d+|headless|master|read|sentinel(?:-\d+|-headless)?)$/;

/**
 * Returns the name of the topology that a Service belongs to, or undefined if the name is not that of a topology's
 * Service.
 * @param host the Service's name, optionally followed by a namespace and a port
 */
export function topologyOfService(host: string): string | undefined {
  const [service = ''] = host.split(/[.:]/);
  const name = SERVICE.exec(service)?.[1];
  return name !== undefined && name.length <= MAX_TOPOLOGY_NAME_LENGTH ? name : undefined;
}

const ENDS_IN_COMPONENT = /-(sentinel|proxy|mover|bridge|archive)$/;

/**
 * Returns the names of a topology's Kubernetes objects. They must not change between releases. A renamed StatefulSet
 * would orphan its volumes. A renamed Service would get a new IP address, while the other servers and the Sentinels
 * still use the old address.
 *
 * Only the servers' StatefulSet has the plain name, because a topology is often named after its application.
 */
export function objectNames(topology: string) {
  return {
    topology,
    serviceAccount: `${topology}-servers`,
    /** The ConfigMap with the configuration files and scripts. */
    config: (hash: string) => `${topology}-config-${hash}`,
    /** The ConfigMap with the applications' ACL users. */
    users: `${topology}-acl-users`,
    /** Prefix of the ConfigMaps that hold the agent's program. */
    agent: `${topology}-agent`,
    /** Prefix of the ConfigMaps that hold the gateway's program. */
    gateway: `${topology}-gateway`,
    /** The Service through which clients outside the cluster reach a pod. */
    external: (pod: string) => `${pod}-external`,
    /** The default name of the Secret with the password. Also the name of the objects that generate that Secret. */
    secret: `${topology}-auth`,
    /**
     * The Secret with the passwords of the topology's own components. Also the name of the objects that generate that
     * Secret, and of the NetworkPolicy for all Jobs that generate Secrets.
     */
    internalSecret: `${topology}-internal-auth`,
    /**
     * The ExternalSecret and its Secret. External Secrets Operator overwrites an existing Secret, so the name is not one
     * that an application would choose.
     */
    externalSecret: `${topology}-redis-sentinel-auth`,
    /** The objects that write the users' own Secrets. */
    userSecrets: `${topology}-user-secrets`,
    /** The default name of an existing Secret with the TLS certificate. */
    tls: `${topology}-tls`,
    /** The cert-manager Certificate and its Secret. The name differs from `tls`, which an Ingress often uses too. */
    certificate: `${topology}-redis-sentinel-tls`,
    /** The StatefulSet of the servers. */
    servers: topology,
    /** The PodDisruptionBudget of the servers. */
    serverBudget: `${topology}-servers`,
    /** A server's pod, and the Service that gives it a stable address. */
    server: (ordinal: number) => `${topology}-${ordinal}`,
    serversHeadless: `${topology}-headless`,
    /** The ConfigMap with the connection settings for clients. */
    client: `${topology}-client`,
    /** The ConfigMap for the proxy sidecar in application pods. */
    sidecar: `${topology}-sidecar`,
    /**
     * The PodMonitor or ServiceMonitor of a component, and the Service that a ServiceMonitor selects. The servers of
     * `shop-proxy` need another name than the proxies of `shop`.
     */
    metrics: (component: Component) =>
      component !== 'server'
        ? `${topology}-${component}-metrics`
        : `${topology}-${ENDS_IN_COMPONENT.test(topology) ? 'monitor' : 'metrics'}`,
    /** The PrometheusRule. */
    alerts: `${topology}-alerts`,
    /** The ConfigMap with the Grafana dashboard. */
    dashboard: `${topology}-dashboard`,
    /** The NetworkPolicy of the servers and Sentinels. */
    networkPolicy: `${topology}-servers`,
    /** The NetworkPolicy of the verification Job. */
    verification: `${topology}-verify`,
    /**
     * The name of the backup CronJob, and of the NetworkPolicy for backup and restore pods. Also the default name of the
     * Secret with `rclone.conf`.
     */
    backup: `${topology}-backup`,
    /** The CronJob that tests the newest backup. */
    restoreTest: `${topology}-restore-test`,
    /** The name of the Secret with the `backup` user's password, and of the ServiceAccount used to generate it. */
    backupSecret: `${topology}-backup-auth`,
    /** The suspended CronJob that `cdkrs restore` uses as the template for its Job. */
    recovery: `${topology}-recovery`,
    /** The Deployment that archives the writes between backups. */
    archive: `${topology}-archive`,
    /** The Job that restores a backup into a new topology. */
    restore: (hash: string) => `${topology}-restore-${hash}`,
    /** The Deployment that copies data during a migration, and its related objects. */
    mover: `${topology}-mover`,
    /** The Deployment, Service and NetworkPolicy that connect the two sites of an active-standby pair (`standbyOf`). */
    bridge: `${topology}-bridge`,
    /** The name of the Service for all Sentinels, and of their StatefulSet and budget if they run in their own pods. */
    sentinels: `${topology}-sentinel`,
    /** The name of a Sentinel's own pod, and of the Service that gives that pod a stable address. */
    sentinel: (ordinal: number) => `${topology}-sentinel-${ordinal}`,
    sentinelsHeadless: `${topology}-sentinel-headless`,
    /** The Deployment of the proxies and its related objects. */
    proxies: `${topology}-proxy`,
    /** The ConfigMap with the proxies' configuration. */
    proxyConfig: (hash: string) => `${topology}-proxy-${hash}`,
    /** The Service that routes to the master. */
    master: `${topology}-master`,
    /** The Service that routes to the replicas. */
    read: `${topology}-read`,
  } as const;
}

/** The names of a topology's Kubernetes objects. */
export type Names = ReturnType<typeof objectNames>;

/**
 * The key that marks a Secret as generated for a topology. Pods mount this key, so they do not start with another
 * application's Secret of the same name.
 */
export const OWNER_KEY = 'cdk8s-redis-sentinel.owner';
