# Converted from the values of Bitnami's Redis chart.
# Defaults that differ:
# - failover starts when the master has not replied for 3s; the chart waited 60s
# - each server needs its own node; set `spread: preferred` for soft anti-affinity, as in the chart
# - FLUSHALL and FLUSHDB are enabled; the chart disabled them
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey
memory: 768Mi
# No acknowledged write is lost, but a write now waits for a disk and a replica. `async` replies without
# waiting, as the old installation did.
profile: durable
auth: { secret: {} }
# As in the source, passwords and data leave the cluster unencrypted. Prefer 'tls'.
allowPlainText: true
# The exposed Service needs clients without a label. Prefer to list their addresses in 'from'.
network: { clients: any }
access: { master: { type: LoadBalancer, loadBalancerClass: tailscale } }

# Not converted:
# - architecture: failover needs replicas, so the topology has 3 servers: one master and two replicas
# - auth.password: passwords in plain text are not copied; create a Secret with the commands that `convert`
#   prints
