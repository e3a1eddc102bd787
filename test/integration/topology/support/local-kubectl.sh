#!/bin/bash
# shellcheck shell=bash
# Implements `kubectl get` and `kubectl exec` for a rehearsal. The folder REHEARSAL has the pods, and each container's
# environment. One `recover` makes about 20 calls, and a shell starts much faster than Node.js.
set -eu

echo "$*" >>"$CALLS"
case "$1 $2" in
config*) exec echo rehearsal ;;
*' deployment') exec echo '{"metadata":{"namespace":"default"},"spec":{"template":{"spec":{"containers":[]}}}}' ;;
*' deployment/'*) exec "$NODE_PROGRAM" "${0%/*}/local-feeder.cjs" "$REHEARSAL/feeder.sock" "${@: -1}" ;;
get*) exec cat "$REHEARSAL/pods.json" ;;
esac
if [[ " $* " != *" -i "* ]]; then exec </dev/null; fi

while [ "$2" != -c ]; do shift; done
mapfile -d '' variables <"$REHEARSAL/$1.$3.env"
while [ "$1" != -- ]; do shift; done
shift

for variable in "${variables[@]}"; do
  if [[ $variable == CONFIG_DIR=* ]]; then set -- "${@/"$POD_CONFIG_DIR"/${variable#*=}}"; fi
done
if [ "$1" = node ]; then set -- "$NODE_PROGRAM" "${@:2}"; fi
# Linux shares the CPU between sessions, and each container has its own.
exec setsid --wait env -i "${variables[@]}" "$@"
