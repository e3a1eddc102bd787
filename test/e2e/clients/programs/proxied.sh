#!/bin/sh
# proxied.sh COMMAND…: runs it with a proxy of its own, as an application's pod has one. All proxies share one network here, so
# each has ports of its own.
set -eu

domain=${REDIS_SENTINELS#*.}
MASTER_PORT=$((10000 + $$ % 10000 * 2))
export REDIS_HOST=127.0.0.1 REDIS_PORT="$MASTER_PORT" REDIS_URL="redis://127.0.0.1:$MASTER_PORT"
export MASTER_PORT READ_PORT=$((MASTER_PORT + 1)) CLIENTS=100 NAMESPACE="${domain%%.*}"
# It ends with this process, which becomes the command.
setpriv --pdeathsig KILL haproxy -db -f sidecar.cfg >proxy.log 2>&1 &
exec "$@"
