# How polaris is asked (test/repository/package/checkers.test.ts): its own checks, each exception with its reason.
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
  cpuLimitsMissing: ignore # A limit holds a server up that is busy, which peers take for a failure; `resources` sets one
  pullPolicyNotAlways: ignore # Versions are exact: a registry that is away must not keep a pod from restarting
  priorityClassNotSet: ignore # Which classes there are is the cluster's affair; `pod.priorityClassName` names one
  missingNetworkPolicy: ignore # It knows policies that select by a single label; kube-score finds ours for each pod
  sensitiveContainerEnvVar: ignore # They name files and Secrets; that no password is in an environment has a test of ours
  sensitiveConfigmapContent: ignore # It names the Secret and its key for clients, and the program that makes one its field
exemptions:
  - containerNames: [redis, sentinel] # An agent ends what hangs; a probe would end what is busy, such as a long script
    rules: [livenessProbeMissing]
  - containerNames: [exporter] # One that does not answer must neither end nor take its pod away from clients
    rules: [livenessProbeMissing, readinessProbeMissing]
  - controllerNames: [cache-auth] # The Job that makes a Secret asks Kubernetes for it, and may do nothing else there
    rules: [automountServiceAccountToken]
