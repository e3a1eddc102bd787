# Redis-ha.
image: { repository: public.ecr.aws/docker/library/redis, tag: 7.2.4-alpine }
replicas: 3
hardAntiAffinity: false
auth: true
existingSecret: redis
redis:
  masterGroupName: main
  terminationGracePeriodSeconds: 60
  disableCommands: [FLUSHDB, FLUSHALL]
  resources: { requests: { cpu: 200m, memory: 700Mi }, limits: { memory: 700Mi } }
  config: { maxmemory: "0", maxmemory-policy: volatile-lru, min-replicas-to-write: 1, save: "60 1", notify-keyspace-events: AKE }
sentinel: { quorum: 2, config: { down-after-milliseconds: 5000, failover-timeout: 180000, parallel-syncs: 5 } }
haproxy: { enabled: true, replicas: 3, readOnly: { enabled: true }, resources: { requests: { cpu: 100m } } }
persistentVolume: { enabled: true, size: 10Gi }
securityContext: { runAsUser: 1000, fsGroup: 1000, runAsNonRoot: true }
exporter: { enabled: true, serviceMonitor: { enabled: true, labels: { release: prometheus } } }
splitBrainDetection: { interval: 60 }
