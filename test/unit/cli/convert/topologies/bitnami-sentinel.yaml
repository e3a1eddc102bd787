# Converted from the values of Bitnami's Redis chart.
# Defaults that differ:
# - the memory limit of a server is 1Gi (`memory`); the chart's limit was 192Mi, or none in older versions
# - failover starts when the master has not replied for 3s; the chart waited 60s
# - each server needs its own node; set `spread: preferred` for soft anti-affinity, as in the chart
# - FLUSHALL and FLUSHDB are enabled; the chart disabled them
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
masterName: redis-master
# As in the old installation, a failover can lose acknowledged writes. `durable` loses none, but does not fit
# the converted `persistence`.
profile: async
persistence: none
auth: none
network: { metrics: { namespaces: [monitoring] } }
metrics: { exporter: true, monitor: { kind: ServiceMonitor, interval: 1m } }

# Not converted:
# - auth.sentinel: `auth.enabled` is false, so the key had no effect
# - sentinel.getMasterTimeout, sentinel.startupProbe: no equivalent is known; check what the key does in the
#   chart, and look for a setting with `cdk8s-redis-sentinel explain`
# - sentinel.persistence: not needed: a Sentinel keeps its state on the volume of the server in its pod
