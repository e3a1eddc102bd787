import type { FailoverSettings } from '../agent/environment.js';
import type { Violation } from '../schema/violation.js';
import { type AccessSettings, accessRules, resolveAccess } from './props/access.js';
import { type AuthSettings, authRules, resolveAuth } from './props/auth.js';
import { type BackupSettings, backupRules, resolveBackup } from './props/backup.js';
import { blockedTrafficRules } from './props/blocked-traffic.js';
import { type EngineSettings, engineRules, resolveEngine } from './props/engine.js';
import { expansionRules } from './props/expansion.js';
import { type ExternalSettings, externalRules } from './props/external.js';
import { failoverRules, nodeLossRules, resolveFailover } from './props/failover.js';
import { type MemberSettings, memberRules, resolveMembers } from './props/members.js';
import { type MetricsSettings, metricsRules, resolveMetrics } from './props/metrics.js';
import { type NamingSettings, namingRules, resolveNaming } from './props/naming.js';
import { type NetworkSettings, networkRules, resolveNetwork } from './props/network.js';
import { type PersistenceSettings, persistenceRules, resolvePersistence } from './props/persistence.js';
import { plainTextRules } from './props/plain-text.js';
import { type PodSettings, podRules, resolvePods } from './props/pods.js';
import { type ProfileSettings, resolveProfile } from './props/profile.js';
import { type RedisSettings, redisRules, resolveRedis } from './props/redis.js';
import { resourceRules } from './props/resource-rules.js';
import { dataSizeRules, type ResourceSettings, resolveResources } from './props/resources.js';
import {
  durableRules,
  lagRules,
  resolveSafety,
  type SafetySettings,
  stalenessRules,
  writeSafetyRules,
} from './props/safety.js';
import { resolveStandby, type StandbySettings, standbyRules } from './props/standby.js';
import { type TlsSettings, tlsRules } from './props/tls.js';
import { resolveVerification, type VerificationSettings, verificationRules } from './props/verification.js';
import type { NamedProps } from './props.js';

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

/** The result of resolving props: either the settings or the validation errors. */
export type Resolution =
  | { readonly settings: TopologySettings; readonly violations?: undefined }
  | { readonly settings?: undefined; readonly violations: readonly Violation[] };

/** Turns props into settings. This is the only place where a topology's defaults are filled in and validated. */
export const Topology = {
  /** @param isImported whether the topology is deployed elsewhere, so that the props need not repeat how it is exposed */
  resolve(props: NamedProps, isImported = false): Resolution {
    const settings = applyDefaults(props);
    const violations = [
      ...namingRules(settings),
      ...authRules(settings),
      ...tlsRules(settings),
      ...engineRules(settings, props),
      ...memberRules(settings),
      ...resourceRules(settings, props),
      ...redisRules(settings, props),
      ...dataSizeRules(settings, props),
      ...persistenceRules(settings, props),
      ...writeSafetyRules(settings, props),
      ...stalenessRules(settings),
      ...durableRules(settings),
      ...failoverRules(settings, [...lagRules(settings, props)]),
      ...nodeLossRules(settings),
      ...networkRules(settings),
      ...metricsRules(settings),
      ...accessRules(settings, props),
      ...externalRules(settings),
      ...standbyRules(settings),
      ...(isImported ? [] : plainTextRules(settings)),
      ...backupRules(settings),
      ...expansionRules(settings),
      ...podRules(settings),
      ...verificationRules(settings),
    ];
    // These rules would only add noise to an invalid `network` or Service.
    if (violations.length === 0 && !isImported) violations.push(...blockedTrafficRules(settings));
    return violations.length > 0 ? { violations } : { settings };
  },
} as const;

function applyDefaults(props: NamedProps): TopologySettings {
  const profile = resolveProfile(props);
  const members = resolveMembers(props);
  const resources = resolveResources(props);
  return {
    ...resolveNaming(props),
    ...resolveEngine(props),
    ...members,
    ...profile,
    ...resources,
    ...resolveRedis(props, profile, resources),
    ...resolvePersistence(props, profile, resources),
    ...resolveSafety(props, profile, members),
    ...resolveFailover(props, profile),
    ...resolveAuth(props),
    tls: props.tls,
    allowPlainText: props.allowPlainText,
    ...resolveNetwork(props),
    ...resolveMetrics(props),
    ...resolveAccess(props),
    migrateFrom: props.migrateFrom,
    migrateTo: props.migrateTo,
    ...resolveStandby(props),
    ...resolveBackup(props, { name: props.name, memory: resources.memory }),
    ...resolvePods(props, members),
    ...resolveVerification(props),
  };
}
