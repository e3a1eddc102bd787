/** A folder of a store, and how it is reached. */
export interface BackupPlace {
  /** As rclone writes it, `REMOTE:PATH`; with a claim a path below `/backups`. */
  readonly folder: string;
  /** Secret whose key `rclone.conf` is rclone's configuration. */
  readonly config?: string;
  /** A PersistentVolumeClaim in the place of a store. */
  readonly claim?: string;
}

/** The backup settings, with defaults filled in. */
export interface BackupChoice extends BackupPlace {
  /** As `cron` has it, in UTC. */
  readonly schedule: string;
  /** How many are kept. Absent: nothing is ever deleted. */
  readonly keep?: number;
  /** When the newest one is tried, likewise. Absent: never. */
  readonly restoreTest?: string;
  /** Whether what is written between them is carried off too. */
  readonly continuous: boolean;
}

/** The restore settings, with defaults filled in. */
export interface RestoreChoice extends BackupPlace {
  /** Its name, or `latest`. */
  readonly backup: string;
  /** In its place: up to which second, `2026-12-22T14:03:07Z`, or `latest`. */
  readonly time?: string;
}
