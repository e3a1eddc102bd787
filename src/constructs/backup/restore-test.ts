import type { Size } from 'cdk8s';
import { CONFIG_DIR, PROGRAM_DIR } from '../../contract/paths.js';
import { REDIS_PORT } from '../../contract/ports.js';
import { variables } from '../kube/container.js';
import type { PodTemplate } from '../kube/objects.js';
import { type ContainerSpec, RESTRICTED_CONTAINER } from '../kube/pod.js';
import { podTemplate, REDIS_USER } from '../kube/pod-template.js';
import { resourcesSpec } from '../kube/resources.js';
import type { BackupPlace } from './choices.js';
import { type BackupPodProps, backupContainer, backupPod } from './container.js';
import serveDump from './scripts/serve-dump.sh';

/** By their names in the ConfigMap of the program. */
export const RESTORE_TEST_SCRIPTS = { 'serve-dump.sh': serveDump } as const;

/** Where the dump lies between the store and the server. */
const DUMP_DIR = '/dump';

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

export interface RestoreTestProps extends BackupPodProps {
  readonly server: TestServer;
}

/**
 * A pod in which an empty server begins with the newest backup. It reaches the store and nothing of the topology, and has none of its
 * passwords.
 */
export function restoreTestTemplate(props: RestoreTestProps, place: BackupPlace): PodTemplate {
  const { server } = props;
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
  const env = variables({ TOPOLOGY: props.topology, DUMP_DIR, SERVER_PORT: REDIS_PORT });
  const test = backupContainer(props, place, 'test', { env, mounts: [{ name: 'dump', mountPath: DUMP_DIR }] });
  const pod = backupPod({ ...props, clientLabels: {} }, place, [
    { name: 'config', configMap: { name: server.config } },
    // A dump is smaller than the data in memory.
    { name: 'dump', emptyDir: { sizeLimit: server.memory.asString() } },
  ]);
  return podTemplate({
    ...pod,
    component: 'backup',
    // Server and program write into the same folder.
    user: REDIS_USER,
    restartPolicy: 'Never',
    sidecars: [...pod.sidecars, empty],
    containers: [test],
  });
}

/** The topology's configuration, without what is of no use to a server that only reads a file. */
function serverCommand(engine: string): string[] {
  return [
    ...[`${engine}-server`, `${CONFIG_DIR}/redis.conf`, '--dir', DUMP_DIR, '--logfile', `${DUMP_DIR}/log`],
    ...['--bind', '127.0.0.1', '--port', `${REDIS_PORT}`, '--appendonly', 'no', '--save', '', '--maxmemory', '0'],
  ];
}
