# yaml-language-server: $schema=../docs/topology.schema.json
# For a laptop or a test cluster: everything as in production but small, and with a password that is no secret.
#
# The name of the file is the topology's name; every object's name begins with it. `npm run synth` makes
# dist/development/ of this; `npm run rehearse` runs it on this machine without Kubernetes.

# Three servers (one master, two replicas) with a Sentinel beside each are the default, as is Redis.
engine: redis
servers: 3

# The memory of each server. docs/sizing.md shows how much data it holds.
memory: 256Mi

# A literal password is readable in the manifests, so it has to be allowed explicitly.
allowInsecureAuth: true
auth:
  literal: development

# Two servers may share a node, since a laptop's cluster has only one.
spread: preferred

# The data is on a volume, as in production, so that a restart behaves the same.
persistence:
  size: 1Gi

# A Job that tries everything out, as an application would. To wait for it after `kubectl apply`:
#   kubectl wait job --for=condition=complete --timeout=10m -l app.kubernetes.io/component=verification
verification: true
