#!/bin/sh
# Usage: tools/prerequisites.sh [engine|tests|quick|all|machines|maven|without-conda]
#
# Installs the programs that a rehearsal (a local run of a topology) or the tests need. Both require redis-server, and
# the tests also require BusyBox. The other test dependencies are optional: valkey-server, shellcheck, strace, haproxy,
# spin, gcc, openssl, buildah, chromium, prometheus, the Redis exporter, a Redis module, and clients in other languages.
# If one is unavailable, its tests are listed as skipped. `all` installs them too, and is meant for a disposable machine.
# `quick` installs only those with which `npm test` checks the README's promises.
# `engine` prints `redis` or `valkey`, whichever has a supported version that is installed or can be installed.
# `machines` installs the Debian packages for the tests with sick disks and bad links (test/support/machines).
# `maven` installs Maven, for the tests of the Java clients.
# `without-conda` installs the Debian packages that the checks use if they cannot install their pinned programs.
#
# Missing programs are installed with apt-get (as root, or with passwordless sudo) or with brew. If nothing is missing,
# the script changes nothing. The distribution's packages would start a server on port 6379, so the script prevents
# that.
set -eu
# Debian installs haproxy and nft in a folder that only root's PATH has. Tests set SBIN to use another folder.
PATH=$PATH:${SBIN:-/usr/sbin}

# These must equal OLDEST_VERSION in src/contract/engine/engine.ts.
OLDEST_REDIS=7.2
OLDEST_VALKEY=8.0

# Debian's package scripts run this file before they start a service. Tests set POLICY_RC_D to use another path.
POLICY=${POLICY_RC_D:-/usr/sbin/policy-rc.d}
POLICY_MARK='# A temporary file of cdk8s-redis-sentinel.'

main() {
  scope=${1:-}
  remove_leftover_policy
  if [ "$scope" = engine ]; then
    choose_engine
    return
  fi
  need redis-server redis-server redis || give_up
  [ -n "$scope" ] || return 0
  if [ "$scope" = machines ]; then
    need_packages gcc libc6-dev libfuse3-dev libnetfilter-queue-dev e2fsprogs nftables iptables
    return
  fi
  if [ "$scope" = maven ]; then
    want mvn maven maven
    return
  fi
  if [ "$scope" = without-conda ]; then
    need_packages redis-server valkey-server ca-certificates
    have go || say "go is missing: install Go 1.27, or the build of rclone fails"
    return
  fi
  need busybox busybox busybox || say "busybox is missing: its tests fail; install the package busybox"
  [ "$scope" != tests ] || return 0
  want haproxy haproxy haproxy
  want openssl openssl openssl
  want nft nftables nftables
  # This package also contains promtool.
  want prometheus prometheus prometheus
  [ "$scope" = all ] || return 0
  want valkey-server valkey-server valkey
  want shellcheck shellcheck shellcheck
  want spin spin spin
  # Spin generates a C program. Debian's package depends on neither the compiler nor the headers.
  want gcc gcc gcc
  want_package stdio.h libc6-dev gcc -E -include stdio.h -x c /dev/null
  want strace strace strace
  want prometheus-redis-exporter prometheus-redis-exporter redis_exporter
  want buildah buildah buildah
  want chromium chromium chromium
  want_package redisearch redis-redisearch redis_has redisearch.so
  # The Python and PHP clients that the documentation's examples use.
  want_package redis-py python3-redis python_has redis
  want_package Celery python3-celery python_has celery
  want_package RQ python3-rq python_has rq
  want php php-cli php
  want_package predis php-predis php_has Predis/Autoloader.php
  want_package phpredis php-redis php --ri redis
}

# Prefers an installed engine to a new package, and Redis to Valkey. An installed server is never upgraded, because it may
# be in use. Without a supported version, the result is the system's Redis, about which the rehearsal then warns.
choose_engine() {
  if ! installed_engine; then
    install_supported_engine
    installed_engine || { need redis-server redis-server redis && echo redis; } || give_up
  fi
}

installed_engine() {
  for engine in redis valkey; do
    version=$("$engine-server" --version 2>/dev/null | sed -n 's/.* v=//p')
    if is_supported "$engine" "$version"; then
      echo "$engine"
      return
    fi
  done
  return 1
}

install_supported_engine() {
  have apt-cache || return 0
  # A new machine has no package index.
  if ! have redis-server && can_be_root; then as_root apt-get -qq update >&2 || true; fi
  for engine in redis valkey; do
    version=$(LC_ALL=C apt-cache policy "$engine-server" | sed -n 's/^ *Candidate: \([0-9]*:\)\{0,1\}//p')
    if ! have "$engine-server" && is_supported "$engine" "$version"; then
      need "$engine-server" "$engine-server" "$engine" || true
      return
    fi
  done
}

# is_supported ENGINE VERSION: succeeds if VERSION starts with a release series that is new enough.
is_supported() {
  if [ "$1" = redis ]; then oldest=$OLDEST_REDIS; else oldest=$OLDEST_VALKEY; fi
  series=$(echo "$2" | sed -n 's/^\([0-9]\{1,\}\.[0-9]\{1,\}\).*/\1/p')
  [ -n "$series" ] && [ $((${series%.*} * 1000 + ${series#*.})) -ge $((${oldest%.*} * 1000 + ${oldest#*.})) ]
}

# need PROGRAM APT_PACKAGE BREW_PACKAGE: installs PROGRAM if it is missing. Fails if it is still missing afterwards.
need() {
  have "$1" && return
  say "$1 is missing: installing it"
  if have apt-get; then
    apt_install "$2"
  elif have brew; then
    brew install "$3" >&2
  fi
  have "$1"
}

# need_packages APT_PACKAGE…: installs the packages that are missing. Fails if one is still missing afterwards.
need_packages() {
  for package in "$@"; do
    has_package "$package" || apt_install "$package"
    has_package "$package" && continue
    say "$package is missing, and could not be installed with apt-get"
    return 1
  done
}

has_package() {
  dpkg --status "$1" 2>/dev/null | grep -q '^Status: .* installed$'
}

# want PROGRAM APT_PACKAGE BREW_PACKAGE: installs an optional program, or reports that it is missing.
want() {
  need "$@" || say "$1 is missing: its tests are skipped"
}

# want_package NAME APT_PACKAGE COMMAND…: like `want`, but for a library or module. COMMAND must succeed if the package
# is installed.
want_package() {
  name=$1 package=$2
  shift 2
  "$@" >/dev/null 2>&1 && return
  if have apt-get; then apt_install "$package"; fi
  "$@" >/dev/null 2>&1 || say "$name is missing: its tests are skipped"
}

# Checks the folders in which a rehearsal looks for Redis modules. Tests set REDIS_MODULES to use another folder.
redis_has() {
  [ -e "/usr/local/lib/redis/modules/$1" ] || [ -e "${REDIS_MODULES:-/usr/lib/redis/modules}/$1" ]
}

# Debian installs Python packages for /usr/bin/python3, which may not be the first python3 in PATH. Tests set
# SYSTEM_PYTHON to use another path.
python_has() {
  python3 -c "import $1" || "${SYSTEM_PYTHON:-/usr/bin/python3}" -c "import $1"
}

php_has() {
  php -r "exit((int) !stream_resolve_include_path('$1'));"
}

apt_install() {
  can_be_root || return 0
  # Always update the package index. An old index may list a version that the mirror no longer has.
  as_root apt-get -qq update >&2 || true
  case "$scope $1" in 'all valkey-server' | 'without-conda valkey-server') add_backports ;; esac
  with_no_services as_root env DEBIAN_FRONTEND=noninteractive \
    apt-get -qq install -y --no-install-recommends "$1" >&2 || true
  # Also prevent the service from starting at boot.
  if have systemctl; then as_root systemctl --quiet disable "$1" >/dev/null 2>&1 || true; fi
}

# Debian 12 has Valkey only in its backports.
add_backports() {
  grep -qs '^VERSION_CODENAME=bookworm$' /etc/os-release || return 0
  mirror=$(debian_mirror)
  [ -n "$mirror" ] || return 0
  sources=/etc/apt/sources.list.d/redis-sentinel-backports.sources
  [ -e "$sources" ] || as_root sh -c "cat > $sources" <<END
Types: deb
URIs: $mirror
Suites: bookworm-backports
Components: main
Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg
END
  as_root apt-get -qq update >&2 || true
}

# Prints the URL of the Debian mirror that this machine already uses.
debian_mirror() {
  apt-cache policy 2>/dev/null | sed -n 's|^ *[0-9]* \(http[^ ]*\) bookworm/main .*|\1|p' | head -n 1
}

# Runs a command with a temporary policy-rc.d that stops packages from starting their services. An existing policy-rc.d
# is left unchanged.
with_no_services() {
  if [ -e "$POLICY" ]; then
    "$@"
    return
  fi
  trap 'as_root rm -f "$POLICY"' EXIT
  # dash runs no EXIT trap if a signal kills it.
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 143' TERM
  # The policy applies only while this script runs, so it is harmless if it remains after SIGKILL.
  as_root sh -c "printf '#!/bin/sh\n$POLICY_MARK\n[ ! -d /proc/$$ ] || exit 101\n' > $POLICY && chmod 755 $POLICY"
  status=0
  "$@" || status=$?
  as_root rm -f "$POLICY"
  trap - EXIT HUP INT TERM
  return "$status"
}

# Removes the policy-rc.d of an earlier run that was killed. The policy of a run that is still active exits with 101.
remove_leftover_policy() {
  if grep -qsxF "$POLICY_MARK" "$POLICY" && sh "$POLICY" && can_be_root; then as_root rm -f "$POLICY"; fi
}

can_be_root() {
  [ "$(id -u)" -eq 0 ] || { have sudo && sudo -n true 2>/dev/null; }
}

as_root() {
  if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo -n "$@"; fi
}

have() {
  command -v "$1" >/dev/null 2>&1
}

say() {
  echo "prerequisites: $*" >&2
}

give_up() {
  say "redis-server $OLDEST_REDIS or newer is needed, and could not be installed. Install it, without starting it as a service:"
  say "  Debian, Ubuntu   sudo apt-get install redis-server && sudo systemctl disable --now redis-server"
  say "  Fedora           sudo dnf install redis     (or valkey)"
  say "  Alpine           sudo apk add redis"
  say "  macOS            brew install redis"
  exit 1
}

main "$@"
