# Converted from the values of the official Valkey chart.
# Defaults that differ:
# - the Sentinels run in the servers' pods; the chart gave them separate pods
# - each server needs a node of its own; `spread: preferred` lets servers share a node
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
servers: 5
engine: valkey
memory: 2Gi
maxmemoryPolicy: allkeys-lru
# As in the old installation, a failover can lose acknowledged writes. `durable` loses none, but does not fit
# the converted `maxmemoryPolicy`.
profile: async
persistence: { size: 20Gi, storageClass: gp3 }
auth: { secret: { name: valkey-users, key: default }, sentinels: none }
metrics: { exporter: true }

# Not converted:
# - auth.aclUsers.reports: add each user to 'auth.users', as "Users" in docs/security.md describes
