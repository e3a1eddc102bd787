import { VALKEY_VERSION } from '../../../src/contract/versions/images.js';

/** An invalid topology file and its expected error. */
export interface Wrong {
  readonly topology: string;
  /**
   * The stage that rejects the file: YAML parsing, key and type checks, or validation rules. The JSON Schema must also
   * reject the `keys` cases.
   */
  readonly by: 'yaml' | 'keys' | 'rules';
  /** The start of the expected error, without the file name. */
  readonly message: string;
}

/** Typical mistakes in topology files, including keys from other Helm charts. */
export const WRONG: readonly Wrong[] = [
  {
    topology: 'replicaCount: 3',
    by: 'keys',
    message: "1:1: 'replicaCount' is unknown here",
  },
  {
    topology: 'replica: { replicaCount: 3 }',
    by: 'keys',
    message: "1:1: 'replica' is unknown here",
  },
  {
    topology: 'master: { persistence: { size: 8Gi } }',
    by: 'keys',
    message: "1:1: 'master' is unknown here",
  },
  { topology: 'masterSet: mymaster', by: 'keys', message: "1:1: 'masterSet' is unknown here" },
  {
    topology: 'sentinel: { quorum: 2 }',
    by: 'keys',
    message: "1:1: 'sentinel' is unknown here",
  },
  {
    topology: 'existingSecret: redis',
    by: 'keys',
    message: "1:1: 'existingSecret' is unknown here",
  },
  {
    topology: 'auth: { existingSecret: redis }',
    by: 'keys',
    message: "1:9: 'auth.existingSecret' is unknown here",
  },
  {
    topology: 'auth: { enabled: false }',
    by: 'keys',
    message: "1:9: 'auth.enabled' is unknown here",
  },
  {
    topology: 'auth: { sentinel: false }',
    by: 'keys',
    message: "1:9: 'auth.sentinel' is unknown here",
  },
  {
    topology: 'auth: { password: x }',
    by: 'keys',
    message: "1:9: 'auth.password' is unknown here",
  },
  {
    topology: 'global: { storageClass: fast }',
    by: 'keys',
    message: "1:1: 'global' is unknown here",
  },
  {
    topology: 'image: { tag: 8.2.2 }',
    by: 'keys',
    message: "1:1: 'image' is unknown here",
  },
  {
    topology: 'persistence: { snapshots: { size: 8Gi } }',
    by: 'keys',
    message:
      "1:29: 'persistence.snapshots.size' is unknown here. It belongs at 'persistence.size'. Align it with 'snapshots'.",
  },
  {
    topology: 'persistence: { appendOnly: { size: 8Gi } }',
    by: 'keys',
    message: "1:30: 'persistence.appendOnly.size' is unknown here",
  },
  {
    topology: 'persistence: { enabled: false }',
    by: 'keys',
    message: "1:16: 'persistence.enabled' is unknown here",
  },
  {
    topology: 'persistence: { claim: { storageClass: fast } }',
    by: 'keys',
    message: "1:25: 'persistence.claim.storageClass' is unknown here",
  },
  {
    topology: 'storageClassName: fast',
    by: 'keys',
    message: "1:1: 'storageClassName' is unknown here",
  },
  {
    topology: 'failover: { downAfterMilliseconds: 1000 }',
    by: 'keys',
    message: "1:13: 'failover.downAfterMilliseconds' is unknown here",
  },
  {
    topology: 'failover: { quorum: 2 }',
    by: 'keys',
    message: "1:13: 'failover.quorum' is unknown here",
  },
  {
    topology: 'downAfterMilliseconds: 1000',
    by: 'keys',
    message: "1:1: 'downAfterMilliseconds' is unknown here",
  },
  { topology: 'tolerations: []', by: 'keys', message: "1:1: 'tolerations' is unknown here" },
  {
    topology: 'nodeSelector: {}',
    by: 'keys',
    message: "1:1: 'nodeSelector' is unknown here",
  },
  {
    topology: 'podAnnotations: {}',
    by: 'keys',
    message: "1:1: 'podAnnotations' is unknown here",
  },
  { topology: 'commonLabels: {}', by: 'keys', message: "1:1: 'commonLabels' is unknown here" },
  {
    topology: 'affinity: {}',
    by: 'keys',
    message: "1:1: 'affinity' is unknown here",
  },
  {
    topology: 'pod: { affinity: { podAntiAffinity: {} } }',
    by: 'keys',
    message: "1:20: 'pod.affinity.podAntiAffinity' is unknown here",
  },
  {
    topology: 'pod: { terminationGracePeriodSeconds: 60 }',
    by: 'keys',
    message: "1:8: 'pod.terminationGracePeriodSeconds' is unknown here",
  },
  {
    topology: 'podSecurityContext: { enabled: false }',
    by: 'keys',
    message: "1:1: 'podSecurityContext' is unknown here",
  },
  {
    topology: 'topologySpreadConstraints: []',
    by: 'keys',
    message: "1:1: 'topologySpreadConstraints' is unknown here",
  },
  {
    topology: 'pdb: { create: true }',
    by: 'keys',
    message: "1:1: 'pdb' is unknown here",
  },
  {
    topology: 'rbac: { create: true }',
    by: 'keys',
    message: "1:1: 'rbac' is unknown here",
  },
  {
    topology: 'livenessProbe: {}',
    by: 'keys',
    message: "1:1: 'livenessProbe' is unknown here",
  },
  {
    topology: 'extraVolumes: []',
    by: 'keys',
    message: "1:1: 'extraVolumes' is unknown here",
  },
  {
    topology: 'tls: { enabled: true }',
    by: 'keys',
    message: "1:8: 'tls.enabled' is unknown here",
  },
  {
    topology: 'tls: { secret: {}, transition: on }',
    by: 'keys',
    message: "1:32: 'tls.transition' must be accept, internal or prefer, got 'on'",
  },
  {
    topology: 'shards: 3',
    by: 'keys',
    message: "1:1: 'shards' is unknown here",
  },
  {
    topology: 'ingress: {}',
    by: 'keys',
    message: "1:1: 'ingress' is unknown here",
  },
  {
    topology: 'haproxy: { enabled: true }',
    by: 'keys',
    message: "1:1: 'haproxy' is unknown here",
  },
  {
    topology: 'prometheusRule: {}',
    by: 'keys',
    message: "1:1: 'prometheusRule' is unknown here",
  },
  {
    topology: 'networkPolicy: { allowExternal: false }',
    by: 'keys',
    message: "1:1: 'networkPolicy' is unknown here",
  },
  {
    topology: 'resources: { requests: { cpu: 1 } }',
    by: 'keys',
    message: "1:14: 'resources.requests' is unknown here",
  },
  {
    topology: 'resources: { limits: { memory: 1Gi } }',
    by: 'keys',
    message: "1:14: 'resources.limits' is unknown here",
  },
  {
    topology: 'resources: { redis: { memory: 1Gi } }',
    by: 'keys',
    message: "1:23: 'resources.redis.memory' is unknown here",
  },
  {
    topology: 'commonConfiguration: maxmemory 1gb',
    by: 'keys',
    message: "1:1: 'commonConfiguration' is unknown here",
  },
  {
    topology: 'disableCommands: [FLUSHALL]',
    by: 'keys',
    message: "1:1: 'disableCommands' is unknown here",
  },
  {
    topology: 'useHostnames: false',
    by: 'keys',
    message: "1:1: 'useHostnames' is unknown here",
  },
  {
    topology: 'apiVersion: v1',
    by: 'keys',
    message: "1:1: 'apiVersion' is unknown here",
  },
  {
    topology: 'splitBrainDetection: {}',
    by: 'keys',
    message: "1:1: 'splitBrainDetection' is unknown here",
  },
  {
    topology: 'autoscaling: {}',
    by: 'keys',
    message: "1:1: 'autoscaling' is unknown here",
  },
  {
    topology: 'redisExporter: {}',
    by: 'keys',
    message: "1:1: 'redisExporter' is unknown here",
  },
  {
    topology: 'engine: { redis: 8.2, valkey: 9.1 }',
    by: 'keys',
    message: "1:9: 'engine' must be redis, valkey, { redis: … } or { valkey: … }, got keys (redis, valkey)",
  },
  {
    topology: 'engine: { redis: "6.2.1" }',
    by: 'rules',
    message:
      "1:9: 'engine' must be redis 7.4 or newer, got 6.2.1. Choose a newer version. The agent does not support older versions.",
  },
  {
    topology: 'engine: { redis: latest }',
    by: 'rules',
    message:
      "1:9: 'engine' must have a version number such as 7.4.0, got 'latest'. Set a version number, and add 'digest' to pin an exact image. The version determines which features are used.",
  },
  {
    topology: 'engine: { redis: "8.2.2", image: "x/redis:8" }',
    by: 'rules',
    message:
      "1:34: 'engine.image' must be an image name without a tag or digest, got 'x/redis:8'. Write it as 'registry.example/library/redis', or put the full reference in 'images.redis'. The version is used as the tag.",
  },
  {
    topology: 'registry: https://mirror.example.com/',
    by: 'rules',
    message:
      "1:11: 'registry' must be a host with an optional port and path, got 'https://mirror.example.com/'. Write it without 'https://' and without a trailing slash, such as mirror.example.com:5000/docker-hub.",
  },
  {
    topology: 'images: { redis: "Redis latest" }',
    by: 'rules',
    message:
      "1:18: 'images.redis' must be a valid image reference, got 'Redis latest'. Write it as registry.example.com/name:tag.",
  },
  {
    topology: '{ engine: { redis: "8.2.2", image: x/y }, images: { redis: x/z } }',
    by: 'rules',
    message:
      "1:60: 'images.redis' must not be combined with 'engine.image' or 'engine.digest', got 'x/z'. Remove one of them. Both select the image.",
  },
  {
    topology: 'servers: 1001',
    by: 'rules',
    message:
      "1:10: 'servers' must be at most 99, got 1001. Use 3 or 5. The master has to send every write to each replica.",
  },
  {
    topology: 'sentinels: { separate: { count: 101 } }\nprofile: async',
    by: 'rules',
    message: "1:33: 'sentinels' must be at most 99, got 101. Use 3 or 5. Each Sentinel polls all the others.",
  },
  {
    topology: 'memory: 999999999Ti',
    by: 'rules',
    message: "1:9: 'memory' must be at most 64Ti, got 999999999Ti. Choose a size that fits on a node.",
  },
  {
    topology: 'memory: 64Mi',
    by: 'rules',
    message:
      "1:9: 'memory' must be at least 128Mi, got 64Mi. Increase it. The server needs 2Mi for the replication backlog, 7Mi for client buffers, 26Mi for full syncs and copy-on-write, and 17Mi for the process, which leaves 11Mi for data.",
  },
  {
    topology: 'memory: 1.5G i',
    by: 'keys',
    message:
      "1:9: 'memory' must be a size such as 1Gi (units: Ki, Mi, Gi, Ti, or the decimal k, M, G, T), got '1.5G i'",
  },
  {
    topology: 'memory: { requests: 1Gi }',
    by: 'keys',
    message:
      "1:9: 'memory' must be a size such as 1Gi (units: Ki, Mi, Gi, Ti, or the decimal k, M, G, T), got keys (requests)",
  },
  {
    topology: `memory: 4Gi\npersistence: { size: 5Gi }`,
    by: 'rules',
    message:
      "2:22: 'persistence.size' must be at least 8Gi, got 5Gi. Increase it. A rewrite of the append-only file needs disk space of up to twice 'memory'.",
  },
  {
    topology: `memory: 1Gi\npersistence: { size: 1Gi }`,
    by: 'rules',
    message:
      "2:22: 'persistence.size' must be at least 2Gi, got 1Gi. Increase it. A rewrite of the append-only file needs disk space of up to twice 'memory'.",
  },
  {
    topology: 'failover: { downAfter: 1000 }',
    by: 'keys',
    message:
      "1:24: 'failover.downAfter' must have a unit, such as 3s, got the bare number 1000. If you mean milliseconds, write 1s.",
  },
  {
    topology: 'failover: { downAfter: 1500 }',
    by: 'keys',
    message:
      "1:24: 'failover.downAfter' must have a unit, such as 3s, got the bare number 1500. If you mean milliseconds, write 1500ms.",
  },
  {
    topology: 'failover: { downAfter: 100ms }\nprofile: async',
    by: 'rules',
    message:
      "1:24: 'downAfter' must be 500 to 60000 ms, got 100 ms. Choose a value in this range, or remove it. A shorter value mistakes a scheduling pause for a failure, and a longer value prolongs outages.",
  },
  {
    topology: 'failover: { failoverTimeout: 180000 }',
    by: 'keys',
    message:
      "1:30: 'failover.failoverTimeout' must have a unit, such as 10s, got the bare number 180000. If you mean milliseconds, write 180s.",
  },
  {
    topology: 'verification: { readyTimeout: 500ms }',
    by: 'rules',
    message:
      "1:31: 'readyTimeout' must be whole seconds, at least 1, got 0.5 s. Use a value such as 5m, or remove it. It limits how long the Job waits for the topology.",
  },
  {
    topology: 'stopped: true\npersistence: { retention: { whenScaled: Delete } }',
    by: 'rules',
    message:
      "1:10: 'stopped' must not be set while 'persistence.retention.whenScaled' is Delete. Set that key to Retain. Otherwise, Kubernetes deletes all volumes when the servers stop.",
  },
  {
    topology: 'verification: { ttl: 1500ms }',
    by: 'rules',
    message:
      "1:22: 'ttl' must be whole seconds, at least 0, got 1.5 s. Use a value such as 1h, or remove it. Kubernetes does not accept fractions of a second.",
  },
  {
    topology: 'images: { node: "docker.io/library/node:24.24.0-slim" }',
    by: 'rules',
    message:
      "1:17: 'images.node' must contain Node.js 26 or newer, got 'docker.io/library/node:24.24.0-slim'. Choose a newer image, or remove the setting to use the default one.",
  },
  {
    topology: 'images: { redis: "docker.io/library/redis:7.2.11-alpine" }',
    by: 'rules',
    message:
      "1:18: 'images.redis' must contain redis 7.4 or newer in the durable profile, got 'docker.io/library/redis:7.2.11-alpine'. Choose a newer image, or remove the setting to use the default one.",
  },
  {
    topology: '{ profile: cache, images: { redis: "mirror.example.com:5000/redis:6" } }',
    by: 'rules',
    message:
      "1:36: 'images.redis' must contain redis 7.2 or newer in the cache profile, got 'mirror.example.com:5000/redis:6'. Choose a newer image, or remove the setting to use the default one.",
  },
  {
    topology: '{ engine: valkey, images: { redis: "valkey/valkey:7.2" } }',
    by: 'rules',
    message:
      "1:36: 'images.redis' must contain valkey 8.0 or newer in the durable profile, got 'valkey/valkey:7.2'. Choose a newer image, or remove the setting to use the default one.",
  },
  {
    topology: 'verification: { image: "gcr.io/distroless/nodejs22-debian12" }',
    by: 'rules',
    message:
      "1:24: 'verification.image' must contain Node.js 26 or newer, got 'gcr.io/distroless/nodejs22-debian12'. Choose a newer image, or remove the setting to use the default one.",
  },
  {
    topology: 'auth: { generated: { image: "node:20" } }',
    by: 'rules',
    message:
      "1:29: 'auth.generated.image' must contain Node.js 26 or newer, got 'node:20'. Choose a newer image, or remove the setting to use the default one.",
  },
  {
    topology: 'verification: { image: "node latest" }',
    by: 'rules',
    message:
      "1:24: 'verification.image' must be a valid image reference, got 'node latest'. Write it as registry.example.com/node:26.",
  },
  {
    topology: 'auth: { externalSecret: { store: { name: vault }, remoteKey: a, refreshInterval: 100ms } }',
    by: 'rules',
    message: "1:82: 'refreshInterval' must be whole seconds, got 0.1 s. Round it, or remove it to use 1h.",
  },
  {
    topology: `auth: none\nnetwork: open`,
    by: 'rules',
    message:
      "1:7: 'auth' must not be 'none' while 'network' is 'open'. Set a password, restrict access with 'network: { clients: {} }', or set 'allowInsecureAuth: true'. Otherwise, any client that reaches the servers could read and delete all data.",
  },
  {
    topology: 'auth: { secret: {}, sentinels: { secret: {} } }',
    by: 'keys',
    message: "1:42: 'auth.sentinels.secret.name' is required. Add it, as in secret: { name: sentinel-auth }",
  },
  {
    topology: 'auth: { secret: {}, sentinels: maybe }',
    by: 'keys',
    message: "1:32: 'auth.sentinels' must be none or { secret: … }, got 'maybe'",
  },
  {
    topology: 'auth: nope',
    by: 'keys',
    message:
      "1:7: 'auth' must be none, { secret: … }, { externalSecret: … }, { generated: … } or { literal: … }, got 'nope'; did you mean none?",
  },
  {
    topology: 'resources: { redis: { requests: { memory: 2Gi }, limits: { memory: 1Gi } } }',
    by: 'rules',
    message: "1:43: 'requests' must not exceed 'limits', got 2Gi and 1Gi. Increase the limit, or reduce the request.",
  },
  {
    topology: 'resources: { redis: { requests: { cpu: 2 }, limits: { cpu: 1 } } }',
    by: 'rules',
    message: "1:60: 'requests' must not exceed 'limits', got 2 and 1. Increase the limit, or reduce the request.",
  },
  {
    topology: 'resources: { sentinel: { memory: 128Mi, limits: { memory: 256Mi } } }',
    by: 'rules',
    message:
      "1:34: 'resources.sentinel.memory' must not be combined with a memory value in 'requests' or 'limits'. Remove the shorthand 'memory'.",
  },
  {
    topology: `memory: 1Gi\nresources: { redis: { limits: { memory: 2Gi } } }`,
    by: 'rules',
    message:
      "2:41: 'resources.redis.limits.memory' must equal 'memory', got 2Gi and 1Gi. Remove one of them. Both set the server's memory limit.",
  },
  {
    topology: 'resources: { agent: { limits: { memory: 32Mi } } }',
    by: 'rules',
    message:
      "1:41: 'resources.agent.limits.memory' must be at least 96Mi, got 32Mi. Increase it. The agent uses up to 64 MiB, and is OOM-killed at the limit.",
  },
  {
    topology: 'resources: { jobs: { memory: 10Mi } }',
    by: 'rules',
    message: "1:30: 'resources.jobs.memory' must be at least 96Mi, got 10Mi. Increase it. Node.js uses up to 64 MiB.",
  },
  {
    topology: 'maxmemory: 95%',
    by: 'rules',
    message:
      "1:12: 'maxmemory' must be 72Mi to 862Mi with 1Gi of memory, got 95% (972Mi). Remove it to use the default. With a higher value, a full server would be OOM-killed during a fork or a full sync. Besides the data, a server typically needs 32Mi for the replication backlog, 75Mi for client buffers, 220Mi for full syncs and copy-on-write, and 54Mi for the process.",
  },
  {
    topology: 'maxmemory: 10Mi',
    by: 'rules',
    message:
      "1:12: 'maxmemory' must be 72Mi to 862Mi with 1Gi of memory, got 10Mi (10Mi). Remove it to use the default. With a lower value, the replication backlog and client buffers would leave too little room for data.",
  },
  {
    topology: 'maxmemory: 0',
    by: 'keys',
    message:
      "1:12: 'maxmemory' must set a limit. Use a percentage or a size, such as 70% or 700Mi. Without a limit, a full server would be OOM-killed.",
  },
  {
    topology: 'maxmemory: most',
    by: 'keys',
    message: "1:12: 'maxmemory' must be a percentage such as 70% or a size such as 700Mi, got 'most'",
  },
  {
    topology: 'maxmemory: 2Gi',
    by: 'rules',
    message:
      "1:12: 'maxmemory' must be 72Mi to 862Mi with 1Gi of memory, got 2Gi (2048Mi). Remove it to use the default. With a higher value, a full server would be OOM-killed during a fork or a full sync. Besides the data, a server typically needs 32Mi for the replication backlog, 75Mi for client buffers, 220Mi for full syncs and copy-on-write, and 54Mi for the process.",
  },
  {
    topology: 'redisConfig: { maxmemory: 1gb }',
    by: 'rules',
    message:
      "1:27: 'redisConfig' must not set 'maxmemory', which is managed for you. Set the top-level 'maxmemory' instead, which is checked against 'memory'.",
  },
  {
    topology: 'redisConfig: { requirepass: x }',
    by: 'rules',
    message: "1:29: 'redisConfig' must not set 'requirepass', which is managed for you. Set 'auth' instead.",
  },
  {
    topology: 'redisConfig: { save: "900 1" }',
    by: 'rules',
    message:
      "1:22: 'redisConfig' must not set 'save', which is managed for you. Set 'persistence.snapshots.save' instead.",
  },
  {
    topology: 'redisConfig: { appendonly: "no" }',
    by: 'rules',
    message:
      "1:28: 'redisConfig' must not set 'appendonly', which is managed for you. Set 'persistence: { appendOnly: {} }' or 'persistence: none' instead.",
  },
  {
    topology: 'redisConfig: { databases: 1 }',
    by: 'rules',
    message:
      "1:27: 'redisConfig' must not set 'databases', which is managed for you. A topology has the standard 16 databases. With more, servers with default settings could not load its data.",
  },
  {
    topology: 'redisConfig: { replica-priority: 1 }',
    by: 'rules',
    message:
      "1:34: 'redisConfig' must not set 'replica-priority', which is managed for you. The agent adjusts it so that a replica without data is never promoted.",
  },
  {
    topology: 'redisConfig: { Hz: 10 }',
    by: 'rules',
    message: "1:20: 'redisConfig' must contain lower-case directive names, got 'Hz'. Write the name as in redis.conf.",
  },
  {
    topology: 'redisConfig: { hz: { a: 1 } }',
    by: 'keys',
    message: "1:20: 'redisConfig.hz' must be a redis.conf value or a list of values, got keys (a)",
  },
  {
    topology: `redisConfig: { rename-command: ['CONFIG ""'] }`,
    by: 'rules',
    message: `1:32: 'redisConfig.rename-command' must not rename or disable CONFIG, got 'CONFIG ""'. Remove this entry. The topology itself needs the command.`,
  },
  {
    topology: 'redisConfig: [a]',
    by: 'keys',
    message:
      "1:14: 'redisConfig' must be a mapping of directives such as { notify-keyspace-events: Ex, slowlog-max-len: 512 }, got a list",
  },
  {
    topology: 'modules: [rejson]',
    by: 'keys',
    message:
      "1:11: 'modules.0' must be redisbloom, redisearch, redisjson, redistimeseries or an absolute path such as /usr/lib/valkey/libjson.so, got 'rejson'; did you mean redisjson?",
  },
  {
    topology: 'modules: [/opt/a b.so]',
    by: 'keys',
    message:
      "1:11: 'modules.0' must be redisbloom, redisearch, redisjson, redistimeseries or an absolute path such as /usr/lib/valkey/libjson.so, got '/opt/a b.so'",
  },
  {
    topology: 'modules: [redisjson, /usr/local/lib/redis/modules/rejson.so]',
    by: 'rules',
    message:
      "1:10: 'modules' must not contain duplicates, got 'redisjson, /usr/local/lib/redis/modules/rejson.so'. List each module once.",
  },
  {
    topology: 'migrateFrom: { sentinels: { hosts: [old], user: sentinel } }',
    by: 'rules',
    message:
      "1:49: 'migrateFrom.sentinels.user' needs a password. Set 'migrateFrom.sentinels.password' to the Secret that holds it, or remove the user.",
  },
  {
    topology: 'modules: redisjson',
    by: 'keys',
    message: "1:10: 'modules' must be a list such as [redisjson, redisearch], got 'redisjson'",
  },
  {
    topology: `engine: valkey\nmodules: [redisjson]`,
    by: 'rules',
    message: `2:10: 'modules' must contain only paths with valkey ${VALKEY_VERSION} (docker.io/valkey/valkey:${VALKEY_VERSION}), got redisjson. Use Redis 8.0 or newer, or set 'images.redis' to an image with the module and list its absolute path. Older Redis images and Valkey images do not include these modules.`,
  },
  {
    topology: `engine: { redis: "7.4" }\nmodules: [redisjson]`,
    by: 'rules',
    message:
      "2:10: 'modules' must contain only paths with redis 7.4 (docker.io/library/redis:7.4), got redisjson. Use Redis 8.0 or newer, or set 'images.redis' to an image with the module and list its absolute path. Older Redis images and Valkey images do not include these modules.",
  },
  {
    topology: 'persistence: { snapshots: { save: ["900"] } }\nprofile: async',
    by: 'rules',
    message: `1:36: 'save' must be a number of seconds and a number of changes, each at least 1, got '900'. Write it as "900 1".`,
  },
  {
    topology: 'persistence: { snapshots: { save: [] } }\nprofile: async',
    by: 'rules',
    message:
      "1:35: 'save' must contain at least one rule. Remove it to use the Redis defaults, or remove 'snapshots'. Without a rule, no snapshots are taken.",
  },
  {
    topology: 'persistence: { snapshots: { save: 900 1 } }',
    by: 'keys',
    message: `1:35: 'persistence.snapshots.save' must be a list such as ["900 1"], got '900 1'`,
  },
  {
    topology: 'persistence: { retention: { whenDeleted: Keep } }',
    by: 'keys',
    message: "1:42: 'persistence.retention.whenDeleted' must be Retain or Delete, got 'Keep'",
  },
  {
    topology: 'persistence: { claim: { labels: { a: b c } } }',
    by: 'rules',
    message:
      "1:38: 'persistence.claim.labels' must have values of at most 63 letters, digits, hyphens, dots and underscores, got 'b c'. Change the value, or make it an annotation.",
  },
  {
    topology: `profile: durable\npersistence: { snapshots: {} }`,
    by: 'rules',
    message:
      "2:14: 'persistence' must have an append-only file in the durable profile. Add 'appendOnly: {}', or set 'profile: async'. With snapshots only, writes since the last snapshot could be lost.",
  },
  {
    topology: 'pod: { tolerations: [{ operator: Equal }] }',
    by: 'rules',
    message:
      "1:22: 'tolerations' must use the operator Exists if there is no 'key', got 'Equal'. Add a 'key', or set 'operator: Exists' to tolerate all taints.",
  },
  {
    topology: 'pod: { tolerations: [{ key: a, operator: Exists, value: b }] }',
    by: 'rules',
    message:
      "1:22: 'tolerations' must not have a 'value' with the operator Exists, got 'b'. Remove 'value', or set 'operator: Equal'.",
  },
  {
    topology: 'pod: { tolerations: [{ key: a, tolerationSeconds: 5 }] }',
    by: 'rules',
    message:
      "1:51: 'tolerationSeconds' must be used with the effect NoExecute, got 'no effect'. Set 'effect: NoExecute'.",
  },
  {
    topology: 'pod: { tolerations: { key: a } }',
    by: 'keys',
    message: "1:21: 'pod.tolerations' must be a list such as [{ key: dedicated, operator: Exists }], got keys (key)",
  },
  {
    topology: 'pod: { imagePullSecrets: [My Secret] }',
    by: 'rules',
    message:
      "1:27: 'imagePullSecrets' must be a valid Kubernetes name, got 'My Secret'. Use lower-case letters, digits, hyphens and dots.",
  },
  {
    topology: 'pod: { securityContext: { runAsUser: 0 } }',
    by: 'rules',
    message:
      "1:38: 'runAsUser' must be a whole number from 1 to 2147483647, got '0'. Remove it to use the default. Pods must not run as root.",
  },
  {
    topology: 'pod: { securityContext: off }',
    by: 'keys',
    message: "1:25: 'pod.securityContext' must be none or { runAsUser: … }, got 'off'",
  },
  {
    topology: 'pod: { terminationGracePeriod: 10s }',
    by: 'rules',
    message:
      "1:32: 'terminationGracePeriod' must be whole seconds from 45 to 3600 s, got 10 s. Remove it to use 60s. A terminating master first does a switchover, and then needs up to 35 s to wait for its replicas and write to disk.",
  },
  {
    topology: 'pod: { labels: { app.kubernetes.io/name: x } }',
    by: 'rules',
    message:
      "1:42: 'pod.labels' must not contain a label that the topology's selectors use, got 'app.kubernetes.io/name'. Choose another key.",
  },
  {
    topology: 'pod: { affinity: { nodeAffinity: { required: {} } } }',
    by: 'keys',
    message: "1:36: 'pod.affinity.nodeAffinity.required' is unknown here",
  },
  {
    topology: 'pod: { schedulerName: My Scheduler }',
    by: 'rules',
    message:
      "1:23: 'schedulerName' must be a valid Kubernetes name, got 'My Scheduler'. Use lower-case letters, digits, hyphens and dots.",
  },
  {
    topology: 'pod: { serviceAccountName: A_B }',
    by: 'rules',
    message:
      "1:28: 'serviceAccountName' must be a valid Kubernetes name, got 'A_B'. Use lower-case letters, digits, hyphens and dots.",
  },
  {
    topology: 'pod: { sidecars: [] }',
    by: 'keys',
    message: "1:8: 'pod.sidecars' is unknown here",
  },
  {
    topology: 'spread: { nodes: never }',
    by: 'keys',
    message: "1:18: 'spread.nodes' must be required or preferred, got 'never'",
  },
  {
    topology: 'spread: hard',
    by: 'keys',
    message: "1:9: 'spread' must be required, preferred or { nodes: … }, got 'hard'",
  },
  {
    topology: 'network: { dns: public }',
    by: 'keys',
    message: "1:17: 'network.dns' must be any or cluster, got 'public'",
  },
  {
    topology: 'network: { dns: [{}] }',
    by: 'rules',
    message: "1:18: 'network.dns.0' must have either an ipBlock or selectors",
  },
  {
    topology: 'network: { from: [{ cidr: 10.0.0.0/8 }] }',
    by: 'keys',
    message: "1:21: 'network.from.0.cidr' is unknown here",
  },
  {
    topology: 'network: { from: 10.0.0.0/8 }',
    by: 'keys',
    message:
      "1:18: 'network.from' must be a list such as [{ namespaceSelector: { matchLabels: { team: shop } } }], got '10.0.0.0/8'",
  },
  {
    topology: 'network: { metrics: {} }',
    by: 'rules',
    message:
      "1:21: 'metrics' must list the namespaces or peers that may scrape the metrics. Add the namespace of Prometheus with 'metrics: { namespaces: [monitoring] }', or remove it.",
  },
  {
    topology: 'network: { metrics: { from: [{ namespace: monitoring }] } }',
    by: 'keys',
    message: "1:32: 'network.metrics.from.0.namespace' is unknown here",
  },
  {
    topology: 'network: { metrics: { namespaces: [Monitoring] } }',
    by: 'rules',
    message:
      "1:36: 'namespaces' must contain namespace names, got 'Monitoring'. List each namespace by name. Patterns are not supported.",
  },
  {
    topology: 'metrics: true',
    by: 'keys',
    message: "1:10: 'metrics' must be a mapping such as metrics: { exporter: true }, got true",
  },
  {
    topology: 'metrics: { enabled: true }',
    by: 'keys',
    message: "1:12: 'metrics.enabled' is unknown here",
  },
  {
    topology: 'metrics: { serviceMonitor: { enabled: true } }',
    by: 'keys',
    message: "1:12: 'metrics.serviceMonitor' is unknown here",
  },
  {
    topology: 'metrics: { prometheusRule: { enabled: true } }',
    by: 'keys',
    message: "1:12: 'metrics.prometheusRule' is unknown here",
  },
  {
    topology: 'metrics: { exporter: redis_exporter }',
    by: 'keys',
    message: "1:22: 'metrics.exporter' must be true, false or { sentinels: … }, got 'redis_exporter'",
  },
  {
    topology: 'metrics: { exporter: { image: x/y } }',
    by: 'keys',
    message: "1:24: 'metrics.exporter.image' is unknown here",
  },
  {
    topology: 'metrics: { exporter: { resources: {} } }',
    by: 'keys',
    message: "1:24: 'metrics.exporter.resources' is unknown here",
  },
  {
    topology: 'metrics: { monitor: PodMonitor }',
    by: 'keys',
    message: "1:21: 'metrics.monitor' must be true, false or { kind: … }, got 'PodMonitor'",
  },
  {
    topology: 'metrics: { monitor: { interval: 30 } }',
    by: 'keys',
    message: "1:33: 'metrics.monitor.interval' must have a unit, such as 30s, got the bare number 30",
  },
  {
    topology: 'metrics: { monitor: { interval: 10m } }',
    by: 'rules',
    message:
      "1:33: 'interval' must be whole seconds from 1 to 120 s, got 600 s. Use a value such as 30s. Prometheus treats a series as stale after 5 minutes, so two intervals must fit in that time in case a scrape fails.",
  },
  {
    topology: 'metrics: { monitor: { interval: 1500ms } }',
    by: 'rules',
    message: "1:33: 'interval' must be whole seconds from 1 to 120 s",
  },
  {
    topology: 'metrics: { monitor: { labels: { release: "kube prometheus" } } }',
    by: 'rules',
    message:
      "1:42: 'metrics.monitor.labels' must have values of at most 63 letters, digits, hyphens, dots and underscores, got 'kube prometheus'",
  },
  {
    topology: 'resources: { exporter: { memory: 16Mi } }',
    by: 'rules',
    message:
      "1:34: 'resources.exporter.memory' must be at least 32Mi, got 16Mi. Increase it. The exporter uses up to 25 MiB, and its pod is not ready while it restarts after an OOM kill.",
  },
  {
    topology: 'images: { exporter: "redis exporter" }',
    by: 'rules',
    message:
      "1:21: 'images.exporter' must be a valid image reference, got 'redis exporter'. Write it as registry.example.com/name:tag.",
  },
  {
    topology: 'network: { clients: any, from: [{ podSelector: {} }] }',
    by: 'rules',
    message:
      "1:32: 'from' must not be set if all clients are allowed, because it would have no effect. Remove it, or restrict 'clients'.",
  },
  {
    topology: 'access: { master: yes please }',
    by: 'keys',
    message: "1:19: 'access.master' must be true, false or { type: … }, got 'yes please'",
  },
  {
    topology: 'access: { sentinel: { replicas: 3 } }',
    by: 'keys',
    message: "1:23: 'access.sentinel.replicas' is unknown here",
  },
  {
    topology: 'access: { sentinel: true }',
    by: 'keys',
    message: "1:21: 'access.sentinel' must be a mapping such as sentinel: { annotations: { team: shop } }, got true",
  },
  {
    topology: 'access: { primary: true }',
    by: 'keys',
    message: "1:11: 'access.primary' is unknown here",
  },
  {
    topology: 'access: { master: { type: NodePort, externalTrafficPolicy: Local } }\nallowPlainText: true',
    by: 'keys',
    message: "1:37: 'access.master.externalTrafficPolicy' is unknown here",
  },
  {
    topology: 'access: { master: { nodePort: 30001 } }',
    by: 'rules',
    message:
      "1:31: 'access.master.nodePort' must not be set for a ClusterIP Service, got '30001'. Set 'type: NodePort', or remove 'nodePort'.",
  },
  {
    topology: 'access: { sentinel: { type: LoadBalancer } }',
    by: 'keys',
    message: "1:23: 'access.sentinel.type' is unknown here",
  },
  {
    topology: 'access: { master: { type: NodePort, nodePort: 26379 } }\nallowPlainText: true',
    by: 'rules',
    message:
      "1:47: 'access.master.nodePort' must be from 30000 to 32767, got '26379'. Choose a port in this range, or remove 'nodePort' to let Kubernetes choose.",
  },
  {
    topology: 'access: { read: { type: NodePort, loadBalancerClass: tailscale } }\nallowPlainText: true',
    by: 'rules',
    message:
      "1:54: 'access.read.loadBalancerClass' must not be set for a NodePort Service, got 'tailscale'. Set 'type: LoadBalancer', or remove 'loadBalancerClass'.",
  },
  {
    topology: 'access: { master: { loadBalancerSourceRanges: [10.0.0.0/8] } }',
    by: 'rules',
    message:
      "1:47: 'access.master.loadBalancerSourceRanges' must not be set for a ClusterIP Service, got '10.0.0.0/8'. Set 'type: LoadBalancer', or remove 'loadBalancerSourceRanges'.",
  },
  {
    topology: 'access: { master: { type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.1] } }\nallowPlainText: true',
    by: 'rules',
    message:
      "1:68: 'access.master.loadBalancerSourceRanges' must contain CIDR blocks, got '10.0.0.1'. Write a range as 10.0.0.0/8, and a single address as 10.0.0.1/32.",
  },
  {
    topology:
      'access: { master: { type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/33] } }\nallowPlainText: true',
    by: 'rules',
    message:
      "1:68: 'access.master.loadBalancerSourceRanges' must contain CIDR blocks, got '10.0.0.0/33'. Write a range as 10.0.0.0/8, and a single address as 10.0.0.1/32.",
  },
  {
    topology: 'access: { master: { type: LoadBalancer, loadBalancerClass: "AWS NLB" } }\nallowPlainText: true',
    by: 'rules',
    message:
      "1:60: 'access.master.loadBalancerClass' must have the format of a label key, got 'AWS NLB'. Use a name such as service.k8s.aws/nlb.",
  },
  {
    topology: 'access: { master: { replicas: 0 } }',
    by: 'rules',
    message:
      "1:31: 'access.master.replicas' must be a whole number from 1 to 20, got '0'. Remove it to use the default of 2, so that one proxy serves while the other is replaced. The number is limited because each proxy connects to every agent.",
  },
  {
    topology: 'access: { master: { replicas: 2 }, read: { replicas: 3 } }',
    by: 'rules',
    message:
      "1:54: 'access.read.replicas' must equal 'access.master.replicas', got '3 and 2'. Remove one of them. The same proxies serve both Services.",
  },
  {
    topology:
      'access: { master: { type: NodePort, nodePort: 30001 }, read: { type: NodePort, nodePort: 30001 } }\nallowPlainText: true',
    by: 'rules',
    message:
      "1:90: 'access.read.nodePort' must differ from 'access.master.nodePort', got '30001'. Choose another port, or remove 'nodePort'.",
  },
  {
    topology: 'access: { sentinel: { annotations: { "a b": c } } }',
    by: 'rules',
    message: "1:45: 'access.sentinel.annotations' must",
  },
  {
    topology: 'images: { haproxy: "HAProxy:3" }',
    by: 'rules',
    message:
      "1:20: 'images.haproxy' must be a valid image reference, got 'HAProxy:3'. Write it as registry.example.com/name:tag.",
  },
  {
    topology: 'resources: { proxy: { memory: 32Mi } }',
    by: 'rules',
    message:
      "1:31: 'resources.proxy.memory' must be at least 64Mi, got 32Mi. Increase it. HAProxy uses up to 32 MiB plus 40 KiB per client, so this size allows 0 clients.",
  },
  {
    topology: 'network: closed',
    by: 'keys',
    message: "1:10: 'network' must be open, none or { clients: … }, got 'closed'",
  },
  {
    topology: 'labels: { <<: *none }',
    by: 'yaml',
    message: '1:15: the alias *none is undefined. Add the anchor &none to an earlier value.',
  },
  { topology: '<<: 3', by: 'yaml', message: "1:1: '<<' must refer to a mapping or a list of mappings" },
];
