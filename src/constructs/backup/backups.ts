import { basename } from 'node:path';
import program from 'program:programs/backup/main.ts';
import { Size } from 'cdk8s';
import { Construct } from 'constructs';
import { SELECTOR_VARIABLE } from '../../contract/backup.js';
import { objectNames, selector } from '../../contract/names.js';
import { BACKUP_PROGRAM, CONFIG_DIR } from '../../contract/paths.js';
import { AGENT_PORT, ARCHIVE_PORT, FEED_PORT, REDIS_PORT } from '../../contract/ports.js';
import {
  type ContainerResources,
  container,
  livenessProbe,
  POD_IP_VARIABLE,
  resourcesSpec,
  variables,
} from '../kube/container.js';
import { contentHash } from '../kube/json.js';
import { KubeCronJob, KubeDeployment, KubeJob } from '../kube/k8s.js';
import { addServiceAccount, addWorkload, metadata, type PodTemplate } from '../kube/objects.js';
import type { ContainerSpec } from '../kube/pod.js';
import { IGNORE_DISRUPTIONS, podTemplate, REDIS_USER } from '../kube/pod-template.js';
import { addProgram } from '../kube/program.js';
import { prefixed, topologyVariables, topologyVolumes } from '../mover/topology-side.js';
import {
  type BackupLocation,
  type BackupPodProps,
  backupContainer,
  backupPod,
  partMebibytesFor,
  RCLONE_SCRIPTS,
  type ResolvedBackup,
  type ResolvedRestore,
  rcloneResources,
  readOnlyAccess,
  sharesRemote,
} from './backup-pod.js';

/** How late a CronJob may still start a run that it missed, for example while the cluster was down. */
const CATCH_UP_SECONDS = 12 * 3600;
/**
 * The number of retries of a failed Job. In each of the three attempts, rclone keeps retrying for about four minutes,
 * so the Job survives a bucket outage of ten minutes.
 */
const RETRIES = 2;
/** The shortest deadline of a restore test. The pod may have to wait for a node with enough free memory. */
const RESTORE_TEST_TIMEOUT_SECONDS = 6 * 3600;
/** The placeholder schedule of suspended CronJobs. Kubernetes requires a valid schedule even for those. */
const UNUSED_SCHEDULE = '0 0 1 1 *';

export interface BackupsProps extends Omit<BackupPodProps, 'program' | 'partMebibytes'> {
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
    const names = objectNames(props.topology);
    const files = { file: basename(BACKUP_PROGRAM), text: program, scripts: RCLONE_SCRIPTS };
    const pods = {
      ...props,
      partMebibytes: partMebibytesFor(props.server.memory),
      program: addProgram(this, 'Program', props, metadata(props, names.backup, 'backup'), files),
    };
    this.addServiceAccount(props);
    if (backup) {
      this.addCronJob('Resource', props, names.backup, backup.schedule, {
        activeDeadlineSeconds: backup.timeoutSeconds,
        template: backupTemplate(pods, backup),
      });
      this.addCronJob('RestoreTest', props, names.restoreTest, backup.restoreTest, {
        activeDeadlineSeconds: Math.max(RESTORE_TEST_TIMEOUT_SECONDS, 2 * backup.timeoutSeconds),
        template: restoreTestTemplate(pods, backup, props.server),
      });
      this.addCronJob('Recovery', props, names.recovery, undefined, {
        template: restoreTemplate(pods, { ...backup, selector: {}, allowFunctions: false }),
      });
      if (backup.continuous) addArchiver(new Construct(this, 'Archive'), pods, backup);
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
    const account = metadata(props, objectNames(props.topology).backup, 'backup', { annotations });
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

/**
 * Returns the template of the pod that loads a backup into a topology that is waiting for its data. The head replicates
 * the backup from this pod.
 *
 * Unlike the other backup pods, this pod needs the topology's password, to sign its requests to the agent.
 * @param own the location of the topology's own backups, which the pod checks for newer data
 */
function restoreTemplate(props: BackupPodProps, restore: ResolvedRestore, own?: BackupLocation): PodTemplate {
  const settings = variables({
    AGENT_PORT,
    FEED_PORT,
    ...(restore.allowFunctions && { ALLOW_FUNCTIONS: 'yes' }),
    [SELECTOR_VARIABLE]: JSON.stringify(restore.selector),
    ...(own && sharesRemote(own, restore, props) && { OWN_FOLDER: own.folder }),
    ...prefixed('TOPOLOGY_', topologyVariables(props)),
  });
  const env = [POD_IP_VARIABLE, ...settings];
  const volumes = topologyVolumes(props);
  return podTemplate({
    ...backupPod(props, restore, volumes),
    component: 'backup',
    restartPolicy: 'Never',
    containers: [backupContainer(props, restore, 'restore', { env, volumes })],
  });
}

/** The directory in which the test server stores the dump that it receives as a replica. */
const DUMP_DIR = '/dump';

/** The test server's configuration file. It has no placeholders, because the test server has no agent. */
export const TEST_SERVER_CONFIG = 'restore-test.conf';

/** The disposable server of a restore test. It has the image and the configuration of the topology's servers. */
export interface TestServer {
  readonly image: string;
  /** The prefix of the server's executable, `redis` or `valkey`. */
  readonly engine: string;
  /** The ConfigMap with `TEST_SERVER_CONFIG`. */
  readonly config: string;
  /**
   * The memory that the test server needs for a full data set. It excludes the memory for clients, replicas and forks,
   * because a test server has none of these.
   */
  readonly dataMemory: Size;
  /** The memory limit of the topology's servers. */
  readonly memory: Size;
}

/**
 * Returns the template of a pod that restores a backup into a disposable server. The pod has no password. It contacts
 * the topology only to ask the agents for the ID of the current installation, which selects the backups to test.
 */
function restoreTestTemplate(props: BackupPodProps, location: BackupLocation, server: TestServer): PodTemplate {
  const { servers = [] } = props;
  const env = variables({ AGENTS: servers.map((host) => `${host}:${AGENT_PORT}`).join(','), SERVER_PORT: REDIS_PORT });
  const pod = backupPod({ ...props, clientLabels: {} }, location, [
    { name: 'config', configMap: { name: server.config } },
    // A dump is no larger than the data in memory.
    { name: 'dump', emptyDir: { sizeLimit: server.memory.asString() } },
  ]);
  return podTemplate({
    ...pod,
    component: 'backup',
    user: REDIS_USER,
    restartPolicy: 'Never',
    sidecars: [...pod.sidecars, serverContainer(server)],
    containers: [backupContainer(props, location, 'test', { env, volumes: [] })],
  });
}

function serverContainer({ image, engine, dataMemory, memory }: TestServer): ContainerSpec {
  return container({
    name: 'server',
    image,
    command: [
      ...[`${engine}-server`, `${CONFIG_DIR}/${TEST_SERVER_CONFIG}`, '--dir', DUMP_DIR],
      ...['--bind', '127.0.0.1', '--port', `${REDIS_PORT}`, '--appendonly', 'no', '--save', ''],
    ],
    resources: { requests: { cpu: '100m', memory: dataMemory }, limits: { memory } },
    volumeMounts: [
      { name: 'dump', mountPath: DUMP_DIR },
      { name: 'config', mountPath: CONFIG_DIR, readOnly: true },
    ],
  });
}

/**
 * The environment of the archiver's rclone sidecar. Each segment (a file of archived writes) is uploaded in one
 * request. rclone has short timeouts and few retries, because the archiver itself retries and reports errors.
 */
const ARCHIVE_RCLONE_SETTINGS = {
  RCLONE_STREAMING_UPLOAD_CUTOFF: '16M',
  RCLONE_TIMEOUT: '30s',
  RCLONE_CONTIMEOUT: '10s',
  RCLONE_LOW_LEVEL_RETRIES: '2',
};

/**
 * The archiver's resources. It uses 95 MiB at 2,000 writes per second, plus up to 64 MiB while the bucket is
 * unavailable.
 */
const ARCHIVE_RESOURCES: ContainerResources = {
  requests: { cpu: '50m', memory: Size.mebibytes(192) },
  limits: { memory: Size.mebibytes(512) },
};
/** The memory request of the rclone sidecar. It uses 129 MiB at 2,000 writes per second. */
const ARCHIVE_RCLONE_MEBIBYTES = 160;

/**
 * Adds the archiver: a Deployment that uploads all writes every few seconds, for point-in-time recovery. It keeps no
 * state of its own.
 */
function addArchiver(scope: Construct, props: BackupPodProps, backup: ResolvedBackup): void {
  const { topology } = props;
  const access = readOnlyAccess(props);
  const pod = backupPod(props, backup, access.volumes);
  const archiver = backupContainer(props, backup, 'archive', access);
  const probe = livenessProbe('archive');
  addWorkload(scope, 'Resource', KubeDeployment, metadata(props, objectNames(topology).archive, 'archive'), {
    replicas: 1,
    // Two archivers would upload every write twice.
    strategy: { type: 'Recreate' },
    selector: { matchLabels: selector(topology, 'archive') },
    template: podTemplate({
      ...pod,
      component: 'archive',
      sidecars: pod.sidecars.map((rclone) => ({
        ...rclone,
        resources: resourcesSpec(rcloneResources(props, '10m', ARCHIVE_RCLONE_MEBIBYTES)),
        env: variables(ARCHIVE_RCLONE_SETTINGS),
      })),
      containers: [
        {
          ...archiver,
          resources: resourcesSpec(ARCHIVE_RESOURCES),
          env: [...(archiver.env ?? []), { name: 'PORT', value: `${ARCHIVE_PORT}` }],
          ports: [{ name: 'archive', containerPort: ARCHIVE_PORT }],
          livenessProbe: probe,
          // Readiness must not depend on the bucket, because deployment tools wait for every pod to be ready.
          readinessProbe: { ...probe, failureThreshold: 1 },
        },
      ],
    }),
  });
}
