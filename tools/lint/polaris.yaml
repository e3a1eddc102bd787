# The Polaris configuration for test/repository/package/checkers.test.ts. It enables Polaris' built-in checks. Each
# ignored check or exemption needs a comment with the reason.
checks:
  deploymentMissingReplicas: warning
  tagNotSpecified: danger
  readinessProbeMissing: warning
  livenessProbeMissing: warning
  pdbDisruptionsIsZero: warning
  missingPodDisruptionBudget: warning
  topologySpreadConstraint: warning
  cpuRequestsMissing: warning
  memoryRequestsMissing: warning
  memoryLimitsMissing: warning
  automountServiceAccountToken: warning
  hostIPCSet: danger
  hostPathSet: warning
  hostProcess: warning
  hostPIDSet: danger
  linuxHardening: warning
  notReadOnlyRootFilesystem: warning
  privilegeEscalationAllowed: danger
  procMount: warning
  runAsRootAllowed: danger
  runAsPrivileged: danger
  dangerousCapabilities: danger
  insecureCapabilities: warning
  hostNetworkSet: danger
  hostPortSet: warning
  tlsSettingsMissing: warning
  clusterrolePodExecAttach: danger
  rolePodExecAttach: danger
  clusterrolebindingPodExecAttach: danger
  rolebindingClusterRolePodExecAttach: danger
  rolebindingRolePodExecAttach: danger
  clusterrolebindingClusterAdmin: danger
  rolebindingClusterAdminClusterRole: danger
  rolebindingClusterAdminRole: danger
  cpuLimitsMissing: ignore # A throttled server looks like a failed one to its peers. `resources` sets a limit.
  pullPolicyNotAlways: ignore # Tags are exact, and a registry outage must not block a pod's restart.
  priorityClassNotSet: ignore # Priority classes differ between clusters. `pod.priorityClassName` selects one.
  missingNetworkPolicy: ignore # Polaris matches only single-label selectors. kube-score finds each pod's policy.
  sensitiveContainerEnvVar: ignore # The variables only name files and Secrets. Our own test checks for passwords.
  sensitiveConfigmapContent: ignore # False positive on the Secret's name and key, and on the code that creates it.
exemptions:
  - containerNames: [redis, sentinel] # The agent kills a hung process. A probe would also kill one in a long script.
    rules: [livenessProbeMissing]
  - containerNames: [exporter] # An unresponsive exporter must not be restarted or make its pod unready.
    rules: [livenessProbeMissing, readinessProbeMissing]
  - controllerNames: [cache-auth] # This Job calls the Kubernetes API to create a Secret, and may do nothing else.
    rules: [automountServiceAccountToken]
