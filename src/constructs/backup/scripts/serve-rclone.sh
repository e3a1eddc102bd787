#!/bin/sh
# serve-rclone.sh SOCKET CONFIG_DIR [PART_SIZE]: serves rclone's API on a Unix socket.
# The API can reveal the bucket's credentials, so it must not use a TCP port, which every container of the pod could
# reach. Only containers that mount the socket's volume can reach the socket.
set -eu
socket=$1
config=$2
part=${3:-5Mi}
# Otherwise, rclone tries to create the bucket, which needs another permission and hides a misspelt name.
export RCLONE_S3_NO_CHECK_BUCKET=true RCLONE_GCS_NO_CHECK_BUCKET=true RCLONE_OOS_NO_CHECK_BUCKET=true
export RCLONE_AZUREBLOB_NO_CHECK_CONTAINER=true
# These remotes limit the number of parts of an upload. The container's memory is sized for four parts at a time.
for remote in S3 AZUREBLOB B2 OOS; do
  export "RCLONE_${remote}_CHUNK_SIZE=$part" "RCLONE_${remote}_UPLOAD_CONCURRENCY=4"
done
# A container that was killed leaves its socket behind.
rm -f "$socket"
if [ -e "$config/rclone.conf" ]; then set -- "--config=$config/rclone.conf"; else set -- --config=; fi
if [ -e "$config/ca.crt" ]; then set -- "$@" "--ca-cert=$config/ca.crt"; fi
# A dump is one request, which rclone would close after an hour.
set -- "$@" --rc-server-read-timeout=0 --rc-server-write-timeout=0
exec rclone rcd --rc-no-auth --rc-serve "--rc-addr=unix://$socket" "$@"
