#!/bin/sh
# serve-dump.sh FOLDER SERVER…: waits for the folder's dump.rdb, and starts the server that begins with it, once. That it has ended,
# by itself or killed for its memory, is noted in the folder: else it would be started again and again.
set -eu
folder=$1
shift
trap 'exit 143' TERM
until [ -e "$folder/dump.rdb" ]; do sleep 1; done
if mkdir "$folder/started" 2>/dev/null; then "$@" || :; fi
: >"$folder/ended"
while :; do sleep 1; done # a container that ends is started again, and holds up the end of its pod
