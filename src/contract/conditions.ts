// The table of conditions. An agent evaluates it for its pod, and publishes the conditions that are true. `status`,
// `diagnose`, the metric `condition`, the alerts and the dashboard all derive from it. To add a condition, add an entry
// here, and a section `### RedisSentinel<type>` to docs/runbooks.md.
import type { CertificateStatus, Condition, MemoryLimitStatus, SettingChange } from './agent-status.js';
import { DATA_DIR, RUN_DIR } from './paths.js';
import {
  bytesText,
  CLIENT_LIMITS,
  type ClientLimit,
  memoryText,
  percentText,
  type WorkloadStatus,
} from './workload.js';

/** An agent's observations of its pod. A field is undefined if it is unknown or does not apply. */
export interface PodFacts {
  /** Set if the pod's server is a master. */
  readonly master?: {
    readonly replicasInSync: number;
    readonly minReplicas: number;
    /** Why the agent's test write on a new connection failed. */
    readonly refusal?: WriteRefusal;
  };
  readonly isFenced?: boolean;
  readonly workload?: WorkloadStatus;
  readonly volume?: {
    readonly size: number;
    readonly available: number;
    /** The copies of replaced or damaged data in the server's directory. */
    readonly kept?: { readonly names: readonly string[]; readonly bytes: number };
  };
  readonly certificate?: CertificateStatus;
  /** How far the server's clock is ahead of the median of all servers. */
  readonly clockAheadMs?: number;
  readonly memoryLimit?: MemoryLimitStatus;
  readonly settingChanges?: readonly SettingChange[];
  readonly changedUsers?: readonly ChangedUser[];
}

/** An application's ACL user that a client has changed on the server. */
export interface ChangedUser {
  readonly name: string;
  readonly change: 'was deleted' | 'is disabled' | 'has another password' | 'has other permissions';
}

export interface WriteRefusal {
  /** The server's error code, such as `OOM`, or one of `MaxClients`, `NoReply` and `NoConnection`. */
  readonly reason: string;
  readonly message: string;
}

export interface ConditionDefinition {
  /** The severity of the alert. */
  readonly severity: 'critical' | 'warning';
  /** The kind of finding in `status`. An `error` makes the topology unhealthy. */
  readonly finding: 'error' | 'warning';
  /** Whether applications cannot write if the condition is true on the master. */
  readonly blocksWrites?: true;
  /** How long the condition must be true before its alert fires. */
  readonly forSeconds: number;
  /** The feature without which the condition cannot be true. The alert is then omitted. */
  readonly requires?: 'fence' | 'hasVolumes' | 'appendOnly' | 'snapshots' | 'tls' | 'keepsKeys' | 'hasUsers';
  /** The symptoms that `status` hides: later conditions of the table, or `ConnectionFails` for its connection tests. */
  readonly causes?: readonly string[];
  /** The alert's summary, which follows the pod's name. */
  readonly summary: string;
  readonly description: string;
  /** The first step towards a fix. `POD` stands for the pod's name. */
  readonly fix: string;
  /** Returns the reason and the message if the condition is true. */
  evaluate(facts: PodFacts): Omit<Condition, 'type'> | undefined;
}

/** How long a condition about a past event stays true, so that the event is noticed. */
export const EVENT_WINDOW_SECONDS = 900;
/** The smallest clock offset that counts as skew. It is four times the largest error of the measurement. */
export const MAX_CLOCK_OFFSET_MS = 1000;
/** At `maxmemory`, small writes succeed now and then. `MemoryFull` therefore stays true this long after an error. */
const OOM_WINDOW_SECONDS = 60;
/** The share of `maxmemory` or `maxclients` from which a server counts as nearly full. */
const NEARLY_FULL = 0.9;
const MIN_FREE_VOLUME_SHARE = 0.15;
/** Copies of old data that use less of a volume are not reported. */
const MAX_KEPT_VOLUME_SHARE = 0.05;
/** A volume with less space counts as full, because a second of writes can use that much. */
const MIN_FREE_VOLUME_BYTES = 4 * 2 ** 20;
/** Certificates are normally renewed earlier: cert-manager renews them when a third of their lifetime is left. */
const MIN_VALIDITY_DAYS = 14;

/** The conditions by type. Causes come before their symptoms. */
export const CONDITIONS = {
  VolumeFull: {
    severity: 'critical',
    finding: 'error',
    forSeconds: 60,
    requires: 'hasVolumes',
    causes: ['VolumeFilling', 'AppendOnlyFails', 'SnapshotsFail'],
    summary: 'has a full volume',
    description: 'The volume of a server is full. The server rejects writes with MISCONF, or exits.',
    fix: 'Raise `persistence.size`, then run cdkrs resize',
    evaluate({ volume }) {
      if (!volume || volume.available >= MIN_FREE_VOLUME_BYTES) return undefined;
      const message = `The volume is full: ${bytesText(volume.available)} of ${bytesText(volume.size)} are free.`;
      return { reason: 'NoSpace', message };
    },
  },
  MemoryFull: {
    severity: 'critical',
    finding: 'error',
    blocksWrites: true,
    forSeconds: 60,
    causes: ['MemoryNearLimit'],
    summary: 'rejects writes, because its memory is full',
    description: 'The master has reached maxmemory, and rejects writes with OOM.',
    fix: 'Raise `memory`, delete keys, or allow eviction with `maxmemoryPolicy`. For details, run cdkrs diagnose',
    evaluate({ master, workload }) {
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
  },
  ClientLimitReached: {
    severity: 'critical',
    finding: 'error',
    blocksWrites: true,
    forSeconds: 60,
    causes: ['ClientsNearLimit', 'ClientsDisconnected', 'ConnectionFails'],
    summary: 'rejects new connections, because it has reached maxclients',
    description: 'A server has reached maxclients. New clients, replicas and Sentinels cannot connect.',
    fix: 'Restart the application that leaks connections, or shrink its pool.',
    evaluate({ master, workload }) {
      const refusal = master?.refusal?.reason === 'MaxClients' ? master.refusal : undefined;
      if (!workload || (!refusal && workload.clients < workload.maxClients)) return undefined;
      const message = `The server rejects new connections: ${workload.clients} of ${workload.maxClients} are open.`;
      return { reason: 'MaxClients', message: refusal ? `${message} ${refusal.message}`.trim() : message };
    },
  },
  AppendOnlyFails: {
    severity: 'critical',
    finding: 'error',
    forSeconds: 120,
    requires: 'appendOnly',
    summary: 'cannot write or rewrite its append-only file',
    description:
      'A server cannot write or rewrite its append-only file (AOF). If writing fails, a master rejects writes with MISCONF. If rewriting fails, the file keeps growing.',
    fix: 'Look for a disk error or a failed fork: kubectl logs POD -c redis --tail=20',
    evaluate({ workload }) {
      if (workload?.hasAofWriteFailed) {
        return { reason: 'WriteFailed', message: 'The server cannot write to its append-only file.' };
      }
      if (!workload?.hasAofRewriteFailed) return undefined;
      return { reason: 'RewriteFailed', message: 'The last rewrite of the append-only file failed.' };
    },
  },
  SnapshotsFail: {
    severity: 'critical',
    finding: 'error',
    forSeconds: 120,
    requires: 'snapshots',
    summary: 'failed to take its last snapshot',
    description:
      'The last snapshot of a server failed. Without an append-only file, a master rejects writes with MISCONF until a snapshot succeeds.',
    fix: 'Look for a disk error or a failed fork: kubectl logs POD -c redis --tail=20',
    evaluate: ({ workload }) =>
      workload?.hasSnapshotFailed ? { reason: 'SaveFailed', message: 'The last snapshot failed.' } : undefined,
  },
  Fenced: {
    severity: 'critical',
    finding: 'error',
    blocksWrites: true,
    forSeconds: 60,
    requires: 'fence',
    summary: 'is an isolated master, and has paused writes',
    description:
      'The master can reach neither enough replicas nor a majority of the Sentinels, so it has paused writes. If a majority of the Sentinels can reach each other, they elect a new master.',
    fix: 'Repair the network between the pods.',
    evaluate({ isFenced }) {
      const message = 'Writes are paused, because the master cannot reach its replicas or the Sentinels.';
      return isFenced ? { reason: 'Isolated', message } : undefined;
    },
  },
  WritesRefused: {
    severity: 'critical',
    finding: 'error',
    blocksWrites: true,
    forSeconds: 120,
    summary: 'is a master that refuses writes',
    description:
      'The master refuses writes, for example because too few replicas are in sync, its disk fails, or a script or CLIENT PAUSE blocks it.',
    fix: 'For NOREPLICAS, bring the replicas back. Otherwise stop the client or repair the disk that blocks the master. For details, run cdkrs diagnose',
    evaluate({ master }) {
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
  },
  UserChanged: {
    severity: 'critical',
    finding: 'error',
    blocksWrites: true,
    forSeconds: 60,
    requires: 'hasUsers',
    summary: "has an ACL user that differs from the topology's",
    description:
      "A client has deleted, disabled or changed an application's ACL user on one server. That application may get WRONGPASS or NOPERM.",
    fix: 'To keep the change, make it in `auth.users`. To undo it, run kubectl delete pod POD',
    evaluate({ changedUsers = [] }) {
      if (changedUsers.length === 0) return undefined;
      const list = changedUsers.map(({ name, change }) => `'${name}' ${change}`).join(', and ');
      return { reason: 'Changed', message: `Applications may be refused, because the ACL user ${list}.` };
    },
  },
  ClientsDisconnected: {
    severity: 'warning',
    finding: 'error',
    forSeconds: 0,
    summary: 'has disconnected or rejected clients',
    description:
      'A server reached one of its limits, and disconnected clients or rejected new connections. To the clients this looks like a network failure, and it is likely to happen again.',
    fix: 'Repair the client, or raise `memory` to get higher limits. For details, run cdkrs diagnose',
    evaluate({ workload }) {
      const age = (limit: ClientLimit) => workload?.secondsSince[limit] ?? Infinity;
      const limit = CLIENT_LIMITS.reduce((newest, other) => (age(other) < age(newest) ? other : newest));
      if (age(limit) > EVENT_WINDOW_SECONDS) return undefined;
      const minutes = Math.max(1, Math.ceil(age(limit) / 60));
      const message = `The server has disconnected or rejected clients in the last ${minutes} min because of ${limit}.`;
      return { reason: limit, message };
    },
  },
  MemoryLimitLowered: {
    severity: 'critical',
    finding: 'error',
    forSeconds: 60,
    summary: 'has a server with a lower memory limit than it was configured for',
    description:
      'The memory limit of a server was lowered, usually by a vertical pod autoscaler. The server is still configured for the original limit, so it is OOM-killed when it grows past the new one.',
    fix: "Stop autoscalers from changing the pod's memory limit, then run kubectl delete pod POD",
    evaluate({ memoryLimit }) {
      if (!memoryLimit?.isLowered) return undefined;
      const message = `The memory limit was lowered from ${bytesText(memoryLimit.planned)} to ${bytesText(memoryLimit.limit)}, so the next fork may be OOM-killed.`;
      return { reason: 'Lowered', message };
    },
  },
  SettingNotRestored: {
    severity: 'warning',
    finding: 'error',
    forSeconds: 60,
    summary: "runs with a safety-related setting that differs from the topology's",
    description: 'A setting that a guarantee depends on was changed, and the agent has not restored it.',
    fix: `kubectl exec POD -c agent -- node -e "fs.rmSync('${RUN_DIR}/keep-settings')"`,
    evaluate({ settingChanges = [] }) {
      const changes = settingChanges.filter(({ isRestored }) => !isRestored);
      return describeChanges(
        changes,
        (list) => `The topology's guarantees do not apply, because a client set ${list}.`,
      );
    },
  },
  ClockSkew: {
    severity: 'warning',
    finding: 'error',
    // This gives a node that has just started time to set its clock.
    forSeconds: 600,
    summary: 'runs on a node whose clock is off',
    description:
      'The clock of a server differs from those of the others. After a promotion, keys expire too early if the clock of the new master is ahead, and too late if it is behind.',
    fix: "Enable NTP on the pod's node. Otherwise keys expire too early or too late after a failover.",
    evaluate({ clockAheadMs = 0 }) {
      if (Math.abs(clockAheadMs) < MAX_CLOCK_OFFSET_MS) return undefined;
      const [reason, direction] = clockAheadMs > 0 ? ['Ahead', 'ahead of'] : ['Behind', 'behind'];
      const seconds = Math.abs(clockAheadMs / 1000).toFixed(1);
      return { reason, message: `The clock is ${seconds} s ${direction} the other servers.` };
    },
  },
  CertificateExpiring: {
    severity: 'warning',
    finding: 'error',
    forSeconds: 300,
    requires: 'tls',
    summary: 'has a certificate that expires within two weeks',
    description:
      'The certificate in use expires within two weeks and has not been renewed. After it expires, clients, replicas and Sentinels cannot connect.',
    fix: 'Put a valid certificate into its Secret.',
    evaluate({ certificate }) {
      if (!certificate || certificate.days >= MIN_VALIDITY_DAYS) return undefined;
      const day = certificate.expires.slice(0, 10);
      if (certificate.days < 0) return { reason: 'Expired', message: `The certificate expired on ${day}.` };
      return { reason: 'Expiring', message: `The certificate expires in ${certificate.days} days, on ${day}.` };
    },
  },
  CertificateIgnored: {
    severity: 'warning',
    finding: 'error',
    forSeconds: 300,
    requires: 'tls',
    summary: 'has rejected its mounted certificate',
    description:
      'The certificate in the Secret is not valid, so the previous one stays in use until it expires. The agent logs the reason.',
    fix: 'Put a valid certificate into its Secret.',
    evaluate({ certificate }) {
      if (certificate?.ignored === undefined) return undefined;
      const message = `The certificate was not replaced, because the new one in the Secret is invalid: ${certificate.ignored}.`;
      return { reason: 'Invalid', message };
    },
  },
  MemoryNearLimit: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 600,
    requires: 'keepsKeys',
    summary: 'uses more than 90 % of maxmemory',
    description:
      'A server uses more than 90 % of maxmemory, and has no keys that it may evict. At the limit it rejects writes with OOM.',
    fix: 'Raise `memory`, delete keys, or allow eviction with `maxmemoryPolicy`.',
    evaluate({ workload }) {
      if (!workload || workload.canEvict || !isMemoryNearlyFull(workload)) return undefined;
      return { reason: 'NearlyFull', message: `The server uses ${memoryText(workload)}. At 100%, writes fail.` };
    },
  },
  ClientsNearLimit: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 300,
    summary: 'uses more than 90 % of maxclients',
    description: 'A server uses more than 90 % of maxclients. At the limit it rejects new connections.',
    fix: 'Shrink the pool of the application with the most connections. For details, run cdkrs diagnose',
    evaluate({ workload }) {
      if (!workload || workload.clients <= NEARLY_FULL * workload.maxClients) return undefined;
      return { reason: 'NearlyFull', message: `${workload.clients} of ${workload.maxClients} connections are open.` };
    },
  },
  VolumeFilling: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 900,
    requires: 'hasVolumes',
    summary: 'has less than 15 % of its volume left',
    description:
      'Less than 15 % of a server’s volume is free. With a full volume, the server rejects writes or exits. An AOF rewrite needs space for a second copy of the data.',
    fix: 'Raise `persistence.size`, then run cdkrs resize',
    evaluate({ volume }) {
      if (!volume || volume.available >= MIN_FREE_VOLUME_SHARE * volume.size) return undefined;
      const message = `Only ${percentText(volume.available / volume.size)} of the volume (${bytesText(volume.size)}) is free.`;
      return { reason: 'NearlyFull', message };
    },
  },
  OldDataKept: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 1800,
    requires: 'hasVolumes',
    summary: 'keeps copies of old data that use more than 5 % of its volume',
    description:
      'A restore, a follow, a forced promotion or a repair has left a copy of the previous data on a volume. The agent never deletes such a copy, because it may be the only one.',
    fix: 'Download the copies that you still need, then delete them: see docs/runbooks.md#redissentinelolddatakept',
    evaluate({ volume }) {
      if (!volume?.kept || volume.kept.bytes <= MAX_KEPT_VOLUME_SHARE * volume.size) return undefined;
      const { names, bytes } = volume.kept;
      const message = `Copies of old data use ${bytesText(bytes)} of ${bytesText(volume.size)} in ${DATA_DIR}/redis: ${names.join(', ')}.`;
      return { reason: 'Kept', message };
    },
  },
  SettingChanged: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 0,
    summary: 'had a safety-related setting changed by a client',
    description:
      'A client changed a setting that a guarantee depends on. The agent restores such settings, and logs their names and values.',
    fix: 'Change settings in the topology instead, and restrict applications with `auth.users`.',
    evaluate({ settingChanges = [] }) {
      const changes = settingChanges.filter(({ isRestored }) => isRestored);
      return describeChanges(changes, (list) => `A client set ${list}. The agent has undone that.`);
    },
  },
} as const satisfies Record<string, ConditionDefinition>;

export type ConditionType = keyof typeof CONDITIONS;

/** The entries of `CONDITIONS`, in order. */
export const CONDITION_LIST = Object.entries(CONDITIONS) as readonly [ConditionType, ConditionDefinition][];

/** Returns the conditions that are true for a pod. */
export function conditionsOf(facts: PodFacts): Condition[] {
  return CONDITION_LIST.flatMap(([type, { evaluate }]) => {
    const result = evaluate(facts);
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
