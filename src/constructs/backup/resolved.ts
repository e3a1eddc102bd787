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
  /** Labels of the pods that use it, such as `azure.workload.identity/use`. @default - none */
  readonly podLabels?: Labels;
}

/** The folder of a topology name, and how pods reach it. */
export interface BackupLocation {
  /** An rclone path, or a path below `/backups` if `claim` is set. */
  readonly folder: string;
  /** The Secret with `rclone.conf`. */
  readonly config?: string;
  /** The PVC that replaces a bucket. */
  readonly claim?: string;
  /** The ServiceAccount of the pods. Undefined for the default one. */
  readonly serviceAccount?: BackupServiceAccountOptions;
  /** The egress rules that lead to the bucket. Undefined for the default. */
  readonly egress?: readonly NetworkEgressRule[];
}

/** The backup settings, with defaults filled in. */
export interface ResolvedBackup extends BackupLocation {
  /** A cron expression in UTC. */
  readonly schedule: string;
  /** Undefined if nothing is ever deleted. */
  readonly retention?: RetentionPolicy;
  /** The deadline of a backup Job. */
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
  /** The incarnation and the point in time to restore. */
  readonly selector: RestoreSelector;
  /** Whether the archive may load functions. */
  readonly allowFunctions: boolean;
}
