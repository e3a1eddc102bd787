# Made from the values of Bitnami's chart of Redis.
# What is different here by default:
# - a master is replaced when it is silent for 3s; the chart waited 60s
# - no two servers share a node; the chart only preferred it: `spread: preferred`
# - FLUSHALL and FLUSHDB work; the chart disabled them
# - only pods with the label redis-sentinel.cdk8s.io/client-cache: "true" may connect
memory: 768Mi
access: { master: { type: LoadBalancer, loadBalancerClass: tailscale } }

# Not taken:
# - architecture: there are 3 servers here: one master and two that can take its place
# - auth.password: a password in plain text is never taken: put it into a Secret, with the commands that
#   `convert` prints
