# Converted from redis-ha in the values of Argo CD's chart.
# Defaults that differ:
# - the memory limit of a server is 1Gi (`memory`); the chart set no limit
# - failover starts when the master has not replied for 3s; the chart waited 10s
# - FLUSHALL and FLUSHDB are enabled; the chart disabled them
# - the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can
# - HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey
# - only pods with the label cdk8s-redis-sentinel/client-cache: "true" may connect
masterName: argocd
# As in the old installation, a failover can lose acknowledged writes. `durable` loses none, but does not fit
# the converted `persistence`.
profile: async
persistence: none
auth: { secret: { name: argocd-redis, key: auth }, sentinels: none }
access: { master: true }
pod: { tolerations: [{ key: infra, operator: Exists }] }

# Not converted:
# - redis-ha.haproxy.tolerations: set this under 'pod', which also applies to the proxies
# - configs, server: outside the section that was converted
