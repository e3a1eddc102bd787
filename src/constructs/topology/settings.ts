import type { FailoverSettings } from '../agent/failover-options.js';
import type { AccessSettings } from './props/access.js';
import type { AuthSettings } from './props/auth.js';
import type { BackupSettings } from './props/backup.js';
import type { EngineSettings } from './props/engine.js';
import type { ExternalSettings } from './props/external.js';
import type { MemberSettings } from './props/members.js';
import type { MetricsSettings } from './props/metrics.js';
import type { NamingSettings } from './props/naming.js';
import type { NetworkSettings } from './props/network.js';
import type { PersistenceSettings } from './props/persistence.js';
import type { PodSettings } from './props/pods.js';
import type { ProfileSettings } from './props/profile.js';
import type { RedisSettings } from './props/redis.js';
import type { ResourceSettings } from './props/resources.js';
import type { SafetySettings } from './props/safety.js';
import type { StandbySettings } from './props/standby.js';
import type { TlsSettings } from './props/tls.js';
import type { VerificationSettings } from './props/verification.js';

/** The props of a topology with all defaults filled in. */
export interface TopologySettings
  extends NamingSettings,
    EngineSettings,
    MemberSettings,
    ProfileSettings,
    ResourceSettings,
    RedisSettings,
    PersistenceSettings,
    SafetySettings,
    FailoverSettings,
    AuthSettings,
    TlsSettings,
    NetworkSettings,
    MetricsSettings,
    AccessSettings,
    ExternalSettings,
    StandbySettings,
    BackupSettings,
    PodSettings,
    VerificationSettings {}
