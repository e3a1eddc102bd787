// The public API. Everything else is internal and may change without notice. `npm run docs` fails if an export mentions
// a type that is missing here.

export type { BindableContainer, BindableWorkload, BindOptions } from './constructs/access/bindable.js';
export type { ExternalAccessOptions } from './constructs/access/external-services.js';
export type { ServiceOptions } from './constructs/access/services.js';
export type { SidecarOptions } from './constructs/access/sidecar.js';
export type { FailoverOptions, PollPeriods } from './constructs/agent/failover-options.js';
export {
  Auth,
  type AuthOptions,
  type ExternalSecretOptions,
  type GeneratedSecretOptions,
  type SecretAuthOptions,
  type SecretKeyOptions,
  type SecretStoreReference,
  SentinelAuth,
} from './constructs/auth/auth.js';
export type { ApplicationUser, DefaultUser, UserSecret } from './constructs/auth/users.js';
export type { BackupServiceAccountOptions } from './constructs/backup/resolved.js';
export type {
  NodeAffinity,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PreferredSchedulingTerm,
} from './constructs/kube/node-affinity.js';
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
export type {
  AffinityOptions,
  PodOptions,
  PodTemplateHook,
  PodUser,
  Toleration,
} from './constructs/kube/pod-options.js';
export type { NamedResource, NamedSecret, NameOrResource } from './constructs/kube/reference.js';
export { Spread, type SpreadOptions } from './constructs/kube/spread.js';
export type { TlsKeys } from './constructs/kube/tls-volume.js';
export type { AlertRuleOptions } from './constructs/metrics/alert-rules.js';
export type { DashboardOptions } from './constructs/metrics/dashboard-config.js';
export type { MonitorKind, MonitorOptions } from './constructs/metrics/monitors.js';
export { SharedMonitoring, type SharedMonitoringProps } from './constructs/metrics/shared-monitoring.js';
export type { OtherSite, OtherSiteTls } from './constructs/mover/bridge.js';
export type { CertificateKeys, CertificateReference, PasswordReference } from './constructs/mover/external-redis.js';
export {
  ExternalRedis,
  type ExternalRedisOptions,
  type ExternalSentinelOptions,
  type ExternalTlsOptions,
} from './constructs/mover/external-redis.js';
export type { NetworkIngressRule } from './constructs/network/network.js';
export {
  type ClientNetworkOptions,
  type DnsServers,
  type MetricsNetworkOptions,
  Network,
  type OpenNetworkOptions,
} from './constructs/network/network.js';
export type { PeerSelector, PeerSelectorConfig } from './constructs/network/peer.js';
export type { Violation } from './constructs/schema/violation.js';
export type { RedisModule } from './constructs/server/managed-directives.js';
export { Maxmemory } from './constructs/server/maxmemory.js';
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
export type {
  ContainerResourceOptions,
  CpuAmount,
  ResourceAmounts,
  ResourceOptions,
} from './constructs/topology/props/resources.js';
export type { WriteSafetyOptions } from './constructs/topology/props/safety.js';
export type { RedisSentinelProps } from './constructs/topology/props.js';
export { RedisSentinel } from './constructs/topology/redis-sentinel.js';
export { Sentinels, type SeparateSentinelsOptions } from './constructs/topology/sentinels.js';
export { TopologyValidationError } from './constructs/topology/validation-error.js';
export { Drill, type DrillOptions } from './constructs/verification/drill.js';
export type { VerificationOptions } from './constructs/verification/verification-options.js';
export { Engine, type EngineKind, type EngineOptions } from './contract/engine/engine.js';
export type { Component, Labels } from './contract/labels.js';
