# Made from the values of Bitnami's chart of Valkey.
# What is different here by default:
# - a master is replaced when it is silent for 3s; the chart waited 60s
# - no two servers share a node; the chart only preferred it: `spread: preferred`
# - FLUSHALL and FLUSHDB work; the chart disabled them
# - only pods with the label redis-sentinel.cdk8s.io/client-cache: "true" may connect
masterName: primary
servers: 2
# With an even number of servers they need pods of their own; `servers: 3` has them beside the servers.
sentinels: { separate: { count: 3 } }
engine: { valkey: 8.1.3 }
writeSafety: { minReplicasToWrite: 0 }
auth: none

# Not taken:
# - replica.resources.limits.memory: there is one for all of them here, and that of
#   primary.resources.limits.memory was taken
# - image.repository: the official image is used here; from a mirror it comes with 'registry'
