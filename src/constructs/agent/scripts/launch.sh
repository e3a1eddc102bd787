#!/bin/sh
# launch.sh redis | sentinel: starts that process when the agent orders it, and forwards signals to it. The agent writes
# `start TOKEN` or `kill TOKEN` to the pipe redis.orders or sentinel.orders. Each run of this script has a new token, so
# orders for an earlier run are ignored. While the agent is down, no process is started or stopped.
set -eu
umask 077
at=$RUN_DIR/$1 max=/sys/fs/cgroup/memory.max # only this container can read it, so report copies it for the agent
case $1 in
  redis) set -- "$ENGINE-server" "$RUN_DIR/redis.conf" ;;
  sentinel) set -- "$ENGINE-server" "$DATA_DIR/sentinel/sentinel.conf" --sentinel ;;
esac

# await ORDER: waits for that order. Run it in the background: signals interrupt `wait`, but not `read` in all shells.
await() { while read -r line <&3 && [ "$line" != "$1 $token" ]; do report || :; done; } 2>/dev/null
report() { if [ "$line" = "check $token" ]; then exiting && rm -f "$at.running"; else cat "$max" >"$at.limit"; fi; }
exiting() { read -r pages _ <"/proc/${server:-}/statm" && [ "$pages" = 0 ]; } # true while the kernel frees the memory

# Process 1 of a container ignores every signal that it has no handler for.
trap 'kill "${reader:-}" 2>/dev/null || :; exit 143' TERM INT
[ -p "$at.orders" ] || mkfifo "$at.orders"
exec 3<>"$at.orders" # read-write, so that reads never reach EOF
token=$(mktemp -u "$at.XXXXXXXXXX") # the kernel's uuid file is missing in gVisor and constant in Sysbox
rm -f "$at.running"
printf '%s\n%s\n' "$token" "$("$1" --version)" >"$at.new"
mv "$at.new" "$at.waiting"
await start &
reader=$!
wait "$reader"

mv "$at.waiting" "$at.running"
"$@" 3<&- &
server=$!
# A server ignores SIGTERM while it writes its first append-only file, so the signal is repeated.
trap 'interrupted=yes; while kill -TERM "$server" 2>/dev/null; do sleep 1; done &' TERM INT
{ await kill && kill -KILL "$server"; } &
reader=$!
until [ "${interrupted:-}" = no ] || [ "${status:-129}" -le 128 ]; do # an interrupted `wait` returns over 128
  status=0 interrupted=no
  wait "$server" || status=$?
done
kill "$reader" 2>/dev/null || :
printf '%s %s\n' "$token" "$status" >"$at.new"
mv "$at.new" "$at.ended"
rm -f "$at.running"
exit "$status"
