# The kube-linter configuration for test/repository/package/checkers.test.ts. Each excluded check applies to all
# manifests, and needs a comment with the reason.
checks:
  exclude:
    - dangling-service # False positive: Kubernetes adds the selected pod-name label to each StatefulSet pod.
    - env-var-secret # SECRET_NAME and SECRET_KEY only name a Secret. Our own test checks variables for passwords.
    - job-ttl-seconds-after-finished # GitOps recreates an expired Job at each sync. `verification.ttl` sets a TTL.
    - readiness-port # A server's probe queries the agent sidecar, so its port belongs to another container.
