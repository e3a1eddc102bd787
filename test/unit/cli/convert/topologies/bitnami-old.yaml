# Made from the values of Bitnami's chart of Redis.
# What is different here by default:
# - a server may take 1Gi (`memory`); the chart gave 192Mi, older ones set no limit
# - a master is replaced when it is silent for 3s; the chart waited 60s
# - no two servers share a node; the chart only preferred it: `spread: preferred`
# - FLUSHALL and FLUSHDB work; the chart disabled them
# - only pods with the label redis-sentinel.cdk8s.io/client-cache: "true" may connect
maxmemoryPolicy: volatile-ttl
persistence: none
access: { master: true }

# Not taken:
# - slave.persistence.size, master.persistence.size: the servers keep nothing on a volume
# - image.tag: 6.0.8 is older than all that this is made for; the newest that is known here takes its place,
#   another is 'engine'
# - password: a password in plain text is never taken: put it into a Secret, with the commands that `convert`
#   prints
