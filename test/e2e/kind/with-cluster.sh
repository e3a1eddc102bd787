#!/bin/sh
# Usage: with-cluster.sh COMMAND…
#
# Creates a kind cluster, runs COMMAND with the variables that describe the cluster, and deletes the cluster. IMAGES is
# not set, so the nodes pull the images that the manifests name. This script has not been run against kind.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
KUBECONFIG=$(mktemp)
export KUBECONFIG FAULTS="$here/node-faults.sh"

trap 'kind delete cluster --name redis-tests; rm -f "$KUBECONFIG"' EXIT
kind create cluster --config "$here/cluster.yaml" --wait 5m
# The tests' deadlines leave no time for a node to pull an image.
images=$(sed -n "s/^  [a-z]*: '\(.*\)',$/\1/p" "$here/../../../src/contract/versions/images.ts")
for node in $(kind get nodes --name redis-tests); do
  for image in $images; do docker exec "$node" crictl pull "$image"; done
done
# The faults of the catalogue that delay packets need Python on the nodes.
if [ -n "${FAULT_PROFILES:-}" ]; then
  for node in $(kind get nodes --name redis-tests); do
    docker exec "$node" sh -c 'apt-get -qq update && apt-get -qq install --yes python3'
  done
fi

# A shell handles signals only while the command runs in the background.
"$@" &
trap 'kill $!' INT TERM
wait $!
