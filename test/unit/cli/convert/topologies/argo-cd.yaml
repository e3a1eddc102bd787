# Made from redis-ha in the values of Argo CD's chart.
# What is different here by default:
# - a server may take 1Gi (`memory`); the chart set no limit
# - a master is replaced when it is silent for 3s; the chart waited 10s
# - FLUSHALL and FLUSHDB work; the chart disabled them
# - only pods with the label redis-sentinel.cdk8s.io/client-cache: "true" may connect
masterName: argocd
persistence: none
auth: { secret: { name: argocd-redis, key: auth }, sentinels: none }
access: { master: true }
pod: { tolerations: [{ key: infra, operator: Exists }] }

# Not taken:
# - redis-ha.haproxy.tolerations: it is that of all pods here: 'pod'
# - configs, server: it is of the chart around it, not of this Redis
