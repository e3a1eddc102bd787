# Spotahome's operator.
apiVersion: databases.spotahome.com/v1
kind: RedisFailover
metadata: { name: shop-redis, namespace: caches, labels: { team: shop, app.kubernetes.io/name: redis } }
spec:
  auth: { secretPath: redis-auth }
  sentinel:
    replicas: 3
    resources: { requests: { cpu: 100m }, limits: { memory: 128Mi } }
    customConfig: [down-after-milliseconds 2000, failover-timeout 3000]
  redis:
    replicas: 2
    image: redis:7.4.1-alpine
    resources: { requests: { cpu: 100m, memory: 100Mi }, limits: { cpu: 400m, memory: 500Mi } }
    customConfig: [maxmemory 300mb, tcp-keepalive 0, replica-priority 100]
    customCommandRenames: [{ from: KEYS, to: "" }]
    storage: { keepAfterDeletion: true, persistentVolumeClaim: { metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], storageClassName: fast, resources: { requests: { storage: 5Gi } } } } }
    exporter: { enabled: true, image: quay.io/oliver006/redis_exporter:v1.43.0 }
    extraContainers: [{ name: sidecar, image: busybox }]
