#!/bin/sh
# pause.sh CONTAINER_ID PROGRAM TIMES PAUSE BETWEEN: stops the processes of that name in that container so many times, for so many
# seconds each, and lets them run for so many between. Runs on the container's node with the host's process ids; returns at once.
set -eu
container=$1
program=$2
times=$3
pause=$4
between=$5

pids=
for cgroup in $(grep -l -e "$container" /proc/[0-9]*/cgroup 2>/dev/null || :); do
  process=${cgroup%/cgroup}
  command=$(tr '\000' ' ' 2>/dev/null <"$process/cmdline") || continue
  name=${command%% *}
  [ "${name##*/}" = "$program" ] || continue
  pids="$pids ${process#/proc/}"
done
[ -n "$pids" ] || { echo "pause.sh: no process '$program' in container $container on this node" >&2; exit 1; }

(
  while [ "$times" -gt 0 ]; do
    # shellcheck disable=SC2086 # a list is words
    kill -s STOP $pids 2>/dev/null || break
    sleep "$pause"
    # shellcheck disable=SC2086 # a list is words
    kill -s CONT $pids 2>/dev/null || break
    sleep "$between"
    times=$((times - 1))
  done
) >/dev/null 2>&1 </dev/null &
