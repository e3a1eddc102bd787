# Opstree's operator.
apiVersion: v1
kind: ConfigMap
metadata: { name: redis-further }
data: { redis-additional.conf: "maxmemory-policy allkeys-lru\nslowlog-max-len 158\n" }
---
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisReplication
metadata: { name: shop }
spec:
  clusterSize: 3
  podSecurityContext: { runAsUser: 1000, fsGroup: 1000 }
  kubernetesConfig:
    image: quay.io/opstree/redis:v7.0.12
    redisSecret: { name: redis-secret, key: password }
    resources: { requests: { cpu: 101m, memory: 1Gi }, limits: { cpu: 101m, memory: 1Gi } }
  redisConfig: { additionalRedisConfig: redis-further }
  storage: { volumeClaimTemplate: { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } } }
---
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisSentinel
metadata: { name: shop-watch }
spec:
  clusterSize: 3
  redisSentinelConfig: { redisReplicationName: shop, masterGroupName: main, quorum: "2", downAfterMilliseconds: "10000" }
  kubernetesConfig: { image: "quay.io/opstree/redis-sentinel:v7.0.12", resources: { limits: { memory: 128Mi } } }
