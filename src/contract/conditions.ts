// The checks for a pod's conditions. An agent runs them, and publishes the conditions that are true. To add a
// condition, add an entry here and in condition-definitions.ts, and a section `### RedisSentinel<type>` to
// docs/runbooks.md. This file is part of the agent, so a change to it restarts every user's pods.
import type {
  CertificateStatus,
  ChangedSetting,
  Condition,
  MemoryLimitStatus,
  ReplicaLag,
  SettingChange,
} from './agent-status.js';
import { DATA_DIR } from './paths.js';
import { PEER_PORT } from './ports.js';
import { type UnmetRequirements, VOLUME_FORMAT } from './requirements.js';
import {
  bytesText,
  CLIENT_LIMITS,
  type ClientLimit,
  memoryText,
  normalResidentMemory,
  percentText,
  type WorkloadStatus,
} from './workload.js';

/** An agent's observations of its pod. A field is undefined if it is unknown or does not apply. */
export interface PodFacts {
  readonly unmet?: UnmetRequirements;
  /** Set if the pod's server is a master. */
  readonly master?: {
    readonly replicasInSync: number;
    readonly minReplicas: number;
    /** Why the agent's test write on a new connection failed. */
    readonly refusal?: WriteRefusal;
  };
  /** The state of the other pods, if the pod's server is a master. */
  readonly replication?: {
    /** The replicas whose lag has exceeded `limitMs`. */
    readonly lagging: readonly ReplicaLag[];
    readonly limitMs: number;
    /** The connected replicas whose agents are unreachable, such as `servers 1 and 2`. */
    readonly serversWithoutAgent?: string;
    readonly failoverObstacle?: Omit<Condition, 'type'>;
  };
  readonly workload?: WorkloadStatus;
  /** The time since the gateway last refused a client because of a connection limit. */
  readonly gatewayRefusedSecondsAgo?: number;
  readonly volume?: {
    readonly size: number;
    readonly available: number;
    /** The copies of replaced or damaged data in the server's directory. */
    readonly kept?: { readonly names: readonly string[]; readonly bytes: number };
    /** The names of the data files in the root of the volume, which the server does not load. */
    readonly misplaced?: readonly string[];
  };
  readonly certificate?: CertificateStatus;
  /** How far the server's clock is ahead of the median of all servers. */
  readonly clockAheadMs?: number;
  /** The last step of the wall clock. `ms` is negative for a step back. */
  readonly clockStep?: { readonly ms: number; readonly secondsAgo: number };
  /** The result of the agent's test writes. `stalledSeconds` is the age of a write that has not finished. */
  readonly disk?: { readonly latencyMs?: number; readonly hasFailed?: boolean; readonly stalledSeconds?: number };
  readonly memoryLimit?: MemoryLimitStatus;
  /** The memory limit of the server's container, in bytes. */
  readonly containerMemory?: number;
  /** The normal `maxmemory` in bytes, while the agent has lowered it because of fragmentation. */
  readonly maxmemoryLoweredFrom?: number;
  readonly settingChanges?: readonly SettingChange[];
  readonly changedUsers?: readonly ChangedUser[];
  readonly runtimeChanges?: RuntimeChanges;
  /** Set if the replica has skipped replicated commands since its last full sync. Lists their names, as far as known. */
  readonly rejectedCommands?: readonly string[];
}

/** An application's ACL user that a client has changed on the server. */
export interface ChangedUser {
  readonly name: string;
  readonly change: 'was deleted' | 'is disabled' | 'has another password' | 'has other permissions';
}

/** The ACL users that clients have added to a server, and the unguarded settings that they have changed. */
export interface RuntimeChanges {
  readonly users: readonly string[];
  readonly settings: readonly ChangedSetting[];
}

export interface WriteRefusal {
  /** The server's error code, such as `OOM`, or one of `MaxClients`, `NoReply` and `NoConnection`. */
  readonly reason: string;
  readonly message: string;
}

/** Returns the reason and the message if a condition is true. */
type ConditionCheck = (facts: PodFacts) => Omit<Condition, 'type'> | undefined;

/** How long a condition about a past event stays true, so that the event is noticed. */
export const EVENT_WINDOW_SECONDS = 900;
/** The smallest clock offset that counts as skew. It is four times the largest error of the measurement. */
export const MAX_CLOCK_OFFSET_MS = 1000;
/** At `maxmemory`, small writes succeed now and then. `MemoryFull` therefore stays true this long after an error. */
const OOM_WINDOW_SECONDS = 60;
/** The share of `maxmemory` or `maxclients` from which a server counts as nearly full. */
const NEARLY_FULL = 0.9;
/** The share of the container's limit from which resident memory is high. Google's Memorystore warns at the same share. */
const HIGH_RESIDENT_SHARE = 0.8;
export const MIN_FREE_VOLUME_SHARE = 0.15;
/** Matches the copies that no user has asked for, and that may hold the only copy of some writes. */
const UNPLANNED_COPY = /^replaced-(in-epoch-|last-snapshot)|^uncompared-|\.damaged$/;
/** Other copies of old data are not reported while they use less of a volume. */
const MAX_KEPT_VOLUME_SHARE = 0.05;
/** A volume with less space counts as full, because a second of writes can use that much. */
export const MIN_FREE_VOLUME_BYTES = 4 * 2 ** 20;
/** A disk is slow if its median fsync takes this long. Network volumes typically need 1 to 10 ms. */
export const SLOW_DISK_MS = 100;
/** A volume counts as failed if one write takes this long. */
const MAX_DISK_STALL_SECONDS = 10;
/** Certificates are normally renewed earlier: cert-manager renews them when a third of their lifetime is left. */
const MIN_VALIDITY_DAYS = 14;
/** Clients choose the names of users and the values of settings, so a message shows only this much of them. */
const MAX_LISTED_CHANGES = 5;
const MAX_QUOTED_LENGTH = 60;

/** The conditions by type. Causes come before their symptoms. */
const CONDITIONS = {
  VolumeNotWritable({ unmet }) {
    if (!unmet?.access) return undefined;
    const { path, owner, mode, user } = unmet.access;
    const message = `User ${user} has no permission to use ${path}, which belongs to ${owner} and has mode ${mode}.`;
    return { reason: 'PermissionDenied', message };
  },
  VolumeTooNew({ unmet }) {
    if (unmet?.newerFormat === undefined) return undefined;
    const message = `The volume has format ${unmet.newerFormat}, but this release only reads format ${VOLUME_FORMAT}. No file has been changed.`;
    return { reason: 'NewerFormat', message };
  },
  VolumeShared({ unmet }) {
    if (unmet?.otherOwner === undefined) return undefined;
    const message = `The pod ${unmet.otherOwner} uses the same folder as its volume. Two pods would damage each other's files.`;
    return { reason: 'SameFolder', message };
  },
  LauncherUnreachable({ unmet }) {
    if (unmet?.pipe === undefined) return undefined;
    const message = `The agent cannot start the server or Sentinel, because the container runtime does not share the named pipe ${unmet.pipe}.`;
    return { reason: 'NoPipe', message };
  },
  HelloIgnored({ unmet }) {
    if (unmet?.hello === undefined) return undefined;
    const message = `The Sentinel ${unmet.hello}. After a failover, it may keep sending clients to the old master.`;
    return { reason: 'NotAccepted', message };
  },
  VolumeFull({ volume }) {
    if (!volume || volume.available >= MIN_FREE_VOLUME_BYTES) return undefined;
    const message = `The volume is full: ${bytesText(volume.available)} of ${bytesText(volume.size)} are free.`;
    return { reason: 'NoSpace', message };
  },
  DiskFailed({ disk: { hasFailed, stalledSeconds = 0 } = {} }) {
    if (hasFailed) return { reason: 'IOError', message: 'Writes to the data volume fail.' };
    if (stalledSeconds < MAX_DISK_STALL_SECONDS) return undefined;
    return {
      reason: 'Stalled',
      message: `The data volume has completed no write for ${Math.round(stalledSeconds)} s.`,
    };
  },
  ResidentMemoryHigh({ workload, containerMemory, maxmemoryLoweredFrom }) {
    if (!workload || containerMemory === undefined) return undefined;
    const { residentMemory, usedMemory, maxmemory } = workload;
    const message = `The server occupies ${bytesText(residentMemory)} of its limit of ${bytesText(containerMemory)}, for ${bytesText(usedMemory)} of data.`;
    if (maxmemoryLoweredFrom !== undefined) {
      return {
        reason: 'MaxmemoryLowered',
        message: `${message} To prevent an OOM kill, the agent has lowered maxmemory from ${bytesText(maxmemoryLoweredFrom)} to ${bytesText(maxmemory)}.`,
      };
    }
    const threshold = Math.max(HIGH_RESIDENT_SHARE * containerMemory, normalResidentMemory(maxmemory));
    return residentMemory > threshold ? { reason: 'NearLimit', message } : undefined;
  },
  MemoryFull({ master, workload }) {
    if (!master || !workload) return undefined;
    const { oomErrors = Infinity, refusedSubscriptions = Infinity } = workload.secondsSince;
    const hasRefused = oomErrors < OOM_WINDOW_SECONDS && isMemoryNearlyFull(workload);
    if (!hasRefused && master.refusal?.reason !== 'OOM') return undefined;
    const message = `Writes fail with OOM: the master uses ${memoryText(workload)}, and maxmemoryPolicy is ${workload.maxmemoryPolicy}.`;
    if (refusedSubscriptions >= OOM_WINDOW_SECONDS) return { reason: 'OOM', message };
    return {
      reason: 'SubscribeRefused',
      message: `${message} It also refuses SUBSCRIBE, so the Sentinels cannot discover each other, and some clients find no master.`,
    };
  },
  ClientLimitReached({ master, workload }) {
    const refusal = master?.refusal?.reason === 'MaxClients' ? master.refusal : undefined;
    if (!workload || (!refusal && workload.clients < workload.maxClients)) return undefined;
    const message = `The server rejects new connections: ${workload.clients} of ${workload.maxClients} are open.`;
    return { reason: 'MaxClients', message: refusal ? `${message} ${refusal.message}`.trim() : message };
  },
  AppendOnlyFails({ workload }) {
    if (workload?.hasAofWriteFailed) {
      return { reason: 'WriteFailed', message: 'The server cannot write to its append-only file.' };
    }
    if (!workload?.hasAofRewriteFailed) return undefined;
    return { reason: 'RewriteFailed', message: 'The last rewrite of the append-only file failed.' };
  },
  SnapshotsFail: ({ workload }) =>
    workload?.hasSnapshotFailed ? { reason: 'SaveFailed', message: 'The last snapshot failed.' } : undefined,
  WritesRefused({ master }) {
    if (!master) return undefined;
    const { replicasInSync, minReplicas, refusal } = master;
    if (replicasInSync < minReplicas) {
      const message = `The master refuses writes with NOREPLICAS: ${replicasInSync} replicas are in sync, and it needs ${minReplicas}.`;
      return { reason: 'NOREPLICAS', message };
    }
    // These two refusals have their own conditions.
    if (!refusal || refusal.reason === 'OOM' || refusal.reason === 'MaxClients') return undefined;
    return { reason: refusal.reason, message: `A test write to the master failed: ${refusal.message}` };
  },
  ReplicaLagging({ replication }) {
    if (!replication?.lagging.length) return undefined;
    const lags = replication.lagging.map(
      ({ ordinal, lagMs }) => `Server ${ordinal} lags by ${(lagMs / 1000).toFixed(1)} s.`,
    );
    return { reason: 'Lagging', message: `${lags.join(' ')} The limit is ${replication.limitMs / 1000} s.` };
  },
  CommandRejected({ rejectedCommands }) {
    if (!rejectedCommands) return undefined;
    const names = rejectedCommands.slice(0, MAX_LISTED_CHANGES).join(', ');
    const cause = names
      ? `The replica has skipped ${names}, which failed there.`
      : 'The replica has skipped a command, or its master had before its promotion.';
    return { reason: 'Skipped', message: `${cause} Its data may differ from the master's.` };
  },
  AgentsUnreachable({ replication }) {
    if (replication?.serversWithoutAgent === undefined) return undefined;
    const message = `No switchover to ${replication.serversWithoutAgent} is possible, because the agents have no connection on port ${PEER_PORT}.`;
    return { reason: 'NoConnection', message };
  },
  FailoverImpossible({ replication }) {
    const obstacle = replication?.failoverObstacle;
    return obstacle && { ...obstacle, message: `No failover is possible if this pod is lost. ${obstacle.message}` };
  },
  UserChanged({ changedUsers = [] }) {
    if (changedUsers.length === 0) return undefined;
    const list = changedUsers.map(({ name, change }) => `'${name}' ${change}`).join(', and ');
    return { reason: 'Changed', message: `Applications may be refused, because the ACL user ${list}.` };
  },
  ClientsDisconnected({ workload, gatewayRefusedSecondsAgo = Infinity }) {
    if (gatewayRefusedSecondsAgo <= EVENT_WINDOW_SECONDS) {
      const minutes = Math.max(1, Math.ceil(gatewayRefusedSecondsAgo / 60));
      const message = `The gateway has refused clients in the last ${minutes} min. Raise resources.gateway.memory.`;
      return { reason: 'gateway-limit', message };
    }
    const age = (limit: ClientLimit) => workload?.secondsSince[limit] ?? Infinity;
    const limit = CLIENT_LIMITS.reduce((newest, other) => (age(other) < age(newest) ? other : newest));
    if (age(limit) > EVENT_WINDOW_SECONDS) return undefined;
    const minutes = Math.max(1, Math.ceil(age(limit) / 60));
    const message = `The server has disconnected or rejected clients in the last ${minutes} min because of ${limit}.`;
    return { reason: limit, message };
  },
  MemoryLimitLowered({ memoryLimit }) {
    if (!memoryLimit?.isLowered) return undefined;
    const message = `The memory limit was lowered from ${bytesText(memoryLimit.planned)} to ${bytesText(memoryLimit.limit)}, so the next fork may be OOM-killed.`;
    return { reason: 'Lowered', message };
  },
  SettingNotRestored({ settingChanges = [] }) {
    const changes = settingChanges.filter(({ isRestored }) => !isRestored);
    return describeChanges(changes, (list) => `The topology's guarantees do not apply, because a client set ${list}.`);
  },
  ClockSkew({ clockAheadMs = 0 }) {
    if (Math.abs(clockAheadMs) < MAX_CLOCK_OFFSET_MS) return undefined;
    const [reason, direction] = clockAheadMs > 0 ? ['Ahead', 'ahead of'] : ['Behind', 'behind'];
    const seconds = Math.abs(clockAheadMs / 1000).toFixed(1);
    return { reason, message: `The clock is ${seconds} s ${direction} the other servers.` };
  },
  ClockStepped({ clockStep }) {
    if (!clockStep || clockStep.secondsAgo > EVENT_WINDOW_SECONDS) return undefined;
    const reason = clockStep.ms > 0 ? 'Forward' : 'Back';
    const seconds = Math.abs(clockStep.ms / 1000).toFixed(1);
    return { reason, message: `The node's clock has stepped ${reason.toLowerCase()} by ${seconds} s.` };
  },
  SlowDisk({ disk: { latencyMs = 0 } = {} }) {
    if (latencyMs < SLOW_DISK_MS) return undefined;
    return {
      reason: 'SlowFsync',
      message: `The disk is slow: an fsync on the data volume takes about ${latencyMs} ms.`,
    };
  },
  CertificateExpiring({ certificate }) {
    if (!certificate || certificate.days >= MIN_VALIDITY_DAYS) return undefined;
    const day = certificate.expires.slice(0, 10);
    if (certificate.days < 0) return { reason: 'Expired', message: `The certificate expired on ${day}.` };
    return { reason: 'Expiring', message: `The certificate expires in ${certificate.days} days, on ${day}.` };
  },
  CertificateIgnored({ certificate }) {
    if (certificate?.ignored === undefined) return undefined;
    const message = `The certificate was not replaced, because the new one in the Secret is invalid: ${certificate.ignored}.`;
    return { reason: 'Invalid', message };
  },
  MemoryNearLimit({ workload }) {
    if (!workload || workload.canEvict || !isMemoryNearlyFull(workload)) return undefined;
    return { reason: 'NearlyFull', message: `The server uses ${memoryText(workload)}. At 100%, writes fail.` };
  },
  ClientsNearLimit({ workload }) {
    if (!workload || workload.clients <= NEARLY_FULL * workload.maxClients) return undefined;
    return { reason: 'NearlyFull', message: `${workload.clients} of ${workload.maxClients} connections are open.` };
  },
  VolumeFilling({ volume }) {
    if (!volume || volume.available >= MIN_FREE_VOLUME_SHARE * volume.size) return undefined;
    const message = `Only ${percentText(volume.available / volume.size)} of the volume (${bytesText(volume.size)}) is free.`;
    return { reason: 'NearlyFull', message };
  },
  OldDataKept({ volume }) {
    if (!volume?.kept) return undefined;
    const { names, bytes } = volume.kept;
    const isUnplanned = names.some((name) => UNPLANNED_COPY.test(name));
    if (!isUnplanned && bytes <= MAX_KEPT_VOLUME_SHARE * volume.size) return undefined;
    const message = `Copies of old data use ${bytesText(bytes)} of ${bytesText(volume.size)} in ${DATA_DIR}/redis: ${names.join(', ')}.`;
    if (!isUnplanned) return { reason: 'Kept', message };
    return { reason: 'MayHoldWrites', message: `${message} They may hold writes that the master lacks.` };
  },
  HardLinksUnsupported({ unmet }) {
    if (unmet?.linkError === undefined) return undefined;
    const message = `The volume does not support hard links (${unmet.linkError}). The agent must copy the data files to keep them, and cannot keep them before a full sync that it has not ordered.`;
    return { reason: unmet.linkError, message };
  },
  DataFileIgnored({ volume }) {
    if (!volume?.misplaced?.length) return undefined;
    const paths = volume.misplaced.map((name) => `${DATA_DIR}/${name}`).join(', ');
    return { reason: 'Misplaced', message: `The server has not loaded ${paths}.` };
  },
  SettingChanged({ settingChanges = [] }) {
    const changes = settingChanges.filter(({ isRestored }) => isRestored);
    return describeChanges(changes, (list) => `A client set ${list}. The agent has undone that.`);
  },
  ConfigurationDrift({ runtimeChanges: { users, settings } = { users: [], settings: [] } }) {
    const changes = [
      ...settings.map(
        ({ setting, found, expected }) =>
          `${setting} is ${quote(found)} instead of ${quote(expected)} (set ${topologyKeyOf(setting)})`,
      ),
      ...users.map((name) => `the ACL user ${quote(name)} was added (set auth.users)`),
    ];
    if (changes.length === 0) return undefined;
    const omitted = changes.splice(MAX_LISTED_CHANGES).length;
    if (omitted > 0) changes.push(`and ${omitted} more`);
    return {
      reason: 'NotInTopology',
      message: `A failover or restart will lose runtime changes: ${changes.join(', ')}.`,
    };
  },
} satisfies Record<string, ConditionCheck>;

export type ConditionType = keyof typeof CONDITIONS;

/** The types of all conditions. Causes come before their symptoms. */
export const CONDITION_TYPES = Object.keys(CONDITIONS) as readonly ConditionType[];

/** Returns the conditions that are true for a pod. */
export function conditionsOf(facts: PodFacts): Condition[] {
  return CONDITION_TYPES.flatMap((type) => {
    const result = CONDITIONS[type](facts);
    return result ? [{ type, ...result }] : [];
  });
}

function isMemoryNearlyFull({ usedMemory, maxmemory }: WorkloadStatus): boolean {
  return maxmemory > 0 && usedMemory > NEARLY_FULL * maxmemory;
}

function describeChanges(changes: readonly SettingChange[], message: (list: string) => string) {
  if (changes.length === 0) return undefined;
  const list = changes.map(({ setting, found, expected }) => `${setting} to ${found} instead of ${expected}`);
  return { reason: changes.map(({ setting }) => setting).join(' '), message: message(list.join(', and ')) };
}

function quote(text: string): string {
  return JSON.stringify(text.slice(0, MAX_QUOTED_LENGTH));
}

/** Returns the key of a topology that determines a setting of the server. */
function topologyKeyOf(setting: string): string {
  const keys: Record<string, string> = {
    maxmemory: 'maxmemory',
    'maxmemory-clients': 'memory',
    'client-output-buffer-limit': 'memory',
    'io-threads': 'ioThreads',
    'repl-backlog-size': 'replicationBacklog',
    save: 'persistence.snapshots.save',
  };
  return keys[setting] ?? `redisConfig.${setting}`;
}
