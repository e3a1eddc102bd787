import type { Violation } from '../schema/violation.js';
import { accessRules, resolveAccess } from './props/access.js';
import { authRules, resolveAuth } from './props/auth.js';
import { resolveBackup } from './props/backup.js';
import { backupRules } from './props/backup-rules.js';
import { dataSizeRules } from './props/data-size.js';
import { engineRules, resolveEngine } from './props/engine.js';
import { externalRules, resolveExternal } from './props/external.js';
import { failoverRules, nodeLossRules, resolveFailover } from './props/failover.js';
import { memberRules, resolveMembers } from './props/members.js';
import { metricsRules, resolveMetrics } from './props/metrics.js';
import { namingRules, resolveNaming } from './props/naming.js';
import { networkRules, resolveNetwork } from './props/network.js';
import { persistenceRules, resolvePersistence } from './props/persistence.js';
import { podRules, resolvePods } from './props/pods.js';
import { resolveProfile } from './props/profile.js';
import { redisRules, resolveRedis } from './props/redis.js';
import { resolveResources } from './props/resource-defaults.js';
import { resourceRules } from './props/resource-rules.js';
import { durableRules, resolveSafety, strictRules, writeSafetyRules } from './props/safety.js';
import { resolveStandby, standbyRules } from './props/standby.js';
import { tlsRules } from './props/tls.js';
import { resolveVerification, verificationRules } from './props/verification.js';
import type { NamedProps } from './props.js';
import type { TopologySettings } from './settings.js';

/** The result of resolving props: either the settings or the validation errors. */
export type Resolution =
  | { readonly settings: TopologySettings; readonly violations?: undefined }
  | { readonly settings?: undefined; readonly violations: readonly Violation[] };

/** Turns props into settings. This is the only place where a topology's defaults are filled in and validated. */
export const Topology = {
  resolve(props: NamedProps): Resolution {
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
      ...strictRules(settings),
      ...durableRules(settings),
      ...failoverRules(settings),
      ...nodeLossRules(settings),
      ...networkRules(settings),
      ...metricsRules(settings),
      ...accessRules(settings, props),
      ...externalRules(settings),
      ...standbyRules(settings),
      ...backupRules(settings),
      ...podRules(settings),
      ...verificationRules(settings),
    ];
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
    ...resolveNetwork(props),
    ...resolveMetrics(props),
    ...resolveAccess(props),
    ...resolveExternal(props),
    ...resolveStandby(props),
    ...resolveBackup(props, { name: props.name, memory: resources.memory }),
    ...resolvePods(props),
    ...resolveVerification(props),
  };
}
