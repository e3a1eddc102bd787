#!/bin/sh
# serve-rclone.sh SOCKET CONFIG_DIR: serves rclone's API on a Unix socket.
# The API can reveal the bucket's credentials, so it must not use a TCP port, which every container of the pod could
# reach. Only containers that mount the socket's volume can reach the socket.
set -eu
socket=$1
config=$2
# A container that was killed leaves its socket behind.
rm -f "$socket"
if [ -e "$config/rclone.conf" ]; then set -- "--config=$config/rclone.conf"; else set -- --config=; fi
if [ -e "$config/ca.crt" ]; then set -- "$@" "--ca-cert=$config/ca.crt"; fi
exec rclone rcd --rc-no-auth --rc-serve "--rc-addr=unix://$socket" "$@"
