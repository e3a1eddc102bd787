# yaml-language-server: $schema=../docs/topology.schema.json
# A topology for data that must not be lost. The default profile loses no acknowledged write. If no server is certain
# to have every such write, the topology waits until one returns, or for a manual promotion.
profile: durable

engine: redis
memory: 1Gi

# The Secret with the password. It must exist before the pods start. To create it:
#   kubectl create secret generic production-auth --from-literal=password="$(openssl rand -hex 32)"
# Alternatives: `generated: {}` (a Job creates the Secret) and `externalSecret` (External Secrets Operator).
auth:
  secret: { name: production-auth, key: password }

# Each server's volume. Allow at least four times `memory`, for a rewrite of the append-only file and for one kept copy
# of old data.
persistence:
  size: 8Gi

# Runs each server on a different node, so that a node failure affects only one server. With fewer than three nodes,
# some pods stay pending.
spread: required

verification: true
