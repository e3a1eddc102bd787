import { FIELD_TTL_COMMANDS, unsafeCommandsOf } from '../../contract/engine/unsafe-commands.js';
import { objectNames } from '../../contract/names.js';
import type { Policy } from '../../contract/policy.js';
import type { AgentFacts, AuthFacts } from '../agent/environment.js';
import type { Auth } from '../auth/auth.js';
import { milliseconds } from '../schema/quantities.js';
import { sentinelPortOf, serverPortOf } from '../server/profile.js';
import type { AclProps } from './acl.js';
import { engineInImage } from './props/engine.js';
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
    isDurable: settings.profile.values.isDurable,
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
    auth: authFacts(settings.auth),
    tls: settings.tls && {
      clients: settings.tls.clients,
      // The stages `internal` and `prefer` differ only for applications, so a change between them replaces no server.
      transition: settings.tls.transition === 'internal' ? 'prefer' : settings.tls.transition,
    },
  };
}

function authFacts({ source, sentinels }: Auth): AuthFacts {
  return {
    servers: source.kind !== 'none',
    sentinels: !sentinels ? 'same' : sentinels.secret ? 'own' : 'none',
  };
}

export function aclPropsOf(settings: TopologySettings): AclProps {
  const { auth, engine, backup, profile } = settings;
  return {
    defaultUser: authFacts(auth),
    engine: engine.kind,
    unsafeCommands: [
      ...(engine.kind === 'redis' && !settings.allowHashFieldTtls ? Object.keys(FIELD_TTL_COMMANDS) : []),
      ...unsafeCommandsOf(engineInImage(settings)).filter(
        (command) => !settings.allowUnsafeCommands?.includes(command),
      ),
    ],
    hasModules: settings.modules.length > 0,
    // A topology with backups can be restored in place at any time, and a restore logs in as `mover`.
    hasMoverUser: hasFeeders(settings),
    isBackedUp: backup !== undefined,
    isDurable: profile.values.isDurable,
  };
}

/** Whether the Sentinels' pods run the gateway, the sidecar for external clients and the `durable` profile. */
export function hasGateway({ profile, access }: TopologySettings): boolean {
  return profile.values.isDurable || access.external !== undefined;
}

export function hasFeeders({ migrateFrom, migrateTo, backup, restore, standbyOf }: TopologySettings): boolean {
  return (migrateFrom ?? migrateTo ?? backup ?? restore ?? standbyOf) !== undefined;
}

/**
 * Whether a Job generates the Secret with the internal password. The sites of an active-standby pair log in to each other
 * with that password, so they need copies of one Secret.
 */
export function generatesInternalSecret({ internalSecret, standbyOf }: TopologySettings): boolean {
  return internalSecret === undefined && standbyOf === undefined;
}

/** Whether a Job gives each ACL user a Secret of its own. It does unless the topology avoids Jobs that create Secrets. */
export function hasUserSecrets(settings: TopologySettings): boolean {
  const { users, source } = settings.auth;
  return users !== undefined && (source.kind === 'generated' || generatesInternalSecret(settings));
}
