# yaml-language-server: $schema=../docs/topology.schema.json
# Like production.yaml, but with TLS and ACL users. docs/security.md explains how to create the Secrets.

engine: redis
memory: 1Gi

# Requires TLS on every connection. The Secret needs the keys tls.crt, tls.key and ca.crt. The certificate must include
# the fully qualified name of every Service (such as `secure-0.NAMESPACE.svc.cluster.local`), and the address 127.0.0.1
# for the exporters. It can be renewed without a restart.
# To let cert-manager issue the certificate, use `certManager: { issuer: { name: … } }` instead of `secret`.
# To require client certificates, add `clients: required`.
tls:
  secret: { name: secure-tls }

# Each application logs in as its own ACL user. The Secret needs the key shop.
auth:
  secret: { name: secure-auth }
  users:
    - name: shop
      keys: ["shop:*"]

persistence:
  size: 8Gi

spread: required

# redis_exporter also connects with TLS, as an ACL user that may only read metrics.
metrics: { exporter: true }

verification: true
