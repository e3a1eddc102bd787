#!/bin/sh
# plain.sh redis|sentinel|pre-stop
# The start scripts and the preStop hook of plain Sentinel. plain.ts sets the variables.
set -eu

REDISCLI_AUTH=$(cat "$PASSWORD_FILE")
export REDISCLI_AUTH
PEERS=$(echo "$SERVERS" | tr ' ' '\n' | grep -vxF "$POD_IP")
PAUSE_SECONDS=25

sentinel() { redis-cli -p 26379 -h "$@" 2>/dev/null; }
master_named_by() { sentinel "$1" SENTINEL GET-MASTER-ADDR-BY-NAME mymaster | head -n 1; }
offset_of() { redis-cli -h "$1" INFO replication | sed -n 's/^master_repl_offset:\([0-9]*\).*/\1/p'; }
has_replaced_this_pod() { [ "$(master_named_by "$1")" != "$POD_IP" ]; }
has_caught_up() { [ "$(offset_of "$1")" -ge "$2" ] || has_replaced_this_pod "$1"; }
start_failover() { has_replaced_this_pod "$1" || [ "$(sentinel "$1" SENTINEL FAILOVER mymaster)" = OK ]; }

# Prints the master that another pod's Sentinel reports. At the first start, the first pod is the master.
find_master() {
  for peer in $PEERS; do
    if master_named_by "$peer" | grep .; then return; fi
  done
  echo "${SERVERS%% *}"
}

# Repeats a command until it succeeds, or until the deadline has passed.
wait_for() {
  until "$@" || [ "$(date +%s)" -ge "$deadline" ]; do sleep 0.1; done
}

run_redis() {
  master=$(find_master)
  cat >"$RUN_DIR/redis.conf" <<EOF
$REDIS_SETTINGS
bind $POD_IP
replica-announce-ip $POD_IP
dir $DATA_DIR
requirepass $REDISCLI_AUTH
masterauth $REDISCLI_AUTH
EOF
  [ "$master" = "$POD_IP" ] || echo "replicaof $master 6379" >>"$RUN_DIR/redis.conf"
  exec "$ENGINE-server" "$RUN_DIR/redis.conf"
}

set_poll_periods() {
  # shellcheck disable=SC2086 # The variable is a list of arguments.
  sentinel "$POD_IP" SENTINEL DEBUG $SENTINEL_DEBUG
}

run_sentinel() {
  cat >"$RUN_DIR/sentinel.conf" <<EOF
bind $POD_IP
requirepass $REDISCLI_AUTH
sentinel myid $(echo "$POD_IP" | sha1sum | cut -c 1-40)
sentinel announce-ip $POD_IP
sentinel monitor mymaster $(find_master) 6379 $QUORUM
sentinel auth-pass mymaster $REDISCLI_AUTH
$SENTINEL_SETTINGS
EOF
  wait_for set_poll_periods &
  exec "$ENGINE-server" "$RUN_DIR/sentinel.conf" --sentinel
}

# Pauses writes, lets the replicas catch up, and requests a failover. Without the pause, a restart would lose writes.
pre_stop() {
  if has_replaced_this_pod "$POD_IP"; then return; fi
  redis-cli -h "$POD_IP" CLIENT PAUSE "${PAUSE_SECONDS}000" WRITE
  offset=$(offset_of "$POD_IP")
  for peer in $PEERS; do wait_for has_caught_up "$peer" "$offset"; done
  # This pod's Sentinel could stop before it has reconfigured the other replica, so another Sentinel runs the failover.
  wait_for start_failover "$peer"
  for peer in $PEERS; do wait_for has_replaced_this_pod "$peer"; done
}

deadline=$(($(date +%s) + PAUSE_SECONDS))
case $1 in
redis) run_redis ;;
sentinel) run_sentinel ;;
pre-stop) pre_stop ;;
esac
