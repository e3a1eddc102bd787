import { USE_EXTERNAL_ACCESS } from '../constructs/topology/props/access.js';
import { REDIS_VERSION } from '../contract/versions/images.js';

/**
 * Advice for keys from bitnami/redis, bitnami/valkey, redis-ha, the Opstree and Spotahome operators, and Docker Compose
 * files. Each entry names the equivalent topology key or, if there is none, explains what to do.
 */
const ADVICE: readonly (readonly [keys: readonly string[], advice: string])[] = [
  // Names, servers and Sentinels.
  [
    ['replicaCount', 'replicas', 'clusterSize', 'size', 'replica.replicaCount', 'nodes'],
    "Use 'servers', which includes the master.",
  ],
  [
    ['replica', 'primary'],
    "Use 'servers', 'memory' and 'resources.redis'. They apply to all servers, because any server can become the master.",
  ],
  [
    ['master'],
    "Use 'servers', 'memory' and 'resources.redis', which apply to all servers. For a Service that routes to the master, use 'access.master'.",
  ],
  [['masterSet', 'primarySet', 'masterGroupName', 'redis.masterGroupName', 'sentinelMasterSet'], "Use 'masterName'."],
  [['nameOverride', 'fullnameOverride'], "Use 'name'."],
  [['namespaceOverride'], "Use 'namespace'."],
  [['sentinel'], "Use 'sentinels', 'quorum', 'failover' and 'resources.sentinel'."],
  [['redis'], "Use 'memory', 'resources.redis', 'redisConfig' and 'engine'."],
  [['valkey'], "Use 'engine: valkey'."],
  [['architecture'], 'Remove it. A topology always uses replication with Sentinel.'],
  [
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
  ],
  // Images.
  [['image'], `Use 'engine: { redis: "${REDIS_VERSION}", image: … }' or 'images: { redis: … }'.`],
  [['tag'], `Use 'engine: { redis: "${REDIS_VERSION}" }' to set the version.`],
  [['repository'], "Use 'images: { redis: … }'."],
  [['version'], `Use 'engine: { redis: "${REDIS_VERSION}" }'.`],
  [['imageRegistry', 'global.imageRegistry'], "Use 'registry'."],
  [['imagePullSecrets', 'pullSecrets', 'imagePullSecret'], "Use 'pod: { imagePullSecrets: […] }'."],
  [['imagePullPolicy'], "Remove it. The Kubernetes default applies: IfNotPresent, or Always for the tag 'latest'."],
  [['global'], "Use 'registry', 'pod.imagePullSecrets', 'persistence.storageClass' and 'auth'."],
  // Authentication.
  [
    ['existingSecret', 'secretPath', 'redisSecret', 'existingSecretName', 'auth.existingSecret', 'auth.secretPath'],
    "Use 'auth: { secret: { name: … } }'.",
  ],
  [
    ['existingSecretPasswordKey', 'secretKey', 'authKey', 'auth.existingSecretPasswordKey'],
    "Use 'auth: { secret: { key: … } }'.",
  ],
  [
    ['password', 'redisPassword', 'requirePass', 'requirepass', 'auth.password'],
    "Use a Secret with 'auth: { secret: { name: … } }', or 'auth: { literal: … }' for development.",
  ],
  [['auth.enabled', 'usePassword'], "Use 'auth: none' to disable the password, which is required by default."],
  [['auth.sentinel'], "Use 'auth: { …, sentinels: none }' for Sentinels without a password."],
  [['acl', 'users'], "Use 'auth: { secret: {}, users: [{ name: … }] }'."],
  // Persistence.
  [
    [
      'persistentVolume',
      'storage',
      'volumeClaimTemplates',
      'volumeClaimTemplate',
      'master.persistence',
      'replica.persistence',
      'persistence.appendOnly.size',
      'persistence.claim.size',
    ],
    "Use 'persistence: { size: … }'.",
  ],
  [
    ['storageClass', 'storageClassName', 'persistence.appendOnly.storageClass', 'persistence.claim.storageClass'],
    "Use 'persistence: { storageClass: … }'.",
  ],
  [['persistence.enabled'], "Use 'persistence: none' to run without volumes."],
  [
    ['persistentVolumeClaimRetentionPolicy', 'persistence.persistentVolumeClaimRetentionPolicy'],
    "Use 'persistence: { retention: { … } }'.",
  ],
  [['emptyDir'], "Use 'persistence: none'."],
  [['rdb', 'persistence.rdb'], "Use 'persistence: { snapshots: { save: […] } }'."],
  [['aof', 'persistence.aof'], "Use 'persistence: { appendOnly: { … } }'."],
  // Redis configuration.
  [
    [
      'commonConfiguration',
      'configuration',
      'customConfig',
      'additionalRedisConfig',
      'config',
      'redisConfiguration',
      'extraFlags',
    ],
    "Use 'redisConfig: { directive: value }'.",
  ],
  [['disableCommands'], 'Use \'redisConfig: { rename-command: ["FLUSHALL \\"\\""] }\'.'],
  [['maxMemory', 'maxmemory-policy', 'maxMemoryPolicy', 'evictionPolicy'], "Use 'maxmemory' and 'maxmemoryPolicy'."],
  [
    ['existingConfigmap', 'externalConfig', 'existingConfigMap'],
    "Use 'redisConfig: { directive: value }'. The agent generates the rest of the configuration.",
  ],
  [
    ['sysctl', 'sysctlImage', 'kernelSettings'],
    'This is not supported. Change kernel settings on the nodes, because no pod runs privileged.',
  ],
  // Failover.
  [['downAfterMilliseconds', 'down-after-milliseconds', 'downAfter'], "Use 'failover: { downAfter: 3s }'."],
  [['failoverTimeout', 'failover-timeout'], "Use 'failover: { failoverTimeout: 10s }'."],
  [['parallelSyncs', 'parallel-syncs'], "Use 'failover: { parallelSyncs: 1 }'."],
  [['failover.quorum'], "Use 'quorum'."],
  [
    ['minReplicasToWrite', 'min-replicas-to-write', 'minReplicas', 'min-slaves-to-write'],
    "Use 'writeSafety: { minReplicasToWrite: 1 }'.",
  ],
  [['maxLag', 'min-replicas-max-lag', 'minReplicasMaxLag'], "Use 'writeSafety: { maxLag: 3s }'."],
  [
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
  ],
  [
    ['externalMaster', 'externalPrimary', 'replicaof'],
    "Use 'migrateFrom' to migrate from an external Redis, or 'standbyOf' to follow a topology at another site.",
  ],
  // Pods.
  [
    [
      'tolerations',
      'nodeSelector',
      'priorityClassName',
      'runtimeClassName',
      'terminationGracePeriod',
      'serviceAccountName',
    ],
    "Use the keys under 'pod'.",
  ],
  [
    ['pod.terminationGracePeriodSeconds', 'terminationGracePeriodSeconds'],
    "Use 'pod: { terminationGracePeriod: 60s }'.",
  ],
  [['podAnnotations'], "Use 'pod: { annotations: { … } }'."],
  [['podLabels'], "Use 'pod: { labels: { … } }'."],
  [['commonLabels'], "Use 'labels'."],
  [['commonAnnotations'], "Use 'annotations'."],
  [
    ['podSecurityContext', 'containerSecurityContext', 'securityContext'],
    "Use 'pod: { securityContext: { runAsUser: 1000 } }' or 'pod: { securityContext: none }'.",
  ],
  [
    [
      'pod.affinity.podAntiAffinity',
      'podAntiAffinity',
      'podAntiAffinityPreset',
      'hardAntiAffinity',
      'topologySpreadConstraints',
      'topologyKey',
    ],
    "Use 'spread'.",
  ],
  [
    [
      'pod.affinity.podAffinity',
      'initContainers',
      'extraContainers',
      'sidecars',
      'extraVolumes',
      'extraVolumeMounts',
      'extraEnvVars',
      'env',
      'dnsPolicy',
      'dnsConfig',
      'hostAliases',
    ],
    "This is not supported. You can add it with 'podTemplate' in the TypeScript API.",
  ],
  [
    ['affinity', 'nodeAffinity', 'additionalAffinities', 'nodeAffinityPreset'],
    "Use 'pod: { affinity: { nodeAffinity: { … } } }' for node affinity, and 'spread' for pod anti-affinity.",
  ],
  [
    ['podManagementPolicy', 'updateStrategy', 'statefulset'],
    'Remove it. Switchovers and recovery from a full outage require the StatefulSet policies Parallel and RollingUpdate.',
  ],
  [
    ['pdb', 'podDisruptionBudget'],
    'Remove it. A PodDisruptionBudget is always created, and allows one unavailable pod.',
  ],
  [
    ['serviceAccount'],
    "Use 'pod: { serviceAccountName: … }' for an existing ServiceAccount. Its token is not mounted.",
  ],
  [['rbac', 'clusterRole'], 'Remove it. The pods do not use the Kubernetes API, so they need no permissions.'],
  [
    ['livenessProbe', 'readinessProbe', 'startupProbe', 'customLivenessProbe', 'customReadinessProbe'],
    'Remove it. The agent serves all probes, and kills a hung server.',
  ],
  [['lifecycle', 'preStop', 'lifecycleHooks'], 'Remove it. A master always switches over before it stops.'],
  [
    ['extraObjects', 'extraDeploy', 'extraManifests'],
    'This is not supported. Put additional objects in a separate manifest.',
  ],
  [['hostNetwork', 'hostPort'], 'This is not supported. Clients reach the servers and Sentinels through Services.'],
  [
    ['autoscaling', 'hpa'],
    "This is not supported. Set 'servers' to a fixed number, because a failover needs to know how many servers exist.",
  ],
  // Resources.
  [['requests', 'limits'], "Use 'resources: { redis: { requests: …, limits: … } }'."],
  [['cpu'], "Use 'resources: { redis: { cpu: … } }'."],
  [
    ['resources.requests'],
    "Use 'resources: { redis: { requests: … } }'. Each container has its own key under 'resources'.",
  ],
  [
    ['resources.limits'],
    "Use 'resources: { redis: { limits: … } }'. Each container has its own key under 'resources'.",
  ],
  [['resources.redis.memory'], "Use the top-level 'memory', or 'resources: { redis: { limits: { memory: … } } }'."],
  [['resourcesPreset'], "Use 'memory' and 'resources'."],
  // Network, TLS, metrics and access.
  [['networkPolicy'], "Use 'network'."],
  [['ingress', 'gateway'], 'This is not supported. Redis does not use HTTP.'],
  [
    ['ssl', 'certificates', 'tls.enabled', 'tls.existingSecret', 'tls.certificatesSecret', 'tls.secretName'],
    "Use 'tls: { secret: { name: … } }'.",
  ],
  [['certManager', 'tls.autoGenerated'], "Use 'tls: { certManager: { issuer: { name: … } } }'."],
  [
    ['tls.certFilename', 'tls.certKeyFilename', 'tls.certCAFilename', 'tls.caCertFile'],
    "Use 'tls: { secret: { keys: { certificate: …, key: …, ca: … } } }'.",
  ],
  [['tls.authClients'], "Use 'tls: { …, clients: required }'."],
  [
    ['useHostnames', 'resolveHostnames', 'announceHostnames'],
    "Remove it. Each server announces the stable IP address of its Service (or the Service's name, if 'tls' is set). A failover never depends on DNS.",
  ],
  [
    ['containerPorts', 'containerPort', 'servicePort', 'port', 'ports', 'redisPort', 'sentinelPort'],
    'This is not supported. The ports are always 6379 and 26379.',
  ],
  [['prometheus', 'redisExporter', 'exporter'], "Use the keys under 'metrics'."],
  [['serviceMonitor', 'metrics.serviceMonitor'], "Use 'metrics: { monitor: { kind: ServiceMonitor } }'."],
  [['podMonitor', 'metrics.podMonitor'], "Use 'metrics: { monitor: { kind: PodMonitor } }'."],
  [
    ['prometheusRule', 'metrics.prometheusRule', 'metrics.alerts'],
    "Use 'metrics: { rules: true }'. Put your own rules in a separate manifest.",
  ],
  [['grafana', 'dashboards', 'metrics.dashboards', 'metrics.grafana'], "Use 'metrics: { dashboard: true }'."],
  [['metrics.enabled'], "The agents always expose metrics. Use 'metrics: { exporter: true }' to add redis_exporter."],
  [['metrics.image', 'metrics.exporter.image'], "Use 'images: { exporter: … }'."],
  [['metrics.resources', 'metrics.exporter.resources'], "Use 'resources: { exporter: … }'."],
  [['haproxy', 'service', 'loadBalancer', 'nodePort', 'externalAccess'], "Use the keys under 'access'."],
  [['access.primary', 'access.leader'], "Use 'access: { master: true }'."],
  [['access.replica', 'access.replicas', 'access.slave'], "Use 'access: { read: true }'."],
  [
    ['type', 'nodePort', 'loadBalancerClass', 'loadBalancerSourceRanges'].map((key) => `access.sentinel.${key}`),
    USE_EXTERNAL_ACCESS,
  ],
  [['access.sentinel.replicas'], "Use 'sentinels: { separate: { count: 3 } }'."],
  [
    [
      'internalTrafficPolicy',
      'portNames',
      'externalTrafficPolicy',
      'sessionAffinity',
      'loadBalancerIP',
      'clusterIP',
      'externalIPs',
    ],
    "This is not supported. Use a Service annotation if your provider has one, or patch the Service (such as 'masterService') in the TypeScript API.",
  ],
  [
    [
      'revisionHistoryLimit',
      'minReadySeconds',
      'deploymentStrategy',
      'nameResolutionThreshold',
      'nameResolutionTimeout',
    ],
    'Remove it. The default is sufficient.',
  ],
  [
    [
      'enableServiceLinks',
      'automountServiceAccountToken',
      'shareProcessNamespace',
      'podSecurityPolicy',
      'volumePermissions',
    ],
    'Remove it. The pods always run with minimal privileges.',
  ],
  [
    ['configmapChecksumAnnotations', 'secretChecksumAnnotations'],
    'Remove it. The agent watches the Secret, and the pods restart whenever their configuration changes.',
  ],
  [
    ['usePasswordFiles', 'usePasswordFileFromSecret', 'usePasswordFile'],
    'Remove it. The password is always read from a file, never from an environment variable.',
  ],
  [
    ['relabelings', 'relabellings', 'metricRelabelings', 'honorLabels', 'sampleLimit', 'targetLimit', 'scrapeTimeout'],
    'This is not supported. To set this option, create your own PodMonitor or ServiceMonitor.',
  ],
  [['serviceBindings'], "This is not supported. Run 'cdkrs client' to get the connection settings for an application."],
  [['useExternalDNS'], "Use 'access: { master: { annotations: { … } } }', which External DNS reads."],
  [
    ['command', 'args', 'customCommand', 'customArgs', 'preExecCmds'],
    "This is not supported. The agent sets the server's command line. Put additional directives in 'redisConfig'.",
  ],
  [['kubectl'], 'Remove it. The proxies find the master without the Kubernetes API.'],
  [['debug', 'diagnosticMode'], 'Remove it. The agent always logs its decisions.'],
  [['spec'], 'Move its keys to the top level. A topology file is not a Kubernetes object.'],
  [['apiVersion', 'kind', 'metadata'], 'Remove it. A topology file is not a Kubernetes object.'],
];

const BY_KEY = new Map(ADVICE.flatMap(([keys, advice]) => keys.map((key) => [key, advice])));

export const FOREIGN_KEYS = {
  all: BY_KEY,

  /** Returns the advice for exactly this path, or undefined if there is none. */
  advice(path: readonly (string | number)[]): string | undefined {
    return BY_KEY.get(path.join('.'));
  },

  /** Returns the advice for the last two keys of the path. Falls back to the advice for the last key alone. */
  adviceAnywhere(path: readonly (string | number)[]): string | undefined {
    return BY_KEY.get(path.slice(-2).join('.')) ?? BY_KEY.get(String(path.at(-1)));
  },
} as const;
