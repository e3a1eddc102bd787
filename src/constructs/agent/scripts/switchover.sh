#!/bin/sh
# switchover.sh: the server's preStop hook. It asks the agent for a switchover, and waits until that is done. It gives up
# 35 s before the grace period ends, so that after SIGTERM the server can wait for its replicas and write to disk.
set -eu

at=$RUN_DIR/hand-over

# Sets `seconds` to the node's uptime, which does not step when the wall clock does.
read_uptime() {
  read -r seconds _ </proc/uptime || return
  seconds=${seconds%.*}
}

has_time_left() {
  read_uptime && [ "$seconds" -lt "$deadline" ]
}

is_running() {
  [ -e "$RUN_DIR/redis.running" ]
}

is_running || exit 0
read_uptime
deadline=$((seconds + GRACE - 35))

rm -f "$at.done"
: >"$at.asked"
while has_time_left && [ ! -e "$at.done" ] && is_running; do
  sleep 0.1
done
rm -f "$at.asked" "$at.done"
