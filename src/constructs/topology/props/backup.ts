import type { Cron, Duration, Size } from 'cdk8s';
import { isUtcSecond } from '../../../contract/backups/selection.js';
import {
  type BackupLocation,
  type BackupServiceAccountOptions,
  CLAIM_DIR,
  MAX_BUCKET_MEMORY,
  type ResolvedBackup,
  type ResolvedRestore,
} from '../../backup/backup-pod.js';
import type { NetworkEgressRule } from '../../kube/objects.js';
import { type NameOrResource, nameOf } from '../../kube/reference.js';
import { Schedule } from '../../kube/schedule.js';
import { type EntriesOf, mapping } from '../../schema/mappings.js';
import { reference } from '../../schema/props-check.js';
import { bytes, duration, milliseconds, sizeText } from '../../schema/quantities.js';
import { hasToken } from '../../schema/tokens.js';
import { count, flag, listOf, required, text, textsByName, type ValueKind } from '../../schema/value-kind.js';
import { isWithin, objectNameRules, type Violation, violation } from '../../schema/violation.js';
import type { ExternalSettings } from './external.js';
import { egressRule } from './kubernetes.js';
import { annotationRules, labelRules } from './naming.js';

/** The settings that pods need to access the bucket or PVC with the backups. */
export interface BackupStoreOptions {
  /**
   * The Secret whose key `rclone.conf` configures the remote, its credentials and any encryption. If the Secret has a
   * key `ca.crt`, rclone trusts that CA instead of the public CAs.
   * @default - `<name>-backup`, or no Secret if `claim` is set
   */
  readonly config?: NameOrResource;
  /**
   * A PVC to store the backups on, instead of an rclone remote. It is mounted at `/backups`.
   * @default - none
   */
  readonly claim?: NameOrResource;
  /**
   * The ServiceAccount of the pods that access the bucket, for IRSA or Workload Identity.
   * @default - `<name>-backup` is created, without permissions
   */
  readonly serviceAccount?: BackupServiceAccountOptions;
  /**
   * NetworkPolicy egress rules that allow access to the bucket. DNS and the topology itself are always allowed.
   * @default - any destination, or none if `claim` is set
   */
  readonly egress?: readonly NetworkEgressRule[];
}

/** The schedule, destination and retention of backups. */
export interface BackupOptions extends BackupStoreOptions {
  /**
   * The backup schedule, as a cron expression in UTC. `0 3 * * *` is every night at 03:00.
   * @example
   * Cron.schedule({ minute: '0', hour: '3' }) // Always set the minute: its default is every minute.
   */
  readonly schedule: string | Cron;
  /**
   * The destination: an rclone path such as `s3:bucket/redis`, or a folder on the PVC if `claim` is set. Backups go
   * into the subfolder `<name>/<namespace>_<ID>`. The ID identifies the data set, and changes when the topology starts
   * empty or is restored.
   */
  readonly to: string;
  /** The number of most recent backups to keep. @default - 14, in addition to those of `keepDaily` */
  readonly keep?: number;
  /**
   * Also keeps the last backup of each day, for this many days. Days without a backup do not count.
   * @default - 16, which reaches back two weeks with any schedule, or 0 if `keep` is set
   */
  readonly keepDaily?: number;
  /**
   * Also keeps the last backup of each week (Monday to Sunday), for this many weeks. Weeks without a backup do not
   * count.
   * @default 0
   */
  readonly keepWeekly?: number;
  /**
   * Also keeps the last backup of each month, for this many months. Months without a backup do not count.
   * @default 0
   */
  readonly keepMonthly?: number;
  /**
   * Whether old backups are deleted. Disable this if the bucket has lifecycle rules or an object lock.
   * @default true
   */
  readonly prune?: boolean;
  /**
   * The deadline of a backup Job, including retries. A Job that takes longer is stopped, so that the next backup can
   * run.
   * @default - 15 minutes, plus 5 minutes for each GiB of `memory`
   */
  readonly timeout?: Duration;
  /**
   * The schedule for test restores of the newest backup, as a cron expression in UTC, or `never`. A test reserves about
   * 70% of `memory` while it runs.
   * @default '0 5 * * 0' - Sundays at 05:00
   */
  readonly restoreTest?: string | Cron;
  /**
   * Also uploads all writes every few seconds, for point-in-time recovery (PITR). This runs one more pod.
   * @default false
   */
  readonly continuous?: boolean;
  /**
   * An existing Secret whose key `password` becomes the password of the read-only ACL user `backup`.
   * @default - a Job generates the Secret `<name>-backup-auth`
   */
  readonly passwordSecret?: NameOrResource;
}

/** A backup to load into a new topology. */
export interface RestoreOptions extends BackupStoreOptions {
  /**
   * The rclone path of the backups: the source topology's `backup.to`, followed by its name, as in
   * `s3:bucket/redis/production`.
   */
  readonly from: string;
  /**
   * The ID of the data set to restore from, as listed by `cdkrs backups`. A topology gets a new data set when it starts
   * empty or is restored.
   * @default - the data set backed up from this topology's namespace. If there are several, the restore fails and lists
   * them.
   */
  readonly incarnation?: string;
  /**
   * The name of a backup, as listed by `cdkrs backups`, or the name of any `.rdb` file in `from`.
   * @default - the newest backup, and all writes that were archived after it
   */
  readonly backup?: string;
  /**
   * The point in time to recover to, in UTC, such as `2026-12-22T14:03:07Z`. Writes up to the end of that second are
   * restored. The source topology must have used `backup.continuous`.
   * @default - the last archived write
   */
  readonly time?: string;
  /**
   * The time of a `FLUSHALL` or `FLUSHDB`, as listed by `cdkrs backups`. The restore stops just before that flush.
   * @default - flushes are replayed like other writes
   */
  readonly beforeFlush?: string;
  /**
   * Restores the backup even if this topology has newer backups of its own. By default, such a restore fails, so that a
   * forgotten `restore` key cannot load outdated data after the volumes are lost.
   * @default false
   */
  readonly ignoreNewerBackups?: boolean;
  /**
   * Accepts `FUNCTION LOAD` and `FUNCTION RESTORE` among the archived writes that the restore replays. These commands
   * are refused by default, because anyone who can write to the bucket could add code this way.
   * @default false
   */
  readonly allowFunctions?: boolean;
}

/** The props for backup and restore. */
export interface BackupProps {
  /** Takes scheduled backups from a replica. @default - no backups */
  readonly backup?: BackupOptions;
  /**
   * A backup to load when the topology first starts. The restore never overwrites a topology that has already accepted
   * writes.
   * @default - the topology starts empty
   */
  readonly restore?: RestoreOptions;
}

export interface BackupSettings {
  /** The resolved `backup` prop. Undefined if no backups are taken. */
  readonly backup?: ResolvedBackup;
  /** The resolved `restore` prop. Undefined if the topology starts empty. */
  readonly restore?: ResolvedRestore;
}

function cron(example: string): ValueKind<string> {
  return { ...text(example), fromObject: ({ expressionString }) => expressionString };
}

const STORE: EntriesOf<BackupStoreOptions> = {
  config: reference('cache-backup'),
  claim: reference('backups'),
  serviceAccount: mapping<BackupServiceAccountOptions>(
    {
      name: text('redis-backups'),
      annotations: textsByName('{ eks.amazonaws.com/role-arn: "arn:aws:iam::123456789012:role/backups" }'),
      podLabels: textsByName('{ azure.workload.identity/use: "true" }'),
    },
    'serviceAccount: { name: redis-backups }',
  ),
  egress: listOf(egressRule),
};

export const backupKeys: EntriesOf<BackupProps> = {
  backup: mapping<BackupOptions>(
    {
      schedule: required(cron('"0 3 * * *"')),
      to: required(text('s3:bucket/redis')),
      keep: count(14),
      keepDaily: count(7),
      keepWeekly: count(4),
      keepMonthly: count(12),
      prune: flag(),
      timeout: duration('30m'),
      restoreTest: cron('"0 5 * * 0"'),
      continuous: flag(),
      passwordSecret: reference('cache-backup-auth'),
      ...STORE,
    },
    'backup: { schedule: "0 3 * * *", to: s3:bucket/redis }',
  ),
  restore: mapping<RestoreOptions>(
    {
      from: required(text('s3:bucket/redis/production')),
      incarnation: text('3f9a1c2e'),
      backup: text('2026-12-22T03-00-00Z'),
      time: text('"2026-12-22T14:03:07Z"'),
      beforeFlush: text('"2026-12-22T14:03:07Z"'),
      ignoreNewerBackups: flag(),
      allowFunctions: flag(),
      ...STORE,
    },
    'restore: { from: s3:bucket/redis/production }',
  ),
};

const DEFAULT_KEEP = 14;
/** Two weeks lie between the last backup of the oldest day and the first backup of today. */
const DEFAULT_KEEP_DAILY = 16;
/**
 * The default schedule of restore tests. A test needs as much memory as a server for a few minutes, so it runs at a
 * quiet time.
 */
const DEFAULT_RESTORE_TEST = '0 5 * * 0';
/**
 * The default deadline of a backup Job: `base`, plus `perGibibyte` for each GiB of memory. It allows for a bucket
 * outage of ten minutes, and for uploads as slow as 3.5 MiB/s.
 */
const DEFAULT_TIMEOUT_SECONDS = { base: 15 * 60, perGibibyte: 5 * 60 };

export function resolveBackup(
  { backup, restore }: BackupProps,
  topology: { readonly name: string; readonly memory: Size },
): BackupSettings {
  return {
    backup: backup && resolvedBackup(backup, topology.name, topology.memory),
    restore: restore && resolvedRestore(restore, backup),
  };
}

function resolvedBackup(backup: BackupOptions, name: string, memory: Size): ResolvedBackup {
  const { keep = DEFAULT_KEEP, keepWeekly: weekly, keepMonthly: monthly, timeout } = backup;
  const daily = backup.keepDaily ?? (backup.keep === undefined ? DEFAULT_KEEP_DAILY : undefined);
  const { base, perGibibyte } = DEFAULT_TIMEOUT_SECONDS;
  return {
    ...locationOf(`${backup.to.replace(/\/+$/, '')}/${name}`, backup),
    schedule: expressionOf(backup.schedule),
    retention: backup.prune === false ? undefined : { last: keep, daily, weekly, monthly },
    timeoutSeconds: Math.ceil(timeout ? milliseconds(timeout) / 1000 : base + (perGibibyte * bytes(memory)) / 2 ** 30),
    restoreTest: backup.restoreTest === 'never' ? undefined : expressionOf(backup.restoreTest ?? DEFAULT_RESTORE_TEST),
    continuous: backup.continuous ?? false,
    passwordSecret: nameOf(backup.passwordSecret),
  };
}

function resolvedRestore(restore: RestoreOptions, backup?: BackupOptions): ResolvedRestore {
  const { incarnation, beforeFlush, ignoreNewerBackups, serviceAccount = backup?.serviceAccount } = restore;
  const unlessLatest = (value?: string) => (value === 'latest' ? undefined : value);
  const point = { backup: unlessLatest(restore.backup), time: unlessLatest(restore.time), beforeFlush };
  return {
    ...locationOf(restore.from, { egress: backup?.egress, ...restore, serviceAccount }),
    selector: { incarnation, ...point, ignoreNewerBackups: ignoreNewerBackups || undefined },
    allowFunctions: restore.allowFunctions ?? false,
  };
}

function locationOf(path: string, { config, claim, serviceAccount, egress }: BackupStoreOptions): BackupLocation {
  const folder = claim === undefined ? path : `${CLAIM_DIR}/${path.replace(/^\/+/, '')}`;
  return { folder: folder.replace(/\/+$/, ''), config: nameOf(config), claim: nameOf(claim), serviceAccount, egress };
}

export function expressionOf(schedule: string | Cron): string {
  return typeof schedule === 'string' ? schedule : schedule.expressionString;
}

/** The smallest allowed `backup.timeout`. A pod needs about this long to be scheduled and to start. */
const MIN_TIMEOUT_SECONDS = 30;
const MAX_KEEP = 100_000;
const CRON = 'a five-field cron expression that matches at least one date';

export function* backupRules({
  backup,
  restore,
  migrateFrom,
  memory,
}: BackupSettings & ExternalSettings & { readonly memory: Size }): Generator<Violation> {
  if (backup) {
    yield* scheduleRules(backup);
    yield* retentionRules(backup);
    if (backup.claim === undefined && bytes(memory) > MAX_BUCKET_MEMORY) {
      const message = `'memory' must be at most ${sizeText(MAX_BUCKET_MEMORY)} with backups in a bucket, got ${sizeText(bytes(memory))}. Set 'backup.claim' to store the backups on a volume, or lower 'memory'. A larger dump may exceed the bucket's largest object.`;
      yield { path: ['backup', 'to'], message };
    }
    yield* locationRules(backup, 'backup', 'to');
    yield* objectNameRules(['backup', 'passwordSecret'], backup.passwordSecret, 'a Secret');
  }
  if (!restore) return;
  yield* selectorRules(restore);
  yield* locationRules(restore, 'restore', 'from');
  if (migrateFrom) {
    const message =
      "'restore' must not be combined with 'migrateFrom'. Remove one of them. Both provide the initial data.";
    yield { path: ['restore'], message };
  }
  const annotationsOf = ({ serviceAccount }: BackupLocation) => JSON.stringify(serviceAccount?.annotations);
  const isShared = backup && (backup.serviceAccount?.name ?? restore.serviceAccount?.name) === undefined;
  if (isShared && annotationsOf(backup) !== annotationsOf(restore)) {
    yield {
      path: ['restore', 'serviceAccount'],
      message:
        "'restore.serviceAccount' must have the same annotations as 'backup.serviceAccount'. Make them the same, or name an existing ServiceAccount. Backups and restores share the generated ServiceAccount.",
    };
  }
}

function* scheduleRules({ schedule, restoreTest, timeoutSeconds }: ResolvedBackup): Generator<Violation> {
  if (!Schedule.parse(schedule)) {
    const fix = "Write '0 3 * * *' for every night at 03:00 UTC.";
    yield violation(['backup', 'schedule'], `'backup.schedule' must be ${CRON}`, schedule, fix);
  }
  if (restoreTest !== undefined && !Schedule.parse(restoreTest)) {
    const fix = 'Remove it to run the test on Sundays at 05:00 UTC.';
    yield violation(['backup', 'restoreTest'], `'backup.restoreTest' must be 'never', or ${CRON}`, restoreTest, fix);
  }
  if (timeoutSeconds < MIN_TIMEOUT_SECONDS) {
    const rule = `'backup.timeout' must be at least ${MIN_TIMEOUT_SECONDS}s`;
    yield violation(
      ['backup', 'timeout'],
      rule,
      `${timeoutSeconds}s`,
      "Remove it to use a default that depends on 'memory'.",
    );
  }
}

function* retentionRules({ retention }: ResolvedBackup): Generator<Violation> {
  const { last, daily, weekly, monthly } = retention ?? {};
  for (const [key, value] of Object.entries({
    keep: last,
    keepDaily: daily,
    keepWeekly: weekly,
    keepMonthly: monthly,
  })) {
    const min = key === 'keep' ? 1 : 0;
    if (value === undefined || isWithin(value, min, MAX_KEEP)) continue;
    const rule = `'backup.${key}' must be a whole number from ${min} to ${MAX_KEEP}`;
    yield violation(
      ['backup', key],
      rule,
      value,
      "Remove it to use the default, or set 'prune: false' to keep all backups.",
    );
  }
}

function* selectorRules({ selector }: ResolvedRestore): Generator<Violation> {
  const { backup, time, beforeFlush, incarnation } = selector;
  if (backup !== undefined && !/^(\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ(-[0-9a-f]{4})?|[^/]+\.rdb)$/.test(backup)) {
    const rule = "'restore.backup' must be the name of a backup, or a file name that ends in .rdb";
    yield violation(['restore', 'backup'], rule, backup, 'Use a name such as 2026-12-22T03-00-00Z.');
  }
  if (incarnation !== undefined && !/^[\w-]{4,}$/.test(incarnation)) {
    const rule = "'restore.incarnation' must be a data set's ID, or at least its first four characters";
    yield violation(['restore', 'incarnation'], rule, incarnation, "Copy it from the output of 'cdkrs backups'.");
  }
  for (const [key, value] of Object.entries({ time, beforeFlush })) {
    if (value === undefined || isUtcSecond(value)) continue;
    yield violation(
      ['restore', key],
      `'restore.${key}' must be a UTC timestamp in whole seconds`,
      value,
      'Write it as 2026-12-22T14:03:07Z.',
    );
  }
  const [first, second] = Object.entries({ backup, time, beforeFlush }).filter(([, value]) => value !== undefined);
  if (first && second) {
    const message = `'restore.${first[0]}' must not be combined with 'restore.${second[0]}'. Remove one of them. Both select the point to restore.`;
    yield { path: ['restore', first[0]], message };
  }
}

function* locationRules(location: BackupLocation, prop: string, key: string): Generator<Violation> {
  const { claim, folder, config, serviceAccount, egress = [] } = location;
  if (claim === undefined && !hasToken(folder) && !/^[\w.-]+:/.test(folder)) {
    const rule = `'${prop}.${key}' must be an rclone path that starts with the name of a remote and a colon`;
    // A backup's folder ends with the topology's name, which is not part of the value that the user wrote.
    const value = prop === 'backup' ? folder.replace(/\/[^/]*$/, '') : folder;
    yield violation([prop, key], rule, value, "Write it as s3:bucket/redis, or set 'claim' to use a PVC.");
  }
  yield* objectNameRules([prop, 'config'], config, 'a Secret');
  yield* objectNameRules([prop, 'claim'], claim, 'a PersistentVolumeClaim');
  yield* objectNameRules([prop, 'serviceAccount', 'name'], serviceAccount?.name, 'a ServiceAccount');
  yield* annotationRules([prop, 'serviceAccount', 'annotations'], serviceAccount?.annotations ?? {});
  yield* labelRules([prop, 'serviceAccount', 'podLabels'], serviceAccount?.podLabels ?? {});
  if (serviceAccount?.name !== undefined && serviceAccount.annotations) {
    const message = `'${prop}.serviceAccount.annotations' must not be combined with 'name'. Annotate the existing ServiceAccount yourself. The manifests do not change an existing ServiceAccount.`;
    yield { path: [prop, 'serviceAccount', 'annotations'], message };
  }
  for (const [index, rule] of egress.entries()) {
    if (Object.keys(rule).length > 0) continue;
    const message = `'${prop}.egress' must contain rules with 'to', 'ports' or both. Write a rule such as { ports: [{ protocol: TCP, port: 443 }] }.`;
    yield { path: [prop, 'egress', index], message };
  }
}
