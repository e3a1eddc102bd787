# Converted from objects of Opstree's operator.
# Defaults that differ:
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
masterName: main
resources:
  sentinel: { limits: { memory: 128Mi } }
  redis: { requests: { cpu: 101m }, limits: { cpu: 101m } }
maxmemoryPolicy: allkeys-lru
redisConfig: { slowlog-max-len: 158 }
# As in the old installation, a failover can lose acknowledged writes. `durable` loses none, but does not fit
# the converted `maxmemoryPolicy`.
profile: async
# The size was raised from 1Gi, because an AOF rewrite needs a volume twice as large as `memory`.
persistence: { size: 2Gi }
failover: { downAfter: 10s }
auth: { secret: { name: redis-secret }, sentinels: none }

# Not converted:
# - RedisReplication.metadata.name, RedisSentinel.metadata.name: the topology is named after its file; if it
#   shares a namespace with the old Redis, choose a different name so that the Services do not collide
# - RedisSentinel.spec.redisSentinelConfig.redisReplicationName: not needed: the Sentinels are part of the
#   topology
# - RedisSentinel.spec.kubernetesConfig.image: not needed: the Sentinels use the image of the servers
# - RedisReplication.spec.kubernetesConfig.image: 7.0.12 is older than the oldest supported version; the
#   default version is used; set 'engine' to choose another
# - ConfigMap redis-further: this object does not need to be converted, and can stay as it is
