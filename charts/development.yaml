# yaml-language-server: $schema=../docs/topology.schema.json
# A small topology for a laptop or a test cluster. Its password is in this file, so do not use it in production.
#
# The file name is the topology's name, and the prefix of every object's name. `npm run synth` writes the manifests to
# dist/development/. `npm run rehearse` runs the topology as local processes, without Kubernetes.

# These are the defaults: Redis, and three servers (one master and two replicas), each with a Sentinel in its pod.
engine: redis
servers: 3

# The memory of each server. docs/sizing.md shows how much data it holds.
memory: 256Mi

# A literal password is readable in the manifests, so it has to be allowed explicitly.
allowInsecureAuth: true
auth:
  literal: development

# Lets servers share a node, because a laptop's cluster has only one node.
spread: preferred

# The data is stored on volumes, so that restarts behave as they do in production.
persistence:
  size: 1Gi

# A Job that connects like an application and checks that the topology is healthy. To wait for it after `kubectl apply`:
#   kubectl wait job --for=condition=complete --timeout=10m -l cdk8s-redis-sentinel/topology=development
# That command times out on a Job that has failed, so delete such a Job before you apply again.
verification: true
