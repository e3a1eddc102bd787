import { isUtcSecond } from '../../../contract/backups/selection.js';
import type { BackupLocation, ResolvedBackup, ResolvedRestore } from '../../backup/resolved.js';
import { Schedule } from '../../kube/schedule.js';
import { objectNameRules, type Violation, violation } from '../../schema/violation.js';
import type { BackupSettings } from './backup.js';
import type { ExternalSettings } from './external.js';
import { egressRule, kubernetesRules } from './kubernetes.js';

/** The smallest allowed `backup.timeout`. A pod needs about this long to be scheduled and to start. */
const MIN_TIMEOUT_SECONDS = 30;
const MAX_KEEP = 100_000;
const CRON = 'a five-field cron expression that matches at least one date';

export function* backupRules({
  backup,
  restore,
  migrateFrom,
}: BackupSettings & ExternalSettings): Generator<Violation> {
  if (backup) {
    yield* scheduleRules(backup);
    yield* retentionRules(backup);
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
    if (value === undefined || (Number.isInteger(value) && value >= min && value <= MAX_KEEP)) continue;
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
  if (claim === undefined && !/^[\w.-]+:/.test(folder)) {
    const rule = `'${prop}.${key}' must be an rclone path that starts with the name of a remote and a colon`;
    // A backup's folder ends with the topology's name, which is not part of the value that the user wrote.
    const value = prop === 'backup' ? folder.replace(/\/[^/]*$/, '') : folder;
    yield violation([prop, key], rule, value, "Write it as s3:bucket/redis, or set 'claim' to use a PVC.");
  }
  yield* objectNameRules([prop, 'config'], config, 'a Secret');
  yield* objectNameRules([prop, 'claim'], claim, 'a PersistentVolumeClaim');
  yield* objectNameRules([prop, 'serviceAccount', 'name'], serviceAccount?.name, 'a ServiceAccount');
  if (serviceAccount?.name !== undefined && serviceAccount.annotations) {
    const message = `'${prop}.serviceAccount.annotations' must not be combined with 'name'. Annotate the existing ServiceAccount yourself. The manifests do not change an existing ServiceAccount.`;
    yield { path: [prop, 'serviceAccount', 'annotations'], message };
  }
  for (const [index, rule] of egress.entries()) {
    yield* kubernetesRules([prop, 'egress', index], egressRule, rule);
    if (Object.keys(rule).length > 0) continue;
    const message = `'${prop}.egress' must contain rules with 'to', 'ports' or both. Write a rule such as { ports: [{ protocol: TCP, port: 443 }] }.`;
    yield { path: [prop, 'egress', index], message };
  }
}
