#!/bin/sh
# Usage: node-faults.sh crash|start|isolate|heal N
#
# The FAULTS command for the kind cluster in cluster.yaml. It has not been run against kind.
#   crash    Kills worker N with its kubelet and all its pods. The host's page cache survives, unlike in a power cut.
#   start    Starts the worker again, with its volumes.
#   isolate  Drops all packets between the worker's pods and other nodes. The kubelet stays reachable, because the tests
#            control the isolated clients through `kubectl exec`.
#   heal     Removes the isolation.
set -eu

usage() {
  echo "usage: node-faults.sh crash|start|isolate|heal N, where N is 1, 2 or 3" >&2
  exit 2
}

# The mangle table comes before the rules with which kube-proxy accepts established connections.
change_drop_rules() {
  for direction in --in-interface --out-interface; do
    docker exec "$container" iptables --wait --table mangle "$1" FORWARD "$direction" eth0 --jump DROP
  done
}

case ${2:-} in
  1) container=redis-tests-worker ;;
  2 | 3) container=redis-tests-worker$2 ;;
  *) usage ;;
esac

case $1 in
  crash) docker kill "$container" ;;
  start) docker start "$container" ;;
  isolate) change_drop_rules --insert ;;
  heal) change_drop_rules --delete ;;
  *) usage ;;
esac
