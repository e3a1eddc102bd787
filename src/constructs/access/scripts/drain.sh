#!/bin/sh
# drain.sh STAY LEAVE: the preStop hook of a proxy. The proxy accepts new connections for another STAY seconds, while
# the nodes remove its endpoint. It then serves only open connections. HAProxy exits when the last connection closes,
# which also ends this hook. Otherwise, the hook returns after LEAVE more seconds and Kubernetes stops the container.
set -eu

sleep "$1"
# HAProxy is the container's first process. SIGUSR1 is its soft stop.
kill -USR1 1
sleep "$2"
