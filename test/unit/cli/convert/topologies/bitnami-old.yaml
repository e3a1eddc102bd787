# Converted from the values of Bitnami's Redis chart.
# Defaults that differ:
# - the memory limit of a server is 1Gi (`memory`); the chart's limit was 192Mi, or none in older versions
# - failover starts when the master has not replied for 3s; the chart waited 60s
# - each server needs its own node; set `spread: preferred` for soft anti-affinity, as in the chart
# - FLUSHALL and FLUSHDB are enabled; the chart disabled them
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
maxmemoryPolicy: volatile-ttl
# As in the old installation, a failover can lose acknowledged writes. `durable` loses none, but does not fit
# the converted `persistence` and `maxmemoryPolicy`.
profile: async
persistence: none
auth: { secret: {} }
access: { master: true }

# Not converted:
# - slave.persistence.size, master.persistence.size: has no effect, because persistence is off
# - image.tag: 6.0.8 is older than the oldest supported version; the default version is used; set 'engine' to
#   choose another
# - password: passwords in plain text are not copied; create a Secret with the commands that `convert` prints
