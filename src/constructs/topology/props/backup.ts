import type { BackupChoice, RestoreChoice } from '../../backup/choices.js';
import { CLAIM_DIR } from '../../backup/rclone.js';
import { Schedule } from '../../kube/schedule.js';
import { type EntriesOf, mapping } from '../../schema/mappings.js';
import { entry, required } from '../../schema/value-kind.js';
import { count, flag, text } from '../../schema/values.js';
import { fault, isDnsSubdomain, type Violation } from '../violation.js';
import type { ExternalSettings } from './external.js';

/** How a store of backups is reached. */
export interface BackupStoreProps {
  /**
   * Name of the Secret whose key `rclone.conf` is the configuration of rclone: the store, its credentials, and whether it encrypts.
   * @default - `<name>-backup`; with `claim` none
   */
  readonly config?: string;
  /**
   * Name of a PersistentVolumeClaim that takes the place of a store. It is mounted as `/backups`.
   * @default - none
   */
  readonly claim?: string;
}

/** When backups are taken, and where they go. */
export interface BackupProps extends BackupStoreProps {
  /** As `cron` has it, in UTC: `0 3 * * *` is at three each night. */
  readonly schedule: string;
  /** Folder of the store, as rclone writes it: `s3:bucket/redis`. The topology's backups are in a folder below, of its name. */
  readonly to: string;
  /** How many are kept. @default 14 */
  readonly keep?: number;
  /**
   * Whether older ones are deleted. Turn it off where the bucket has lifecycle rules, or an object lock.
   * @default true
   */
  readonly prune?: boolean;
  /**
   * When an empty server begins with the newest backup, as `schedule` has it, or `never`. It reserves some 70 % of `memory` for the
   * minutes that it takes.
   * @default 0 5 * * 0
   */
  readonly restoreTest?: string;
  /**
   * Whether what is written between them is carried off too, every few seconds, so that any second can be restored. It takes one
   * more pod.
   * @default false
   */
  readonly continuous?: boolean;
}

/** A backup with which a topology begins. */
export interface RestoreProps extends BackupStoreProps {
  /** The folder that it is in, the topology's own that wrote it: `s3:bucket/redis/production`. */
  readonly from: string;
  /** Its name, as `cdk8s-redis-sentinel backups` lists it, or that of a dump of any origin, `dump.rdb`. @default latest */
  readonly backup?: string;
  /**
   * A moment in UTC, `2026-12-22T14:03:07Z`, in place of a backup: all is restored that was written until the end of that second.
   * `latest` is the last second that was saved. For a topology with `backup.continuous`.
   * @default - what the backup has
   */
  readonly time?: string;
}

/** The props about backups. */
export interface BackupGroupProps {
  /** @default - none is taken */
  readonly backup?: BackupProps;
  /**
   * The first data of the topology. One that has data is left alone.
   * @default - none: it begins empty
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
  config: entry(
    text('cache-backup'),
    "Secret with rclone's configuration, under the key rclone.conf",
    '`<name>-backup`; with `claim` none',
  ),
  claim: entry(text('backups'), 'PersistentVolumeClaim in place of a store, mounted as /backups', 'none'),
};

export const backupKeys: EntriesOf<BackupGroupProps> = {
  backup: entry(
    mapping<BackupProps>(
      {
        schedule: required(text('"0 3 * * *"'), 'when, as cron has it, in UTC'),
        to: required(
          text('s3:bucket/redis'),
          'folder of the store, as rclone writes it; each topology has its own in it',
        ),
        keep: entry(count(14), 'how many are kept', '14'),
        prune: entry(flag(), 'whether older ones are deleted; not where the bucket has rules of its own', 'yes'),
        restoreTest: entry(
          text('"0 5 * * 0"'),
          'when an empty server begins with the newest one, to see that it can; `never`',
          '"0 5 * * 0", Sundays at five',
        ),
        continuous: entry(flag(), 'also what is written between them: any second can be restored', 'no'),
        ...STORE,
      },
      'backup: { schedule: "0 3 * * *", to: s3:bucket/redis }',
    ),
    'dumps of a replica, on a schedule',
    'none',
  ),
  restore: entry(
    mapping<RestoreProps>(
      {
        from: required(text('s3:bucket/redis/production'), 'folder of the topology that wrote it'),
        backup: entry(text('2026-12-22T03-00-00Z'), 'which one', 'latest'),
        time: entry(
          text('"2026-12-22T14:03:07Z"'),
          'up to which second, in UTC, or `latest`; where backups are continuous',
          'what the backup has',
        ),
        ...STORE,
      },
      'restore: { from: s3:bucket/redis/production }',
    ),
    'a backup that the topology begins with; one that has data is left alone',
    'none: it begins empty',
  ),
};

export const DEFAULT_KEEP = 14;
/** Once a week, when most are asleep: it takes the memory of a server for some minutes. */
export const DEFAULT_RESTORE_TEST = '0 5 * * 0';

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

export function* backupRules({
  backup,
  restore,
  migrateFrom,
}: BackupSettings & ExternalSettings): Generator<Violation> {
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
        'leave it out for 14',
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
  if (restore && migrateFrom) {
    yield {
      path: ['restore'],
      message:
        "'restore' must not be given together with 'migrateFrom', since a topology begins with one or the other: drop one of them",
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
