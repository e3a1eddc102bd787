# Converted from the values of Bitnami's Redis chart.
# Defaults that differ:
# - each server needs its own node; set `spread: preferred` for soft anti-affinity, as in the chart
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
namespace: caches
clusterDomain: example.local
labels: { team: shop }
annotations: { contact: shop@example.com }
servers: 5
quorum: 4
engine: { redis: 7.4.2 }
registry: mirror.example.com
memory: 2Gi
resources:
  sentinel: { memory: 256Mi, cpu: 60m }
  redis: { requests: { cpu: 250m, memory: 1Gi }, limits: { cpu: 1 } }
maxmemory: 1Gi
maxmemoryPolicy: allkeys-lfu
redisConfig: { rename-command: ["FLUSHALL \"\""], maxclients: 5000 }
# As in the old installation, a failover can lose acknowledged writes. `durable` loses none, but does not fit
# the converted `maxmemoryPolicy`.
profile: async
persistence:
  size: 20Gi
  storageClass: fast
  claim: { labels: { backup: daily }, annotations: { a.example/b: c } }
  retention: { whenScaled: Delete, whenDeleted: Retain }
  snapshots: { save: [900 1, 300 10] }
  appendOnly: { fsync: always }
failover: { downAfter: 10s, failoverTimeout: 30s, parallelSyncs: 2 }
auth: { secret: { name: shop-auth, key: redis }, sentinels: none }
tls:
  secret: { name: redis-tls, keys: { certificate: cert.pem, key: key.pem, ca: ca.pem } }
  clients: required
network:
  from: [{ namespaceSelector: { matchLabels: { team: shop } }, podSelector: { matchLabels: { app: web } } }]
access: { sentinel: { annotations: { team: shop } }, master: true }
pod:
  nodeSelector: { disk: ssd }
  tolerations: [{ key: data, operator: Exists }]
  affinity:
    nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: {} }] }
  priorityClassName: high
  labels: { tier: cache }
  annotations: { sidecar.istio.io/inject: "false" }
  terminationGracePeriod: 90s
  imagePullSecrets: [pull]
  serviceAccountName: redis

# Not converted:
# - replica.resources.limits.ephemeral-storage: not needed: the pods write only to their volumes
# - replica.podAntiAffinityPreset: unchanged from the chart's default, so not converted; the topology's
#   default applies
# - replica.disableCommands (CONFIG): CONFIG cannot be renamed or disabled, because the topology itself uses
#   it
# - fullnameOverride: the topology is named after its file; if it shares a namespace with the old Redis,
#   choose a different name so that the Services do not collide
# - commonConfiguration (databases): A topology has the standard 16 databases. With more, servers with default
#   settings could not load its data.
# - global.storageClass: several keys map to the same topology setting; the value of
#   replica.persistence.storageClass was used
# - image.registry, image.repository: the official image is used; set 'registry' to pull it from a mirror
