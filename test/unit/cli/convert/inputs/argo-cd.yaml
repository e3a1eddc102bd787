# Redis-ha of Argo CD.
configs: { params: { server.insecure: true } }
server: { replicas: 2 }
redis-ha:
  enabled: true
  haproxy: { tolerations: [{ key: infra, operator: Exists }] }
  tolerations: [{ key: infra, operator: Exists }]
