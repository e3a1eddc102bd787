# Converted from the values of the official Valkey chart.
# Defaults that differ:
# - the memory limit of a server is 1Gi (`memory`); the chart set no limit
# - each server needs a node of its own; `spread: preferred` lets servers share a node
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
servers: 5
engine: { valkey: 8.1.13 }
# No acknowledged write is lost, but a write now waits for a disk and a replica. `async` replies without
# waiting, as the old installation did.
profile: durable
persistence: { size: 5Gi }
auth: { secret: {} }
tls: { secret: { name: valkey-tls, keys: { certificate: server.crt, key: server.key } } }
access: { master: true }

# Not converted:
# - auth.aclUsers.default.password: passwords in plain text are not copied; create a Secret with the commands
#   that `convert` prints
