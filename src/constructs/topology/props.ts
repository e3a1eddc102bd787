import { type EntriesOf, mapping } from '../schema/mappings.js';
import { type AccessProps, accessKeys } from './props/access.js';
import { type AuthProps, authKeys } from './props/auth.js';
import { type BackupProps, backupKeys } from './props/backup.js';
import { type EngineProps, engineKeys } from './props/engine.js';
import { type ExternalProps, externalKeys } from './props/external.js';
import { type FailoverProps, failoverKeys } from './props/failover.js';
import { type MemberProps, memberKeys } from './props/members.js';
import { type MetricsProps, metricsKeys } from './props/metrics.js';
import { type NamingProps, namingKeys } from './props/naming.js';
import { type NetworkProps, networkKeys } from './props/network.js';
import { type PersistenceProps, persistenceKeys } from './props/persistence.js';
import { type PodProps, podKeys } from './props/pods.js';
import { type ProfileProps, profileKeys } from './props/profile.js';
import { type RedisProps, redisKeys } from './props/redis.js';
import { type ResourceProps, resourceKeys } from './props/resources.js';
import { type SafetyProps, safetyKeys } from './props/safety.js';
import { type StandbyProps, standbyKeys } from './props/standby.js';
import { type TlsProps, tlsKeys } from './props/tls.js';
import { type VerificationProps, verificationKeys } from './props/verification.js';

/** The props of `RedisSentinel`. They have the same names as the keys of a topology file. */
export interface RedisSentinelProps
  extends NamingProps,
    EngineProps,
    MemberProps,
    ProfileProps,
    ResourceProps,
    RedisProps,
    PersistenceProps,
    SafetyProps,
    FailoverProps,
    AuthProps,
    TlsProps,
    NetworkProps,
    MetricsProps,
    AccessProps,
    ExternalProps,
    StandbyProps,
    BackupProps,
    PodProps,
    VerificationProps {}

/** The props of a topology, with the name filled in. */
export type NamedProps = RedisSentinelProps & { readonly name: string };

/** The props that a topology file can set: all except the `podTemplate` function. */
export type TopologyFileProps = Omit<RedisSentinelProps, 'podTemplate'>;

const entries: EntriesOf<TopologyFileProps> = {
  ...namingKeys,
  ...engineKeys,
  ...memberKeys,
  ...profileKeys,
  ...resourceKeys,
  ...redisKeys,
  ...persistenceKeys,
  ...safetyKeys,
  ...failoverKeys,
  ...authKeys,
  ...tlsKeys,
  ...networkKeys,
  ...metricsKeys,
  ...accessKeys,
  ...externalKeys,
  ...standbyKeys,
  ...backupKeys,
  ...podKeys,
  ...verificationKeys,
};

/** The schema of a topology file. It reads the file's keys into props, and produces the JSON Schema. */
export const topologyKeys = mapping<TopologyFileProps>(entries, 'memory: 1Gi');

/** The top-level keys, grouped by subject in the order of the reference documentation. */
export const GROUPS = [
  { title: 'Names', keys: namingKeys },
  { title: 'Servers and Sentinels', keys: memberKeys },
  { title: 'Engine and images', keys: engineKeys },
  { title: 'Memory and CPU', keys: resourceKeys },
  { title: 'Redis', keys: redisKeys },
  { title: 'Profile', keys: profileKeys },
  { title: 'Persistence', keys: persistenceKeys },
  { title: 'Write safety', keys: safetyKeys },
  { title: 'Failover', keys: failoverKeys },
  { title: 'Password', keys: authKeys },
  { title: 'TLS', keys: tlsKeys },
  { title: 'Network', keys: networkKeys },
  { title: 'Metrics', keys: metricsKeys },
  { title: 'Access', keys: accessKeys },
  { title: 'Migration', keys: externalKeys },
  { title: 'Standby', keys: standbyKeys },
  { title: 'Backups', keys: backupKeys },
  { title: 'Pods', keys: podKeys },
  { title: 'Verification', keys: verificationKeys },
] as const;
