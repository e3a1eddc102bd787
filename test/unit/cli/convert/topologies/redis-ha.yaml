# Converted from the values of the redis-ha chart.
# Defaults that differ:
# - FLUSHALL and FLUSHDB are enabled; the chart disabled them
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
masterName: main
engine: { redis: 7.2.4-alpine, image: public.ecr.aws/docker/library/redis }
memory: 700Mi
resources: { proxy: { requests: { cpu: 100m } }, redis: { cpu: 200m } }
redisConfig: { notify-keyspace-events: AKE }
# As in the old installation, a failover can lose acknowledged writes. `durable` loses none, but does not fit
# the converted `engine`.
profile: async
persistence: { size: 10Gi, appendOnly: {}, snapshots: { save: [60 1] } }
failover: { downAfter: 5s }
auth: { secret: { name: redis, key: auth }, sentinels: none }
# Replace `monitoring` with the namespace of your Prometheus.
network: { metrics: { namespaces: [monitoring] } }
metrics: { exporter: true, monitor: { kind: ServiceMonitor, labels: { release: prometheus } } }
access: { master: { replicas: 3 }, read: true }
spread: preferred

# Not converted:
# - redis.terminationGracePeriodSeconds, redis.disableCommands, redis.config.maxmemory,
#   redis.config.maxmemory-policy, redis.config.min-replicas-to-write, sentinel.config.failover-timeout,
#   sentinel.config.parallel-syncs: unchanged from the chart's default, so not converted; the topology's
#   default applies
# - splitBrainDetection: no equivalent is known; check what the key does in the chart, and look for a setting
#   with `cdk8s-redis-sentinel explain`
