import { USE_EXTERNAL_ACCESS } from '../constructs/topology/props/access.js';
import { REDIS_VERSION } from '../contract/versions/images.js';

/** A key from another chart or operator, and the advice to show if a user writes that key in a topology file. */
interface Advice {
  /** The key's name or dotted path. */
  readonly key: string;
  /** The text that follows `is unknown here: ` in the error message. */
  readonly advice: string;
}

const advise = (replacement: string) => `Use ${replacement}.`;
const unsupported = (alternative: string) => `This is not supported. ${alternative}`;

/**
 * Advice for keys from bitnami/redis, bitnami/valkey, redis-ha, the Opstree and Spotahome operators, and Docker Compose
 * files. Each entry names the equivalent topology key or, if there is none, explains what to do.
 */
const ADVICE: readonly Advice[] = [
  {
    key: 'environment',
    advice: "Remove it. For development only, use 'allowInsecureAuth: true' instead.",
  },
  { key: 'verification.hook', advice: 'Remove it. The manifests work with Argo CD and Flux as they are.' },
  { key: 'origin', advice: advise("'migrateFrom'") },
  { key: 'successor', advice: advise("'migrateTo'") },
  // Names, servers and Sentinels.
  ...same(
    ['replicaCount', 'replicas', 'clusterSize', 'size', 'replica.replicaCount', 'nodes'],
    advise("'servers', which includes the master"),
  ),
  {
    key: 'replica',
    advice: advise(
      "'servers', 'memory' and 'resources.redis'. They apply to all servers, because any server can become the master",
    ),
  },
  {
    key: 'master',
    advice: advise(
      "'servers', 'memory' and 'resources.redis', which apply to all servers. For a Service that routes to the master, use 'access.master'",
    ),
  },
  {
    key: 'primary',
    advice: advise(
      "'servers', 'memory' and 'resources.redis'. They apply to all servers, because any server can become the master",
    ),
  },
  ...same(
    ['masterSet', 'primarySet', 'masterGroupName', 'redis.masterGroupName', 'sentinelMasterSet'],
    advise("'masterName'"),
  ),
  ...same(['nameOverride', 'fullnameOverride'], advise("'name'")),
  ...same(['namespaceOverride'], advise("'namespace'")),
  { key: 'sentinel', advice: advise("'sentinels', 'quorum', 'failover' and 'resources.sentinel'") },
  { key: 'redis', advice: advise("'memory', 'resources.redis', 'redisConfig' and 'engine'") },
  { key: 'valkey', advice: advise("'engine: valkey'") },
  { key: 'architecture', advice: 'Remove it. A topology always uses replication with Sentinel.' },
  ...same(
    [
      'cluster',
      'clusterMode',
      'shards',
      'shardCount',
      'numShards',
      'sharding',
      'masters',
      'numNodeGroups',
      'partitions',
    ],
    "A topology has one master, and does not use Redis Cluster. For more replicas, use 'servers'. For more capacity, see docs/scaling.md",
  ),
  // Images.
  { key: 'image', advice: advise(`'engine: { redis: "${REDIS_VERSION}", image: … }' or 'images: { redis: … }'`) },
  { key: 'tag', advice: advise(`'engine: { redis: "${REDIS_VERSION}" }' to set the version`) },
  { key: 'repository', advice: advise("'images: { redis: … }'") },
  { key: 'version', advice: advise(`'engine: { redis: "${REDIS_VERSION}" }'`) },
  ...same(['imageRegistry', 'global.imageRegistry'], advise("'registry'")),
  ...same(['imagePullSecrets', 'pullSecrets', 'imagePullSecret'], advise("'pod: { imagePullSecrets: […] }'")),
  {
    key: 'imagePullPolicy',
    advice: "Remove it. The Kubernetes default applies: IfNotPresent, or Always for the tag 'latest'.",
  },
  {
    key: 'global',
    advice: advise("'registry', 'pod.imagePullSecrets', 'persistence.storageClass' and 'auth'"),
  },
  // Authentication.
  ...same(
    ['existingSecret', 'secretPath', 'redisSecret', 'existingSecretName'],
    advise("'auth: { secret: { name: … } }'"),
  ),
  ...same(['existingSecretPasswordKey', 'secretKey', 'authKey'], advise("'auth: { secret: { key: … } }'")),
  ...same(
    ['password', 'redisPassword', 'requirePass', 'requirepass'],
    advise("a Secret with 'auth: { secret: { name: … } }', or 'auth: { literal: … }' for development"),
  ),
  { key: 'auth.enabled', advice: advise("'auth: none' to disable the password, which is required by default") },
  { key: 'auth.sentinel', advice: advise("'auth: { …, sentinels: none }' for Sentinels without a password") },
  { key: 'auth.existingSecret', advice: advise("'auth: { secret: { name: … } }'") },
  { key: 'auth.existingSecretPasswordKey', advice: advise("'auth: { secret: { key: … } }'") },
  { key: 'auth.secretPath', advice: advise("'auth: { secret: { name: … } }'") },
  {
    key: 'auth.password',
    advice: advise("a Secret with 'auth: { secret: { name: … } }', or 'auth: { literal: … }' for development"),
  },
  { key: 'usePassword', advice: advise("'auth: none' to disable the password, which is required by default") },
  ...same(['acl', 'users'], advise("'auth: { secret: {}, users: [{ name: … }] }'")),
  // Persistence.
  ...same(
    [
      'persistentVolume',
      'storage',
      'volumeClaimTemplates',
      'volumeClaimTemplate',
      'master.persistence',
      'replica.persistence',
    ],
    advise("'persistence: { size: … }'"),
  ),
  ...same(['storageClass', 'storageClassName'], advise("'persistence: { storageClass: … }'")),
  { key: 'persistence.enabled', advice: advise("'persistence: none' to run without volumes") },
  ...same(['persistence.appendOnly.size', 'persistence.claim.size'], advise("'persistence: { size: … }'")),
  ...same(
    ['persistence.appendOnly.storageClass', 'persistence.claim.storageClass'],
    advise("'persistence: { storageClass: … }'"),
  ),
  ...same(
    ['persistentVolumeClaimRetentionPolicy', 'persistence.persistentVolumeClaimRetentionPolicy'],
    advise("'persistence: { retention: { … } }'"),
  ),
  { key: 'emptyDir', advice: advise("'persistence: none'") },
  ...same(['rdb', 'persistence.rdb'], advise("'persistence: { snapshots: { save: […] } }'")),
  ...same(['aof', 'persistence.aof'], advise("'persistence: { appendOnly: { … } }'")),
  // Redis configuration.
  ...same(
    [
      'commonConfiguration',
      'configuration',
      'customConfig',
      'additionalRedisConfig',
      'config',
      'redisConfiguration',
      'extraFlags',
    ],
    advise("'redisConfig: { directive: value }'"),
  ),
  { key: 'disableCommands', advice: advise('\'redisConfig: { rename-command: ["FLUSHALL \\"\\""] }\'') },
  ...same(
    ['maxMemory', 'maxmemory-policy', 'maxMemoryPolicy', 'evictionPolicy'],
    advise("'maxmemory' and 'maxmemoryPolicy'"),
  ),
  ...same(
    ['existingConfigmap', 'externalConfig', 'existingConfigMap'],
    advise("'redisConfig: { directive: value }'. The agent generates the rest of the configuration"),
  ),
  ...same(
    ['sysctl', 'sysctlImage', 'kernelSettings'],
    unsupported('Change kernel settings on the nodes, because no pod runs privileged.'),
  ),
  // Failover.
  ...same(['downAfterMilliseconds', 'down-after-milliseconds'], advise("'failover: { downAfter: 3s }'")),
  ...same(['failoverTimeout', 'failover-timeout'], advise("'failover: { failoverTimeout: 10s }'")),
  ...same(['parallelSyncs', 'parallel-syncs'], advise("'failover: { parallelSyncs: 1 }'")),
  { key: 'downAfter', advice: advise("'failover: { downAfter: 3s }'") },
  { key: 'failover.quorum', advice: advise("'quorum'") },
  ...same(
    ['minReplicasToWrite', 'min-replicas-to-write', 'minReplicas', 'min-slaves-to-write'],
    advise("'writeSafety: { minReplicasToWrite: 1 }'"),
  ),
  ...same(['maxLag', 'min-replicas-max-lag', 'minReplicasMaxLag'], advise("'writeSafety: { maxLag: 3s }'")),
  ...same(
    [
      'splitBrainDetection',
      'getMasterTimeout',
      'getPrimaryTimeout',
      'initialCheckTimeout',
      'replicaSyncCheck',
      'valkeyShutdownWaitFailover',
      'automateClusterRecovery',
      'redisShutdownWaitFailover',
      'cleanDelaySeconds',
    ],
    'Remove it. The agent handles this automatically.',
  ),
  ...same(
    ['externalMaster', 'externalPrimary'],
    advise("'migrateFrom' to migrate from an external Redis, or 'standbyOf' to follow a topology at another site"),
  ),
  {
    key: 'replicaof',
    advice: advise(
      "'migrateFrom' to migrate from an external Redis, or 'standbyOf' to follow a topology at another site",
    ),
  },
  // Pods.
  ...same(
    [
      'tolerations',
      'nodeSelector',
      'priorityClassName',
      'runtimeClassName',
      'terminationGracePeriod',
      'serviceAccountName',
    ],
    advise("the keys under 'pod'"),
  ),
  { key: 'pod.terminationGracePeriodSeconds', advice: advise("'pod: { terminationGracePeriod: 60s }'") },
  { key: 'terminationGracePeriodSeconds', advice: advise("'pod: { terminationGracePeriod: 60s }'") },
  ...same(['podAnnotations'], advise("'pod: { annotations: { … } }'")),
  ...same(['podLabels'], advise("'pod: { labels: { … } }'")),
  ...same(['commonLabels'], advise("'labels'")),
  ...same(['commonAnnotations'], advise("'annotations'")),
  ...same(
    ['podSecurityContext', 'containerSecurityContext', 'securityContext'],
    advise("'pod: { securityContext: { runAsUser: 1000 } }' or 'pod: { securityContext: none }'"),
  ),
  { key: 'pod.affinity.podAntiAffinity', advice: advise("'spread'") },
  { key: 'pod.affinity.podAffinity', advice: unsupported("You can add it with 'podTemplate' in the TypeScript API.") },
  ...same(
    ['affinity', 'nodeAffinity', 'additionalAffinities', 'nodeAffinityPreset'],
    advise("'pod: { affinity: { nodeAffinity: { … } } }' for node affinity, and 'spread' for pod anti-affinity"),
  ),
  ...same(
    ['podAntiAffinity', 'podAntiAffinityPreset', 'hardAntiAffinity', 'topologySpreadConstraints', 'topologyKey'],
    advise("'spread'"),
  ),
  ...same(
    ['podManagementPolicy', 'updateStrategy', 'statefulset'],
    'Remove it. Switchovers and recovery from a full outage require the StatefulSet policies Parallel and RollingUpdate.',
  ),
  ...same(
    ['pdb', 'podDisruptionBudget'],
    'Remove it. A PodDisruptionBudget is always created, and allows one unavailable pod.',
  ),
  ...same(
    ['serviceAccount'],
    advise("'pod: { serviceAccountName: … }' for an existing ServiceAccount. Its token is not mounted"),
  ),
  ...same(['rbac', 'clusterRole'], 'Remove it. The pods do not use the Kubernetes API, so they need no permissions.'),
  ...same(
    ['livenessProbe', 'readinessProbe', 'startupProbe', 'customLivenessProbe', 'customReadinessProbe'],
    'Remove it. The agent serves all probes, and kills a hung server.',
  ),
  ...same(['lifecycle', 'preStop', 'lifecycleHooks'], 'Remove it. A master always switches over before it stops.'),
  ...same(
    ['initContainers', 'extraContainers', 'sidecars', 'extraVolumes', 'extraVolumeMounts', 'extraEnvVars', 'env'],
    unsupported("You can add it with 'podTemplate' in the TypeScript API."),
  ),
  ...same(
    ['extraObjects', 'extraDeploy', 'extraManifests'],
    unsupported('Put additional objects in a separate manifest.'),
  ),
  ...same(['hostNetwork', 'hostPort'], unsupported('Clients reach the servers and Sentinels through Services.')),
  ...same(
    ['autoscaling', 'hpa'],
    unsupported("Set 'servers' to a fixed number, because a failover needs to know how many servers exist."),
  ),
  ...same(
    ['dnsPolicy', 'dnsConfig', 'hostAliases'],
    unsupported("You can add it with 'podTemplate' in the TypeScript API."),
  ),
  // Resources.
  ...same(['requests', 'limits'], advise("'resources: { redis: { requests: …, limits: … } }'")),
  ...same(['cpu'], advise("'resources: { redis: { cpu: … } }'")),
  {
    key: 'resources.requests',
    advice: advise("'resources: { redis: { requests: … } }'. Each container has its own key under 'resources'"),
  },
  {
    key: 'resources.limits',
    advice: advise("'resources: { redis: { limits: … } }'. Each container has its own key under 'resources'"),
  },
  {
    key: 'resources.redis.memory',
    advice: advise("the top-level 'memory', or 'resources: { redis: { limits: { memory: … } } }'"),
  },
  { key: 'resourcesPreset', advice: advise("'memory' and 'resources'") },
  // Network, TLS, metrics and access.
  ...same(['networkPolicy'], advise("'network'")),
  ...same(['ingress', 'gateway'], unsupported('Redis does not use HTTP.')),
  ...same(
    ['ssl', 'certificates', 'tls.enabled', 'tls.existingSecret', 'tls.certificatesSecret', 'tls.secretName'],
    advise("'tls: { secret: { name: … } }'"),
  ),
  ...same(['certManager', 'tls.autoGenerated'], advise("'tls: { certManager: { issuer: { name: … } } }'")),
  ...same(
    ['tls.certFilename', 'tls.certKeyFilename', 'tls.certCAFilename', 'tls.caCertFile'],
    advise("'tls: { secret: { keys: { certificate: …, key: …, ca: … } } }'"),
  ),
  { key: 'tls.authClients', advice: advise("'tls: { …, clients: required }'") },
  ...same(
    ['useHostnames', 'resolveHostnames', 'announceHostnames'],
    "Remove it. Each server announces the stable IP address of its Service (or the Service's name, if 'tls' is set). A failover never depends on DNS.",
  ),
  ...same(
    ['containerPorts', 'containerPort', 'servicePort', 'port', 'ports', 'redisPort', 'sentinelPort'],
    unsupported('The ports are always 6379 and 26379.'),
  ),
  ...same(['prometheus', 'redisExporter', 'exporter'], advise("the keys under 'metrics'")),
  ...same(['serviceMonitor', 'metrics.serviceMonitor'], advise("'metrics: { monitor: { kind: ServiceMonitor } }'")),
  ...same(['podMonitor', 'metrics.podMonitor'], advise("'metrics: { monitor: { kind: PodMonitor } }'")),
  ...same(
    ['prometheusRule', 'metrics.prometheusRule', 'metrics.alerts'],
    advise("'metrics: { rules: true }'. Put your own rules in a separate manifest"),
  ),
  ...same(['grafana', 'dashboards', 'metrics.dashboards', 'metrics.grafana'], advise("'metrics: { dashboard: true }'")),
  {
    key: 'metrics.enabled',
    advice: "The agents always expose metrics. Use 'metrics: { exporter: true }' to add redis_exporter.",
  },
  ...same(['metrics.image', 'metrics.exporter.image'], advise("'images: { exporter: … }'")),
  ...same(['metrics.resources', 'metrics.exporter.resources'], advise("'resources: { exporter: … }'")),
  ...same(['haproxy', 'service', 'loadBalancer', 'nodePort', 'externalAccess'], advise("the keys under 'access'")),
  ...same(['access.primary', 'access.leader'], advise("'access: { master: true }'")),
  ...same(['access.replica', 'access.replicas', 'access.slave'], advise("'access: { read: true }'")),
  ...same(
    ['type', 'nodePort', 'loadBalancerClass', 'loadBalancerSourceRanges'].map((key) => `access.sentinel.${key}`),
    USE_EXTERNAL_ACCESS,
  ),
  { key: 'access.sentinel.replicas', advice: advise("'sentinels: { separate: { count: 3 } }'") },
  ...same(
    [
      'internalTrafficPolicy',
      'portNames',
      'externalTrafficPolicy',
      'sessionAffinity',
      'loadBalancerIP',
      'clusterIP',
      'externalIPs',
    ],
    unsupported(
      "Use a Service annotation if your provider has one, or patch the Service (such as 'masterService') in the TypeScript API.",
    ),
  ),
  ...same(
    [
      'revisionHistoryLimit',
      'minReadySeconds',
      'deploymentStrategy',
      'nameResolutionThreshold',
      'nameResolutionTimeout',
    ],
    'Remove it. The default is sufficient.',
  ),
  ...same(
    [
      'enableServiceLinks',
      'automountServiceAccountToken',
      'shareProcessNamespace',
      'podSecurityPolicy',
      'volumePermissions',
    ],
    'Remove it. The pods always run with minimal privileges.',
  ),
  ...same(
    ['configmapChecksumAnnotations', 'secretChecksumAnnotations'],
    'Remove it. The agent watches the Secret, and the pods restart whenever their configuration changes.',
  ),
  ...same(
    ['usePasswordFiles', 'usePasswordFileFromSecret', 'usePasswordFile'],
    'Remove it. The password is always read from a file, never from an environment variable.',
  ),
  ...same(
    ['relabelings', 'relabellings', 'metricRelabelings', 'honorLabels', 'sampleLimit', 'targetLimit', 'scrapeTimeout'],
    unsupported('To set this option, create your own PodMonitor or ServiceMonitor.'),
  ),
  ...same(['serviceBindings'], unsupported("Run 'cdkrs client' to get the connection settings for an application.")),
  ...same(['useExternalDNS'], advise("'access: { master: { annotations: { … } } }', which External DNS reads")),
  ...same(
    ['command', 'args', 'customCommand', 'customArgs', 'preExecCmds'],
    unsupported("The agent sets the server's command line. Put additional directives in 'redisConfig'."),
  ),
  ...same(['kubectl'], 'Remove it. The proxies find the master without the Kubernetes API.'),
  ...same(['debug', 'diagnosticMode'], 'Remove it. The agent always logs its decisions.'),
  { key: 'spec', advice: 'Move its keys to the top level. A topology file is not a Kubernetes object.' },
  ...same(['apiVersion', 'kind', 'metadata'], 'Remove it. A topology file is not a Kubernetes object.'),
];

function same(keys: readonly string[], advice: string): Advice[] {
  return keys.map((key) => ({ key, advice }));
}

const BY_KEY = new Map(ADVICE.map(({ key, advice }) => [key, advice]));

export const FOREIGN_KEYS = {
  all: ADVICE,

  /** Returns the advice for exactly this path, or undefined if there is none. */
  advice(path: readonly (string | number)[]): string | undefined {
    return BY_KEY.get(path.join('.'));
  },

  /** Returns the advice for the last two keys of the path. Falls back to the advice for the last key alone. */
  adviceAnywhere(path: readonly (string | number)[]): string | undefined {
    return BY_KEY.get(path.slice(-2).join('.')) ?? BY_KEY.get(String(path.at(-1)));
  },
} as const;
