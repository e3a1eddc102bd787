import { basename } from 'node:path';
import program from 'program:programs/backup/main.ts';
import { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { BACKUP_PROGRAM } from '../../contract/paths.js';
import { contentHash } from '../kube/hash.js';
import { addObject, metadata, type PodTemplate } from '../kube/objects.js';
import { podTemplate } from '../kube/pod-template.js';
import { addProgram } from '../kube/program.js';
import { Archive } from './archive.js';
import type { BackupChoice, BackupPlace, RestoreChoice } from './choices.js';
import { type BackupPodProps, backupContainer, backupPod } from './container.js';
import { RESTORE_TEST_SCRIPTS, restoreTestTemplate, type TestServer } from './restore-test.js';

/** A run that could not begin in time, as the cluster was down, is caught up with once, s. */
const CATCH_UP_SECONDS = 12 * 3600;
/** Beside the first. rclone repeats for four minutes what fails: together they outlast a store that is away for ten. */
const ATTEMPTS = 2;
/** A test that waits for room in the cluster does so until then: the next one is to have its turn, s. */
const TEST_SECONDS = 6 * 3600;

export interface BackupsProps extends BackupPodProps {
  readonly backup?: BackupChoice;
  readonly restore?: RestoreChoice;
  /** What a backup is tried with. */
  readonly server: TestServer;
}

/**
 * Takes backups on a schedule, and begins a topology with one. Each is a dump of a replica, streamed to the store without a copy on
 * a disk of the pod; rclone beside it knows the store.
 */
export class Backups extends Construct {
  constructor(scope: Construct, id: string, props: BackupsProps) {
    super(scope, id);
    const { backup, restore, topology } = props;
    const names = new Names(topology);
    const files = { file: basename(BACKUP_PROGRAM), text: program, scripts: RESTORE_TEST_SCRIPTS };
    const config = addProgram(this, 'Program', metadata(props, names.backup, 'backup'), files);
    if (backup) {
      addObject(this, 'Resource', 'CronJob', metadata(props, names.backup, 'backup'), {
        spec: {
          ...scheduled(backup.schedule),
          jobTemplate: { spec: { backoffLimit: ATTEMPTS, template: template(props, config, backup, ['take']) } },
        },
      });
    }
    if (backup?.restoreTest !== undefined) {
      const spec = {
        backoffLimit: ATTEMPTS,
        activeDeadlineSeconds: TEST_SECONDS,
        template: restoreTestTemplate(props, backup, config),
      };
      addObject(this, 'RestoreTest', 'CronJob', metadata(props, names.restoreTest, 'backup'), {
        spec: { ...scheduled(backup.restoreTest), jobTemplate: { spec } },
      });
    }
    if (backup?.continuous) new Archive(this, 'Archive', { ...props, backup, config });
    if (restore) {
      const order = ['restore', restore.time === 'latest' ? 'last-second' : (restore.time ?? restore.backup)];
      const spec = { backoffLimit: ATTEMPTS, template: template(props, config, restore, order) };
      addObject(this, 'Restore', 'Job', metadata(props, names.restore(contentHash(spec)), 'backup'), { spec });
    }
  }
}

/** One at a time, by UTC. */
function scheduled(schedule: string) {
  return {
    schedule,
    timeZone: 'Etc/UTC',
    concurrencyPolicy: 'Forbid',
    startingDeadlineSeconds: CATCH_UP_SECONDS,
    successfulJobsHistoryLimit: 1,
    failedJobsHistoryLimit: 3,
  } as const;
}

function template(
  props: BackupsProps,
  config: readonly string[],
  place: BackupPlace & { readonly keep?: number },
  order: readonly string[],
): PodTemplate {
  return podTemplate({
    ...backupPod(props, config, place),
    component: 'backup',
    restartPolicy: 'Never',
    containers: [backupContainer(props, place, order)],
  });
}
