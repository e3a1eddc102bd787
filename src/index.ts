// The public API. Everything else is internal and may change without notice. `npm run docs` fails if an export mentions
// a type that is missing here.

export type { BindableContainer, BindableWorkload, BindOptions } from './constructs/access/client-access.js';
export type { ExternalAccessOptions, ServiceOptions } from './constructs/access/services.js';
export type { SidecarOptions } from './constructs/access/sidecar.js';
export type { FailoverOptions, PollPeriods } from './constructs/agent/environment.js';
export {
  type ApplicationUser,
  Auth,
  type AuthOptions,
  type DefaultUser,
  type ExternalSecretOptions,
  type GeneratedSecretOptions,
  type SecretAuthOptions,
  type SecretKeyOptions,
  type SecretStoreReference,
  SentinelAuth,
  type UserSecret,
} from './constructs/auth/auth.js';
export type { BackupServiceAccountOptions } from './constructs/backup/backup-pod.js';
export type { ContainerResourceOptions, CpuAmount, ResourceAmounts } from './constructs/kube/container-resources.js';
export type {
  ClaimRetention,
  IpBlock,
  LabelSelector,
  LabelSelectorRequirement,
  NetworkEgressRule,
  NetworkPeer,
  NetworkPort,
  ServiceType,
} from './constructs/kube/objects.js';
export {
  type AppendOnlyOptions,
  type ClaimOptions,
  Persistence,
  type PersistenceOptions,
  type SnapshotOptions,
  type VolumeOptions,
} from './constructs/kube/persistence.js';
export type { ContainerSpec, PodSpec, Volume } from './constructs/kube/pod.js';
export {
  type AffinityOptions,
  type NodeAffinity,
  type NodeSelector,
  type NodeSelectorRequirement,
  type NodeSelectorTerm,
  type PodOptions,
  type PodTemplateHook,
  type PodUser,
  type PreferredSchedulingTerm,
  Spread,
  type SpreadOptions,
  type Toleration,
} from './constructs/kube/pod-options.js';
export type { TlsKeys } from './constructs/kube/pod-template.js';
export type { NamedResource, NamedSecret, NameOrResource } from './constructs/kube/reference.js';
export type { TopologyResource, TopologyService, TopologyWorkload } from './constructs/kube/resource.js';
export type { DashboardOptions } from './constructs/metrics/dashboard/dashboard.js';
export type { MonitorKind, MonitorOptions } from './constructs/metrics/monitors.js';
export type { AlertRuleOptions } from './constructs/metrics/rules/alerts.js';
export { SharedMonitoring, type SharedMonitoringProps } from './constructs/metrics/shared-monitoring.js';
export {
  type CertificateKeys,
  type CertificateReference,
  ExternalRedis,
  type ExternalRedisOptions,
  type ExternalSentinelOptions,
  type ExternalTlsOptions,
  type PasswordReference,
} from './constructs/mover/external-redis.js';
export type { OtherSite, OtherSiteTls } from './constructs/mover/feeder-deployment.js';
export {
  type ClientNetworkOptions,
  type DnsServers,
  type MetricsNetworkOptions,
  Network,
  type NetworkIngressRule,
  type OpenNetworkOptions,
} from './constructs/network/network.js';
export type { PeerSelector, PeerSelectorConfig } from './constructs/network/topology-network-policy.js';
export { TopologyValidationError, type Violation } from './constructs/schema/violation.js';
export type { RedisModule } from './constructs/server/managed-directives.js';
export { Maxmemory } from './constructs/server/memory-budget.js';
export { Profile } from './constructs/server/profile.js';
export type { DirectiveValue, MaxmemoryPolicy, RedisDirectives } from './constructs/server/redis-config.js';
export {
  type CertManagerOptions,
  type IssuerReference,
  Tls,
  type TlsClients,
  type TlsOptions,
  type TlsSecretOptions,
  type TlsTransition,
} from './constructs/tls/tls.js';
export type { AccessOptions, ProxyServiceOptions, SentinelServiceOptions } from './constructs/topology/props/access.js';
export type { BackupOptions, RestoreOptions } from './constructs/topology/props/backup.js';
export type { ImageOptions } from './constructs/topology/props/engine.js';
export type { ExporterOptions, MetricsOptions } from './constructs/topology/props/metrics.js';
export type { ResourceOptions } from './constructs/topology/props/resources.js';
export type { WriteSafetyOptions } from './constructs/topology/props/safety.js';
export type { RedisSentinelProps } from './constructs/topology/props.js';
export { RedisSentinel } from './constructs/topology/redis-sentinel.js';
export type {
  RedisSentinelAttributes,
  RedisSentinelReference,
} from './constructs/topology/redis-sentinel-reference.js';
export { Sentinels, type SeparateSentinelsOptions } from './constructs/topology/sentinels.js';
export { Drill, type DrillOptions, type VerificationOptions } from './constructs/verification/verification-options.js';
export { Engine, type EngineKind, type EngineOptions } from './contract/engine/engine.js';
export type { UnsafeCommand } from './contract/engine/unsafe-commands.js';
export type { Component, Labels } from './contract/names.js';
