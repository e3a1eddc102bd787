# Converted from the values of Bitnami's Valkey chart.
# Defaults that differ:
# - failover starts when the master has not replied for 3s; the chart waited 60s
# - each server needs its own node; set `spread: preferred` for soft anti-affinity, as in the chart
# - FLUSHALL and FLUSHDB are enabled; the chart disabled them
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
masterName: primary
servers: 2
# An even number of servers needs separate Sentinel pods. With `servers: 3`, Sentinels run in the server pods.
sentinels: { separate: { count: 3 } }
engine: { valkey: 8.1.3 }
# As in the old installation, a failover can lose acknowledged writes. `durable` loses none, but does not fit
# the converted `sentinels`.
profile: async
writeSafety: { minReplicasToWrite: 0 }
auth: none

# Not converted:
# - replica.resources.limits.memory: several keys map to the same topology setting; the value of
#   primary.resources.limits.memory was used
# - image.repository: the official image is used; set 'registry' to pull it from a mirror
