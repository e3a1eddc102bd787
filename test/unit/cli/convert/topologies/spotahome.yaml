# Converted from an object of Spotahome's operator.
# Defaults that differ:
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
namespace: caches
labels: { team: shop }
servers: 2
# An even number of servers needs separate Sentinel pods. With `servers: 3`, Sentinels run in the server pods.
sentinels: { separate: { count: 3 } }
engine: { redis: 7.4.1-alpine }
memory: 500Mi
resources:
  sentinel: { requests: { cpu: 100m }, limits: { memory: 128Mi } }
  redis: { requests: { memory: 100Mi }, limits: { cpu: 400m } }
maxmemory: 300Mi
redisConfig: { tcp-keepalive: 0, rename-command: ["KEYS \"\""] }
# As in the old installation, a failover can lose acknowledged writes. `durable` loses none, but does not fit
# the converted `sentinels`.
profile: async
persistence: { storageClass: fast, size: 5Gi }
writeSafety: { minReplicasToWrite: 0 }
failover: { downAfter: 2s, failoverTimeout: 3s }
auth: { secret: { name: redis-auth }, sentinels: none }
metrics: { exporter: true }

# Not converted:
# - RedisFailover.metadata.name: the topology is named after its file; if it shares a namespace with the old
#   Redis, choose a different name so that the Services do not collide
# - RedisFailover.spec.redis.customConfig (replica-priority): The agent adjusts it so that a replica without
#   data is never promoted.
# - RedisFailover.spec.redis.storage.persistentVolumeClaim.metadata.name: not needed: PVCs are named after the
#   pods
# - RedisFailover.spec.redis.exporter.image: the official redis_exporter image is used; to change it, set
#   'images: { exporter: … }'
# - RedisFailover.spec.redis.extraContainers: no equivalent is known; check what the key does in the chart,
#   and look for a setting with `cdk8s-redis-sentinel explain`
