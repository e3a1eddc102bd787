# Bitnami's Valkey.
image: { repository: bitnami/valkey, tag: 8.1.3-debian-12-r3 }
architecture: replication
primary: { resources: { limits: { memory: 1Gi } } }
replica: { replicaCount: 2, resources: { limits: { memory: 128Mi } } }
sentinel: { enabled: true, primarySet: primary }
auth: { enabled: false }
