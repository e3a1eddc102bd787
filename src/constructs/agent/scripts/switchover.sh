#!/bin/sh
# switchover.sh: the server's preStop hook. It asks the agent for a switchover, and waits until that is done. It gives up
# 35 s before the grace period ends, so that after SIGTERM the server can wait for its replicas and write to disk.
set -eu
at=$RUN_DIR/hand-over
[ -e "$RUN_DIR/redis.running" ] || exit 0
uptime() { read -r seconds _ </proc/uptime && seconds=${seconds%.*}; }
uptime
end=$((seconds + GRACE - 35))
rm -f "$at.done"
: >"$at.asked"
while uptime && [ "$seconds" -lt "$end" ] && [ ! -e "$at.done" ] && [ -e "$RUN_DIR/redis.running" ]; do
  sleep 0.1
done
rm -f "$at.asked" "$at.done"
