# Made from the values of Bitnami's chart of Redis.
# What is different here by default:
# - a server may take 1Gi (`memory`); the chart gave 192Mi, older ones set no limit
# - a master is replaced when it is silent for 3s; the chart waited 60s
# - no two servers share a node; the chart only preferred it: `spread: preferred`
# - FLUSHALL and FLUSHDB work; the chart disabled them
# - only pods with the label redis-sentinel.cdk8s.io/client-cache: "true" may connect
auth: none
access: { master: true }

# Not taken:
# - image, postgresql: it is of the chart around it, not of this Redis
