import { objectNames } from '../../contract/names.js';
import type { Policy } from '../../contract/policy.js';
import type { AgentFacts } from '../agent/environment.js';
import { VERIFICATION_USER } from '../auth/auth.js';
import { milliseconds } from '../schema/quantities.js';
import { sentinelPortOf, serverPortOf } from '../server/profile.js';
import type { AclProps } from './acl.js';
import type { TopologySettings } from './settings.js';

/** Returns the names of the server pods. Each is also the name of the pod's own Service. */
export function serverPods({ name, servers }: TopologySettings): string[] {
  const names = objectNames(name);
  return Array.from({ length: servers }, (_, ordinal) => names.server(ordinal));
}

export function sentinelPods(settings: TopologySettings): string[] {
  if (!settings.hasSeparateSentinels) return serverPods(settings);
  const names = objectNames(settings.name);
  return Array.from({ length: settings.sentinels }, (_, ordinal) => names.sentinel(ordinal));
}

/** Returns the failover and recovery policy that the agents follow. */
export function policyOf(settings: TopologySettings): Policy {
  const { recovery } = settings;
  return {
    downAfter: milliseconds(settings.downAfter),
    failoverTimeout: milliseconds(settings.failoverTimeout),
    whenEmpty: recovery.whenEmpty,
    whenEmptyAfter: milliseconds(recovery.whenEmptyAfter),
    whenAbandonedAfter: milliseconds(recovery.whenAbandonedAfter),
    minReplicas: settings.minReplicasToWrite,
    maxLag: milliseconds(settings.maxLag),
    flowControl: settings.flowControl,
    strict: settings.profile.values.strict,
    holdsReplies: settings.profile.values.holdsReplies,
    syncsWrites: settings.fsync === 'always',
    detectNodeLoss: settings.detectNodeLoss,
    switchOverOnSlowDisk: settings.switchOverOnSlowDisk,
    grace: settings.grace * 1000,
  };
}

/**
 * Whether a new topology starts read-only, and waits for data from a migration, a restore or the active site of an
 * active-standby pair. With `migrateTo`, a topology that has lost its volumes may have been cut over already.
 */
export function mayReceive({ migrateFrom, migrateTo, restore, standbyOf }: TopologySettings): boolean {
  return (migrateFrom ?? migrateTo ?? restore ?? standbyOf) !== undefined;
}

export function agentFacts(settings: TopologySettings): AgentFacts {
  const { auth } = settings;
  return {
    ...settings,
    ...policyOf(settings),
    topology: settings.name,
    engine: settings.engine.kind,
    servers: serverPods(settings),
    sentinels: sentinelPods(settings),
    serverPort: serverPortOf(settings),
    sentinelPort: sentinelPortOf(settings),
    persistent: settings.storage ? (settings.fsync === 'none' ? 'snapshots' : 'yes') : 'no',
    mayRestore: settings.backup !== undefined,
    mayReceive: mayReceive(settings),
    isSite: settings.standbyOf !== undefined,
    auth: {
      servers: auth.source.kind !== 'none',
      sentinels: !auth.sentinels ? 'same' : auth.sentinels.secret ? 'own' : 'none',
      users: auth.users && (auth.defaultUser ?? 'closed'),
      drillUser: settings.verification?.drill?.mode === 'switchover' ? VERIFICATION_USER : undefined,
      hasBackupUser: hasBackupUser(settings),
    },
    tls: settings.tls && {
      clients: settings.tls.clients,
      // The stages `internal` and `prefer` differ only for applications, so a change between them replaces no server.
      transition: settings.tls.transition === 'internal' ? 'prefer' : settings.tls.transition,
    },
  };
}

/** Returns the settings for the ACL users, or undefined if the default user is the only user. */
export function aclPropsOf(settings: TopologySettings): AclProps | undefined {
  const { auth, engine, verification } = settings;
  const { users, defaultUser = 'closed' } = auth;
  // A topology with backups can be restored in place at any time, and a restore logs in as `mover`.
  const hasMoverUser = hasFeeders(settings);
  const isBackedUp = hasBackupUser(settings);
  if (!users && !isBackedUp) return undefined;
  const { holdsReplies } = settings.profile.values;
  return { users, defaultUser, engine: engine.kind, verification, hasMoverUser, isBackedUp, holdsReplies };
}

/**
 * Whether the ACL user `backup` exists. If the topology has no password, backups connect as the default user like every
 * other client.
 */
export function hasBackupUser({ backup, auth }: TopologySettings): boolean {
  return backup !== undefined && auth.source.kind !== 'none';
}

/** Whether the Sentinels' pods run the gateway, the sidecar for external clients and the `durable` profile. */
export function hasGateway({ profile, access }: TopologySettings): boolean {
  return profile.values.holdsReplies || access.external !== undefined;
}

export function hasFeeders({ migrateFrom, migrateTo, backup, restore, standbyOf }: TopologySettings): boolean {
  return (migrateFrom ?? migrateTo ?? backup ?? restore ?? standbyOf) !== undefined;
}

/**
 * Whether the topology's own components log in as ACL users. This is false in the first stage of adding users to a
 * running topology (`defaultUser: used`), because some servers then still have only the default user.
 */
export function usesAclUsers({ auth }: TopologySettings): boolean {
  return auth.users !== undefined && auth.defaultUser !== 'used';
}
