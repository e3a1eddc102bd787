import { basename } from 'node:path';
import program from 'program:programs/backup/main.ts';
import { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { BACKUP_PROGRAM } from '../../contract/paths.js';
import { variables } from '../kube/container.js';
import { contentHash } from '../kube/hash.js';
import { IGNORE_DISRUPTIONS } from '../kube/job.js';
import { KubeCronJob, KubeJob } from '../kube/k8s.js';
import { addServiceAccount, addWorkload, metadata, type PodTemplate } from '../kube/objects.js';
import { podTemplate } from '../kube/pod-template.js';
import { addProgram } from '../kube/program.js';
import { Archive } from './archive.js';
import { type BackupPodProps, backupContainer, backupPod, readOnlyAccess } from './container.js';
import { RCLONE_SCRIPTS } from './rclone.js';
import type { ResolvedBackup, ResolvedRestore } from './resolved.js';
import { restoreTemplate } from './restore-job.js';
import { restoreTestTemplate, type TestServer } from './restore-test.js';

/** How late a CronJob may still start a run that it missed, for example while the cluster was down. */
const CATCH_UP_SECONDS = 12 * 3600;
/**
 * The number of retries of a failed Job. In each of the three attempts, rclone keeps retrying for about four minutes,
 * so the Job survives a bucket outage of ten minutes.
 */
const RETRIES = 2;
/** The deadline of a restore test. It is long, because the pod may have to wait for a node with enough free memory. */
const RESTORE_TEST_TIMEOUT_SECONDS = 6 * 3600;
/** The placeholder schedule of suspended CronJobs. Kubernetes requires a valid schedule even for those. */
const UNUSED_SCHEDULE = '0 0 1 1 *';

export interface BackupsProps extends Omit<BackupPodProps, 'program'> {
  readonly backup?: ResolvedBackup;
  readonly restore?: ResolvedRestore;
  /** The server that restore tests load the backup into. */
  readonly server: TestServer;
}

/**
 * The workloads for backup and restore. CronJobs take and test backups, a Deployment archives writes for point-in-time
 * recovery, and a Job loads a backup into a new topology.
 *
 * A backup is a replica's dump, streamed to the bucket through an rclone sidecar. CronJobs without a schedule are
 * created as suspended, so that `cdkrs restore` can still use them as templates for its Jobs.
 */
export class Backups extends Construct {
  constructor(scope: Construct, id: string, props: BackupsProps) {
    super(scope, id);
    const { backup, restore } = props;
    const names = new Names(props.topology);
    const files = { file: basename(BACKUP_PROGRAM), text: program, scripts: RCLONE_SCRIPTS };
    const pods = {
      ...props,
      program: addProgram(this, 'Program', props, metadata(props, names.backup, 'backup'), files),
    };
    this.addServiceAccount(props);
    if (backup) {
      this.addCronJob('Resource', props, names.backup, backup.schedule, {
        activeDeadlineSeconds: backup.timeoutSeconds,
        template: backupTemplate(pods, backup),
      });
      this.addCronJob('RestoreTest', props, names.restoreTest, backup.restoreTest, {
        activeDeadlineSeconds: RESTORE_TEST_TIMEOUT_SECONDS,
        template: restoreTestTemplate(pods, backup),
      });
      this.addCronJob('Recovery', props, names.recovery, undefined, {
        template: restoreTemplate(pods, { ...backup, selector: {}, allowFunctions: false }),
      });
      if (backup.continuous) new Archive(this, 'Archive', { ...pods, backup });
    }
    if (restore) {
      const spec = {
        backoffLimit: RETRIES,
        podFailurePolicy: IGNORE_DISRUPTIONS,
        template: restoreTemplate(pods, restore, backup),
      };
      addWorkload(this, 'Restore', KubeJob, metadata(props, names.restore(contentHash(spec)), 'backup'), spec);
    }
  }

  private addServiceAccount(props: BackupsProps): void {
    const location = [props.backup, props.restore].find((one) => one && one.serviceAccount?.name === undefined);
    if (!location) return;
    const annotations = location.serviceAccount?.annotations;
    const account = metadata(props, new Names(props.topology).backup, 'backup', { annotations });
    addServiceAccount(this, 'ServiceAccount', account);
  }

  /**
   * Adds a CronJob, which is suspended if `schedule` is undefined. If there is a schedule, set `activeDeadlineSeconds`.
   * Runs never overlap, so one stuck Job would otherwise block all later runs.
   */
  private addCronJob(
    id: string,
    props: BackupsProps,
    name: string,
    schedule: string | undefined,
    job: { readonly activeDeadlineSeconds?: number; readonly template: PodTemplate },
  ): void {
    const meta = metadata(props, name, 'backup');
    const { labels, annotations } = meta;
    addWorkload(this, id, KubeCronJob, meta, {
      schedule: schedule ?? UNUSED_SCHEDULE,
      ...(schedule === undefined && { suspend: true }),
      timeZone: 'Etc/UTC',
      concurrencyPolicy: 'Forbid',
      startingDeadlineSeconds: CATCH_UP_SECONDS,
      successfulJobsHistoryLimit: 1,
      failedJobsHistoryLimit: 3,
      jobTemplate: {
        metadata: { labels, annotations },
        spec: { backoffLimit: RETRIES, podFailurePolicy: IGNORE_DISRUPTIONS, ...job },
      },
    });
  }
}

function backupTemplate(props: BackupPodProps, backup: ResolvedBackup): PodTemplate {
  const { env, volumes } = readOnlyAccess(props);
  const { last, daily, weekly, monthly } = backup.retention ?? {};
  const retention = variables({
    ...(last && { KEEP: last }),
    ...(daily && { KEEP_DAILY: daily }),
    ...(weekly && { KEEP_WEEKLY: weekly }),
    ...(monthly && { KEEP_MONTHLY: monthly }),
  });
  return podTemplate({
    ...backupPod(props, backup, volumes),
    component: 'backup',
    restartPolicy: 'Never',
    containers: [backupContainer(props, backup, 'take', { env: [...env, ...retention], volumes })],
  });
}
