import type { RetentionPolicy } from '../../contract/backups/retention-policy.js';
import type { RestoreSelector } from '../../contract/backups/selection.js';
import type { Labels } from '../../contract/labels.js';
import type { NetworkEgressRule } from '../kube/objects.js';

/** The ServiceAccount of the backup, archive and restore pods. */
export interface BackupServiceAccountOptions {
  /** The name of an existing ServiceAccount. @default - `<name>-backup` is created */
  readonly name?: string;
  /** Annotations of the created ServiceAccount, such as `eks.amazonaws.com/role-arn` for IRSA. @default - none */
  readonly annotations?: Labels;
  /** Labels of the pods that use the ServiceAccount, such as `azure.workload.identity/use`. @default - none */
  readonly podLabels?: Labels;
}

/** The folder that holds a topology's backups, and the settings that pods need to reach it. */
export interface BackupLocation {
  /** The folder that holds the backups: an rclone path or, if `claim` is set, a path under `/backups`. */
  readonly folder: string;
  /** The Secret with `rclone.conf`. */
  readonly config?: string;
  /** The PVC that holds the backups, if they are not stored in a bucket. */
  readonly claim?: string;
  /** The options for the pods' ServiceAccount. If undefined, `<name>-backup` is created with default settings. */
  readonly serviceAccount?: BackupServiceAccountOptions;
  /**
   * The NetworkPolicy egress rules for reaching the bucket. If undefined, all egress is allowed, unless the backups are
   * on a PVC (`claim`).
   */
  readonly egress?: readonly NetworkEgressRule[];
}

/** The backup settings, with defaults filled in. */
export interface ResolvedBackup extends BackupLocation {
  /** The backup schedule, as a cron expression in UTC. */
  readonly schedule: string;
  /** How many recent, daily, weekly and monthly backups to keep. Undefined if backups are never deleted. */
  readonly retention?: RetentionPolicy;
  /** The deadline of a backup Job, in seconds. */
  readonly timeoutSeconds: number;
  /** The schedule of restore tests. Undefined if they only run on demand. */
  readonly restoreTest?: string;
  /** Whether writes are archived between backups. */
  readonly continuous: boolean;
  /** An existing Secret with the backup user's password. Undefined if a Job generates it. */
  readonly passwordSecret?: string;
}

/** The restore settings, with defaults filled in. */
export interface ResolvedRestore extends BackupLocation {
  /** The backup or point in time to restore. */
  readonly selector: RestoreSelector;
  /** Whether the restore accepts `FUNCTION LOAD` and `FUNCTION RESTORE` among the archived writes. */
  readonly allowFunctions: boolean;
}
