# A Redis that another chart brings along.
image: { tag: 1.2.3 }
postgresql: { enabled: true, auth: { password: hunter2-in-plain-text } }
redis:
  enabled: true
  architecture: replication
  auth: { enabled: false }
  replica: { replicaCount: 2 }
