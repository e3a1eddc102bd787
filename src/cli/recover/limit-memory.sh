#!/bin/sh
# limit-memory.sh KIB COMMAND...: runs a command that fails instead of making the kernel kill the container's server.
set -eu
# shellcheck disable=SC3045 # Both dash and BusyBox support these options.
ulimit -c 0 && ulimit -d "$1"
shift
exec "$@"
