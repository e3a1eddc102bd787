# Converted from the values of Bitnami's Redis chart.
# Defaults that differ:
# - the memory limit of a server is 1Gi (`memory`); the chart's limit was 192Mi, or none in older versions
# - failover starts when the master has not replied for 3s; the chart waited 60s
# - each server needs its own node; set `spread: preferred` for soft anti-affinity, as in the chart
# - FLUSHALL and FLUSHDB are enabled; the chart disabled them
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
namespace: database
# No acknowledged write is lost, but a write now waits for a disk and a replica. `async` replies without
# waiting, as the old installation did.
profile: durable
auth: { secret: { name: redis-password, key: redis-password } }

# Not converted:
# - resources: the chart ignores this key at the top level; set 'memory' and 'resources: { redis: … }'
# - readynessProbe: no equivalent is known; check what the key does in the chart, and look for a setting with
#   `cdk8s-redis-sentinel explain`
# - HelmRelease redis: this object installs the old chart; delete it after the migration
