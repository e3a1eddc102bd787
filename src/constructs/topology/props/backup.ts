import type { BackupChoice, RestoreChoice } from '../../backup/choices.js';
import { CLAIM_DIR } from '../../backup/rclone.js';
import { Schedule } from '../../kube/schedule.js';
import { type EntriesOf, mapping } from '../../schema/mappings.js';
import { required } from '../../schema/value-kind.js';
import { count, flag, text } from '../../schema/values.js';
import { fault, isDnsSubdomain, type Violation } from '../violation.js';
import type { ExternalSettings } from './external.js';

/** How a store of backups is reached. */
export interface BackupStoreProps {
  /**
   * The name of a Secret whose key `rclone.conf` configures the remote, its credentials and any encryption.
   * @default - `<name>-backup`, or no Secret if `claim` is set
   */
  readonly config?: string;
  /**
   * The name of a PVC that holds the backups instead of a remote. It is mounted at `/backups`.
   * @default - none
   */
  readonly claim?: string;
}

/** When backups are taken, and where they go. */
export interface BackupProps extends BackupStoreProps {
  /** The backup schedule, as a cron expression in UTC. `0 3 * * *` is every night at 03:00. */
  readonly schedule: string;
  /**
   * The destination, as an rclone path such as `s3:bucket/redis`. Backups go into a subfolder named after the topology.
   */
  readonly to: string;
  /** The number of backups to keep. @default 14 */
  readonly keep?: number;
  /**
   * Whether backups beyond `keep` are deleted. Disable this if the bucket has lifecycle rules or an object lock.
   * @default true
   */
  readonly prune?: boolean;
  /**
   * The schedule for test restores of the newest backup, as a cron expression in UTC, or `never`. A test reserves about
   * 70% of `memory` while it runs.
   * @default '0 5 * * 0' - Sundays at 05:00
   */
  readonly restoreTest?: string;
  /**
   * Also uploads all writes every few seconds, for point-in-time recovery (PITR). This runs one more pod.
   * @default false
   */
  readonly continuous?: boolean;
}

/** A backup with which a topology begins. */
export interface RestoreProps extends BackupStoreProps {
  /** The rclone path of the backups, including the source topology's subfolder: `s3:bucket/redis/production`. */
  readonly from: string;
  /** The name of a backup, as listed by the `backups` command, or the name of any `.rdb` file. @default latest */
  readonly backup?: string;
  /**
   * The point in time to recover to, in UTC, such as `2026-12-22T14:03:07Z`. Writes up to the end of that second are
   * restored. `latest` is the last uploaded second. The source topology must have used `backup.continuous`.
   * @default - the time of the backup
   */
  readonly time?: string;
}

/** The props about backups. */
export interface BackupGroupProps {
  /** Takes scheduled backups from a replica. @default - no backups */
  readonly backup?: BackupProps;
  /**
   * A backup to load when the topology first starts. A topology that already has data is not changed.
   * @default - the topology starts empty
   */
  readonly restore?: RestoreProps;
}

export interface BackupSettings {
  /** Absent: none is taken. */
  readonly backup?: BackupChoice;
  /** Absent: it begins empty. */
  readonly restore?: RestoreChoice;
}

const STORE: EntriesOf<BackupStoreProps> = {
  config: text('cache-backup'),
  claim: text('backups'),
};

export const backupKeys: EntriesOf<BackupGroupProps> = {
  backup: mapping<BackupProps>(
    {
      schedule: required(text('"0 3 * * *"')),
      to: required(text('s3:bucket/redis')),
      keep: count(14),
      prune: flag(),
      restoreTest: text('"0 5 * * 0"'),
      continuous: flag(),
      ...STORE,
    },
    'backup: { schedule: "0 3 * * *", to: s3:bucket/redis }',
  ),
  restore: mapping<RestoreProps>(
    {
      from: required(text('s3:bucket/redis/production')),
      backup: text('2026-12-22T03-00-00Z'),
      time: text('"2026-12-22T14:03:07Z"'),
      ...STORE,
    },
    'restore: { from: s3:bucket/redis/production }',
  ),
};

const DEFAULT_KEEP = 14;
/** Once a week, when most are asleep: it takes the memory of a server for some minutes. */
const DEFAULT_RESTORE_TEST = '0 5 * * 0';

export function resolveBackup(
  { backup, restore }: BackupGroupProps,
  { name }: { readonly name: string },
): BackupSettings {
  const folder = (path: string, claim?: string) =>
    claim === undefined ? path : `${CLAIM_DIR}/${path.replace(/^\/+/, '')}`;
  return {
    backup: backup && {
      schedule: backup.schedule,
      keep: backup.prune === false ? undefined : (backup.keep ?? DEFAULT_KEEP),
      restoreTest: backup.restoreTest === 'never' ? undefined : (backup.restoreTest ?? DEFAULT_RESTORE_TEST),
      continuous: backup.continuous ?? false,
      folder: `${folder(backup.to, backup.claim).replace(/\/+$/, '')}/${name}`,
      config: backup.config,
      claim: backup.claim,
    },
    restore: restore && {
      backup: restore.backup ?? 'latest',
      time: restore.time,
      folder: folder(restore.from, restore.claim).replace(/\/+$/, ''),
      config: restore.config,
      claim: restore.claim,
    },
  };
}

export function* backupRules({ backup, restore, origin }: BackupSettings & ExternalSettings): Generator<Violation> {
  if (backup) {
    if (!Schedule.parse(backup.schedule)) {
      yield fault(
        ['backup', 'schedule'],
        "'backup.schedule' must be five fields as cron has them, of a time that comes",
        backup.schedule,
        "write '0 3 * * *' for three o'clock each night, in UTC",
      );
    }
    if (backup.restoreTest !== undefined && !Schedule.parse(backup.restoreTest)) {
      yield fault(
        ['backup', 'restoreTest'],
        "'backup.restoreTest' must be five fields as cron has them, of a time that comes, or never",
        backup.restoreTest,
        'leave it out for Sundays at five, in UTC',
      );
    }
    if (backup.keep !== undefined && (!Number.isInteger(backup.keep) || backup.keep < 1)) {
      yield fault(
        ['backup', 'keep'],
        "'backup.keep' must be a whole number of at least 1",
        backup.keep,
        `leave it out for ${DEFAULT_KEEP}`,
      );
    }
    yield* placeRules(backup, 'backup', 'to');
  }
  if (restore) {
    if (!/^(latest|\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ|[^/]+\.rdb)$/.test(restore.backup)) {
      yield fault(
        ['restore', 'backup'],
        "'restore.backup' must be latest, the name of a backup, or that of a dump that ends in .rdb",
        restore.backup,
        'write it as 2026-12-22T03-00-00Z',
      );
    }
    if (restore.time !== undefined) yield* timeRules(restore.time, restore.backup);
    yield* placeRules(restore, 'restore', 'from');
  }
  if (restore && restore.folder === backup?.folder && restore.claim === backup.claim) {
    yield fault(
      ['backup', 'to'],
      "'backup.to' must lead to another folder than 'restore.from', since a backup of the topology while it is empty would be the newest one there",
      backup.folder,
      'give another folder, or the topology another name',
    );
  }
  if (restore && origin) {
    yield {
      path: ['restore'],
      message:
        "'restore' must not be given together with 'origin', since a topology begins with one or the other: drop one of them",
    };
  }
}

function* timeRules(time: string, backup: string): Generator<Violation> {
  const isSecond = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/.test(time) && !Number.isNaN(Date.parse(time));
  if (!isSecond && time !== 'latest') {
    yield fault(
      ['restore', 'time'],
      "'restore.time' must be a second in UTC",
      time,
      'write it as 2026-12-22T14:03:07Z, or latest for the last one that was saved',
    );
  }
  if (backup !== 'latest') {
    yield {
      path: ['restore', 'backup'],
      message:
        "'restore.backup' must not be given together with 'restore.time', which finds the backup before it by itself: drop one of them",
    };
  }
}

function* placeRules(place: BackupChoice | RestoreChoice, prop: string, key: string): Generator<Violation> {
  if (place.claim === undefined && !/^[\w.-]+:/.test(place.folder)) {
    yield fault(
      [prop, key],
      `'${prop}.${key}' must be a folder as rclone writes it, with a remote of its configuration before the colon`,
      place.folder,
      "write it as s3:bucket/redis, or give 'claim' for a volume",
    );
  }
  for (const name of ['config', 'claim'] as const) {
    const value = place[name];
    if (value === undefined || isDnsSubdomain(value)) continue;
    yield fault(
      [prop, name],
      `'${prop}.${name}' must be the name of a ${name === 'config' ? 'Secret' : 'PersistentVolumeClaim'}`,
      value,
      'write the name as kubectl shows it',
    );
  }
}
