/** How many backups to keep. A backup stays if any rule keeps it. */
export interface RetentionPolicy {
  /** The number of most recent backups to keep. At least 1. */
  readonly last: number;
  /** The number of days for which to keep the day's last backup. */
  readonly daily?: number;
  /** The number of weeks for which to keep the week's last backup. */
  readonly weekly?: number;
  /** The number of months for which to keep the month's last backup. */
  readonly monthly?: number;
}
