#!/bin/sh
# throttling.sh SECONDS: prints this container's CPU statistics twice, SECONDS apart. Supports cgroup v2 and v1.
set -eu
file=/sys/fs/cgroup/cpu.stat
[ -e "$file" ] || file=/sys/fs/cgroup/cpu/cpu.stat
cat "$file"
sleep "$1"
cat "$file"
