import { Size } from 'cdk8s';
import { BACKUP_PROGRAM, CONFIG_DIR, PROGRAM_DIR } from '../../contract/paths.js';
import { RCLONE_PORT, REDIS_PORT } from '../../contract/ports.js';
import { variables } from '../kube/container.js';
import type { PartProps, PodTemplate } from '../kube/objects.js';
import { type ContainerSpec, RESTRICTED_CONTAINER } from '../kube/pod.js';
import { podTemplate, REDIS_USER } from '../kube/pod-template.js';
import { configMapsVolume } from '../kube/program.js';
import { type ContainerResources, resourcesSpec } from '../kube/resources.js';
import type { BackupPlace } from './choices.js';
import { rcloneSidecar, rcloneVolumes } from './rclone.js';
import serveDump from './scripts/serve-dump.sh';

/** By their names in the ConfigMap of the program. */
export const RESTORE_TEST_SCRIPTS = { 'serve-dump.sh': serveDump } as const;

/** Where the dump lies between the store and the server. */
const DUMP_DIR = '/dump';

/** It hands the dump on, and holds little of it. */
const RESOURCES: ContainerResources = {
  requests: { cpu: '100m', memory: Size.mebibytes(128) },
  limits: { memory: Size.mebibytes(128) },
};

/** The server that a backup is tried with: as those of the topology. */
export interface TestServer {
  readonly image: string;
  /** By which the names of its programs begin. */
  readonly engine: string;
  /** Name of the ConfigMap with the topology's `redis.conf`, of which it needs the modules and the number of databases. */
  readonly config: string;
  /** What a full server's data take: it has no clients, no replicas and no fork. */
  readonly dataMemory: Size;
  /** As much as those of the topology may have. */
  readonly memory: Size;
}

export interface RestoreTestProps extends PartProps {
  readonly server: TestServer;
  readonly images: { readonly node: string; readonly rclone: string };
  readonly serviceAccount?: string;
}

/**
 * A pod in which an empty server begins with the newest backup. It reaches the store and nothing of the topology, and has none of its
 * passwords.
 */
export function restoreTestTemplate(
  props: RestoreTestProps,
  place: BackupPlace,
  program: readonly string[],
): PodTemplate {
  const { server, images } = props;
  const common = { securityContext: RESTRICTED_CONTAINER, terminationMessagePolicy: 'FallbackToLogsOnError' } as const;
  const mounts = [
    { name: 'program', mountPath: PROGRAM_DIR, readOnly: true },
    { name: 'dump', mountPath: DUMP_DIR },
  ];
  const empty: ContainerSpec = {
    ...common,
    name: 'server',
    image: server.image,
    command: ['/bin/sh', `${PROGRAM_DIR}/serve-dump.sh`, DUMP_DIR, ...serverCommand(server.engine)],
    resources: resourcesSpec({
      requests: { cpu: '100m', memory: server.dataMemory },
      limits: { memory: server.memory },
    }),
    volumeMounts: [...mounts, { name: 'config', mountPath: CONFIG_DIR, readOnly: true }],
  };
  const test: ContainerSpec = {
    ...common,
    name: 'backup',
    image: images.node,
    command: ['node', '--max-old-space-size=64', BACKUP_PROGRAM, 'test'],
    env: variables({ FOLDER: place.folder, RCLONE_PORT, DUMP_DIR, SERVER_PORT: REDIS_PORT }),
    resources: resourcesSpec(RESOURCES),
    volumeMounts: mounts,
  };
  return podTemplate({
    ...props,
    component: 'backup',
    // Server and program write into the same folder.
    user: REDIS_USER,
    restartPolicy: 'Never',
    grace: 10,
    sidecars: [rcloneSidecar(images.rclone, place, props), empty],
    containers: [test],
    volumes: [
      configMapsVolume('program', program),
      { name: 'config', configMap: { name: server.config } },
      // A dump is smaller than the data in memory.
      { name: 'dump', emptyDir: { sizeLimit: server.memory.asString() } },
      ...rcloneVolumes(place, props),
    ],
  });
}

/** The topology's configuration, without what is of no use to a server that only reads a file. */
function serverCommand(engine: string): string[] {
  return [
    ...[`${engine}-server`, `${CONFIG_DIR}/redis.conf`, '--dir', DUMP_DIR, '--logfile', `${DUMP_DIR}/log`],
    ...['--bind', '127.0.0.1', '--port', `${REDIS_PORT}`, '--appendonly', 'no', '--save', '', '--maxmemory', '0'],
  ];
}
