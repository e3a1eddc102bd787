# Converted from the values of Bitnami's Redis chart.
# Defaults that differ:
# - the memory limit of a server is 1Gi (`memory`); the chart's limit was 192Mi, or none in older versions
# - failover starts when the master has not replied for 3s; the chart waited 60s
# - each server needs its own node; set `spread: preferred` for soft anti-affinity, as in the chart
# - FLUSHALL and FLUSHDB are enabled; the chart disabled them
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
# No acknowledged write is lost, but a write now waits for a disk and a replica. `async` replies without
# waiting, as the old installation did.
profile: durable
auth: none
access: { master: true }

# Not converted:
# - image, postgresql: outside the section that was converted
