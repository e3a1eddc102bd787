#!/bin/sh
# poor-network.sh CONTAINER_ID LOSS DELAY JITTER SECONDS: for so long, of the packets that the pod of that container sends to other nodes
# LOSS of a hundred are lost, and the others are DELAY ms late, up to JITTER ms more or less. Runs on the container's node with the
# host's process ids, and returns at once. The packets take a way round through a program, since many kernels have no netem; the
# node needs python3 and iproute2.
set -eu
container=$1
shift
process=
for cgroup in $(grep -l -e "$container" /proc/[0-9]*/cgroup 2>/dev/null || :); do
  process=${cgroup%/cgroup}
  # The one that started the container is a program of the node, and has its tools.
  starter=/proc/$(sed -n 's/^PPid:[[:space:]]*//p' "$process/status")
  grep -q -e "$container" "$starter/cgroup" || break
done
[ -n "$process" ] || { echo "poor-network.sh: no process in container $container on this node" >&2; exit 1; }
exec nsenter --mount="$starter/ns/mnt" --net="$process/ns/net" python3 - "$@" <<'PROGRAM'
import fcntl, json, os, random, select, socket, struct, subprocess, sys, time
from collections import deque

loss, delay, jitter, seconds = map(float, sys.argv[1:])
TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000


def ip(*words):
    return subprocess.run(["ip", "-json", *words], check=True, stdout=subprocess.PIPE).stdout


route = json.loads(ip("route", "get", "192.0.2.1"))[0]
detour = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(detour, TUNSETIFF, struct.pack("16sH22x", b"detour", IFF_TUN | IFF_NO_PI))
# Answers come in by another interface than packets go out.
for interface in ("all", route["dev"]):
    with open(f"/proc/sys/net/ipv4/conf/{interface}/rp_filter", "w") as file:
        file.write("0")
ip("link", "set", "detour", "up")
for half in ("0.0.0.0/1", "128.0.0.0/1"):
    ip("route", "add", half, "dev", "detour", "src", route["prefsrc"])
out = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_RAW)
out.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, route["dev"].encode())

if os.fork() > 0:
    sys.exit()
os.setsid()
nowhere = os.open("/dev/null", os.O_RDWR)
for stream in range(3):
    os.dup2(nowhere, stream)

late = deque()
due = 0.0
end = time.monotonic() + seconds
while (now := time.monotonic()) < end:
    while late and late[0][0] <= now:
        packet = late.popleft()[1]
        try:
            out.sendto(packet, (socket.inet_ntoa(packet[16:20]), 0))
        except OSError:
            pass  # Nobody is there any more; to its sender it is lost.
    wait = late[0][0] - now if late else end - now
    if select.select([detour], [], [], max(0.0, wait))[0]:
        packet = os.read(detour, 65536)
        if random.uniform(0, 100) >= loss:
            # In the order in which they were sent, as on one long way.
            due = max(due, time.monotonic() + (delay + random.uniform(-jitter, jitter)) / 1000)
            late.append((due, packet))
PROGRAM
