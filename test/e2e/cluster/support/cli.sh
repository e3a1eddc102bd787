#!/bin/sh
# cli.sh: comes before each script that asks a server or Sentinel of its pod, and after a line that sets PASSWORD:
# `cli ARGUMENT…` is the engine's client, as the administrator, and over TLS where the pod has it.
set -eu
export REDISCLI_AUTH="$PASSWORD" VALKEYCLI_AUTH="$PASSWORD"
ca=$(sed -n 's/^tls-ca-cert-file "\(.*\)"$/\1/p' "$RUN_DIR/redis.conf")
if [ -n "$ca" ]; then
  cli() { "$ENGINE-cli" -e --user cli:admin --tls --insecure "$@"; }
else
  cli() { "$ENGINE-cli" -e --user cli:admin "$@"; }
fi
