// How `status`, the alerts and the dashboard present each condition of conditions.ts. No in-pod program may import
// this file, so that rewording an alert or changing its severity restarts no pod.
import { CONDITION_TYPES, type ConditionType } from './conditions.js';
import { RUN_DIR } from './paths.js';
import { PEER_PORT } from './ports.js';
import { REQUIREMENTS } from './requirements.js';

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
  readonly requires?: 'hasVolumes' | 'appendOnly' | 'snapshots' | 'tls' | 'keepsKeys';
  /** The symptoms that `status` hides: later conditions of the table, or `ConnectionFails` for its connection tests. */
  readonly causes?: readonly string[];
  /** Whether the failure of any pod can cause the condition. `status` then reports only that failure. */
  readonly isCausedByPods?: true;
  /** Whether the condition keeps the pod from starting. `status` then hides the pod's other problems. */
  readonly blocksStart?: true;
  /** Set if `fix` changes the topology while the pod cannot start. `status` then prints commands that recreate the pod. */
  readonly recreates?: 'pods';
  /** The alert's summary, which follows the pod's name. */
  readonly summary: string;
  readonly description: string;
  /** The first step towards a fix. `POD` stands for the pod's name. */
  readonly fix: string;
}

const DEFINITIONS: Record<ConditionType, ConditionDefinition> = {
  VolumeNotWritable: {
    ...REQUIREMENTS.VolumeNotWritable,
    recreates: 'pods',
    severity: 'critical',
    forSeconds: 60,
    summary: 'has no permission to use its volume',
    description:
      "A volume or its files belong to another user, usually because the storage ignores fsGroup. The pod's server and Sentinel do not start.",
  },
  VolumeTooNew: {
    ...REQUIREMENTS.VolumeTooNew,
    recreates: 'pods',
    severity: 'critical',
    forSeconds: 60,
    summary: 'has a volume that a newer release has written',
    description:
      "A newer release has written the volume, in a format that the running release cannot read. The pod's server and Sentinel do not start.",
  },
  VolumeShared: {
    ...REQUIREMENTS.VolumeShared,
    severity: 'critical',
    forSeconds: 60,
    summary: 'shares its volume with another pod',
    description: 'The volumes of two pods are the same folder. The pod that comes second does not start.',
  },
  LauncherUnreachable: {
    ...REQUIREMENTS.LauncherUnreachable,
    recreates: 'pods',
    severity: 'critical',
    forSeconds: 60,
    summary: 'has a container runtime that does not share named pipes',
    description:
      "The container runtime does not share named pipes between a pod's containers. The pod's server and Sentinel do not start.",
  },
  HelloIgnored: {
    ...REQUIREMENTS.HelloIgnored,
    severity: 'critical',
    forSeconds: 60,
    summary: "has a Sentinel that does not accept the agent's hello messages",
    description:
      'A Sentinel does not accept the hello messages with which the agents announce a new master. After a failover, clients may not find that master.',
  },
  VolumeFull: {
    severity: 'critical',
    finding: 'error',
    forSeconds: 60,
    requires: 'hasVolumes',
    causes: ['VolumeFilling', 'AppendOnlyFails', 'SnapshotsFail'],
    summary: 'has a full volume',
    description: 'The volume of a server is full. The server rejects writes with MISCONF, or exits.',
    fix: 'Raise `persistence.size`, then run cdkrs resize',
  },
  DiskFailed: {
    severity: 'critical',
    finding: 'error',
    forSeconds: 60,
    requires: 'hasVolumes',
    causes: ['AppendOnlyFails', 'SnapshotsFail', 'SlowDisk'],
    summary: 'has a failed volume',
    description:
      'The volume of a server returns errors, or completes no writes. That server cannot take part in an election.',
    fix: 'Check the volume and its node. Then mount the volume again with kubectl delete pod POD',
  },
  ResidentMemoryHigh: {
    severity: 'warning',
    finding: 'warning',
    // Defragmentation and a full sync can both need a minute to release memory.
    forSeconds: 120,
    summary: 'has a server whose resident memory is near its limit',
    description:
      "The resident memory of a server exceeds both 80 % of its container's limit and the size of a full server, or the agent has lowered maxmemory to offset fragmentation. A fork may get the server OOM-killed.",
    fix: 'Set `maxmemory` to its normal size, and raise `memory`. A cache can lower `maxmemory` instead.',
  },
  MemoryFull: {
    severity: 'critical',
    finding: 'error',
    blocksWrites: true,
    forSeconds: 60,
    causes: ['MemoryNearLimit'],
    summary: 'rejects writes, because its memory is full',
    description: 'The master has reached maxmemory, and rejects writes with OOM.',
    fix: 'Raise `memory`. Delete or evict keys only if you can afford to lose them. For details, run cdkrs diagnose',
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
  },
  ReplicaLagging: {
    severity: 'warning',
    finding: 'error',
    forSeconds: 300,
    isCausedByPods: true,
    summary: 'is a master with a replica that lags',
    description:
      'A connected replica lacks writes that are older than maxLag. The topology tolerates fewer failures until that replica has caught up.',
    fix: "Check the network, the disk and the CPU of the replica's node.",
  },
  CommandRejected: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 300,
    summary: 'is a replica that has skipped a replicated command',
    description:
      "A command from the master failed on this replica, so its data may differ from the master's. Once the command is no longer sent, the agents repair one replica at a time.",
    fix: 'Find the error, and change the application: kubectl logs POD -c redis | grep CRITICAL',
  },
  AgentsUnreachable: {
    severity: 'warning',
    finding: 'error',
    forSeconds: 300,
    isCausedByPods: true,
    summary: "is a master whose agent cannot reach a replica's agent",
    description:
      "A replica is connected to the master, but its agent is not connected to the master's agent. No switchover to that replica is possible.",
    fix: `Allow TCP port ${PEER_PORT} between the pods, and check that their agents are running.`,
  },
  FailoverImpossible: {
    severity: 'critical',
    finding: 'error',
    // The condition is true for most of a rolling update of three pods.
    forSeconds: 900,
    isCausedByPods: true,
    summary: 'is a master that no other server could replace',
    description:
      "Too few replicas, Sentinels or agents are reachable for a failover. If the master's pod is lost now, writes stop until it returns.",
    fix: `Start all pods, and allow traffic between them, including TCP port ${PEER_PORT}.`,
  },
  UserChanged: {
    severity: 'critical',
    finding: 'error',
    blocksWrites: true,
    forSeconds: 60,
    summary: "has an ACL user that differs from the topology's",
    description:
      "A client has deleted, disabled or changed an application's ACL user on one server. That application may get WRONGPASS or NOPERM.",
    fix: 'To keep the change, make it in `auth.users`. To undo it, run kubectl delete pod POD',
  },
  ClientsDisconnected: {
    severity: 'warning',
    finding: 'error',
    forSeconds: 0,
    summary: 'has disconnected or rejected clients',
    description:
      'A server reached one of its limits, and disconnected clients or rejected new connections. To the clients this looks like a network failure, and it is likely to happen again.',
    fix: 'Repair the client, or raise `memory` to get higher limits. For details, run cdkrs diagnose',
  },
  MemoryLimitLowered: {
    severity: 'critical',
    finding: 'error',
    forSeconds: 60,
    summary: 'has a server with a lower memory limit than it was configured for',
    description:
      'The memory limit of a server was lowered, usually by a vertical pod autoscaler. The server is still configured for the original limit, so it is OOM-killed when it grows past the new one.',
    fix: "Stop autoscalers from changing the pod's memory limit, then run kubectl delete pod POD",
  },
  SettingNotRestored: {
    severity: 'warning',
    finding: 'error',
    forSeconds: 60,
    summary: "runs with a safety-related setting that differs from the topology's",
    description: 'A setting that a guarantee depends on was changed, and the agent has not restored it.',
    fix: `kubectl exec POD -c agent -- node -e "fs.rmSync('${RUN_DIR}/keep-settings')"`,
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
  },
  ClockStepped: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 0,
    summary: 'runs on a node whose clock has stepped',
    description:
      'The clock of a node has jumped in the last 15 minutes. Keys on its server expire earlier or later by that amount.',
    fix: "Configure the node's time service to slew the clock instead of stepping it.",
  },
  SlowDisk: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 300,
    requires: 'hasVolumes',
    summary: 'has a slow disk',
    description:
      'An fsync on the volume of a server takes 100 ms or more. That delays writes, replication and elections.',
    fix: "Check the volume's IOPS and throughput limits, and its burst credits.",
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
  },
  ClientsNearLimit: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 300,
    summary: 'uses more than 90 % of maxclients',
    description: 'A server uses more than 90 % of maxclients. At the limit it rejects new connections.',
    fix: 'Shrink the pool of the application with the most connections. For details, run cdkrs diagnose',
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
  },
  OldDataKept: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 1800,
    requires: 'hasVolumes',
    summary: 'keeps copies of old data on its volume',
    description:
      'A restore, a follow, a repair, or a master that may lack some writes has left a copy of the previous data on a volume. The agent never deletes such a copy, because it may be the only one.',
    fix: 'Download the copies that you still need, then delete them: see docs/runbooks.md#redissentinelolddatakept',
  },
  HardLinksUnsupported: {
    ...REQUIREMENTS.HardLinksUnsupported,
    severity: 'warning',
    forSeconds: 300,
    requires: 'hasVolumes',
    summary: 'has a volume without hard links',
    description:
      'The volume of a server does not support hard links. Keeping old data then needs time and free space for a copy, and is not possible before every full sync.',
  },
  DataFileIgnored: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 300,
    requires: 'hasVolumes',
    summary: 'has a data file on its volume that the server does not load',
    description:
      'A dump or an append-only file was copied to the root of a volume. The servers do not load such files.',
    fix: 'Load the data with `restore` or `migrateFrom`, then delete the file: see docs/runbooks.md#redissentineldatafileignored',
  },
  SettingChanged: {
    severity: 'warning',
    finding: 'warning',
    forSeconds: 0,
    summary: 'had a safety-related setting changed by a client',
    description:
      'A client changed a setting that a guarantee depends on. The agent restores such settings, and logs their names and values.',
    fix: 'Change settings in the topology instead.',
  },
  ConfigurationDrift: {
    severity: 'warning',
    finding: 'warning',
    // This leaves an operator time to change a setting for a diagnosis, and to change it back.
    forSeconds: 1800,
    summary: 'has ACL users or settings that are not in the topology',
    description:
      'A client has added an ACL user or changed a setting on one server. Such changes are not replicated, so the next failover or restart loses them.',
    fix: 'Set these keys in the topology, and apply it.',
  },
};

/** Each condition's type and definition. Causes come before their symptoms. */
export const CONDITION_LIST = CONDITION_TYPES.map((type) => [type, DEFINITIONS[type]] as const);
