# Made from the values of Bitnami's chart of Redis.
# What is different here by default:
# - a server may take 1Gi (`memory`); the chart gave 192Mi, older ones set no limit
# - a master is replaced when it is silent for 3s; the chart waited 60s
# - no two servers share a node; the chart only preferred it: `spread: preferred`
# - FLUSHALL and FLUSHDB work; the chart disabled them
# - only pods with the label redis-sentinel.cdk8s.io/client-cache: "true" may connect
namespace: database
auth: { secret: { name: redis-password, key: redis-password } }

# Not taken:
# - resources: the chart takes no notice of it here; what the servers need is 'memory' and 'resources: {
#   redis: … }'
# - readynessProbe: this key is not known here: look up what it does, and what there is with
#   `cdk8s-redis-sentinel explain`
# - HelmRelease redis: it installs the old chart: it goes when the old one does
