# yaml-language-server: $schema=../docs/topology.schema.json
# A cache for data that can be recomputed. It has the fastest failover: a master that does not reply for 1 s is
# replaced. It stores nothing on disk, and evicts the least recently used keys when memory is full.
profile: cache

engine: valkey
memory: 512Mi

# A Job in the cluster creates the Secret cache-auth with a random password, unless the Secret exists.
auth:
  generated: {}

verification: true
