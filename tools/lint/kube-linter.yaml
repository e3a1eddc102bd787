# How kube-linter is asked (test/repository/package/checkers.test.ts). Exceptions are for all manifests, each with its reason.
checks:
  exclude:
    - dangling-service # It does not know the label of its name that Kubernetes sets on each pod of a StatefulSet
    - env-var-secret # SECRET_NAME and SECRET_KEY say where a Job puts one; that no password is there has a test of ours
    - job-ttl-seconds-after-finished # A Job that ends itself comes back at each sync of GitOps; `verification.ttl` sets one
    - readiness-port # A server's probe asks the agent, a sidecar beside it, which listens on another port of the pod
