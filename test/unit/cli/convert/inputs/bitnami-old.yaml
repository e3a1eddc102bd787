# Bitnami's old chart, whose replicas were slaves.
cluster: { enabled: true, slaveCount: 2 }
usePassword: true
password: hunter2-in-plain-text
image: { tag: 6.0.8-debian-10-r0 }
master:
  extraFlags: ["--maxmemory-policy volatile-ttl"]
  persistence: { enabled: true, size: 10Gi }
slave: { persistence: { enabled: true, size: 10Gi } }
configmap: |-
  appendonly no
  save ""
