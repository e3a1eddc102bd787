# Bitnami's single Redis.
architecture: standalone
auth: { password: hunter2-in-plain-text }
master: { resourcesPreset: small, service: { type: LoadBalancer, loadBalancerClass: tailscale } }
