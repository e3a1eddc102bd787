import type { Size } from 'cdk8s';
import { CONFIG_DIR } from '../../contract/paths.js';
import { AGENT_PORT, REDIS_PORT } from '../../contract/ports.js';
import { container, variables } from '../kube/container.js';
import type { PodTemplate } from '../kube/objects.js';
import type { ContainerSpec } from '../kube/pod.js';
import { podTemplate, REDIS_USER } from '../kube/pod-template.js';
import { type BackupPodProps, backupContainer, backupPod } from './container.js';
import type { BackupLocation } from './resolved.js';

/** The directory in which the test server stores the dump that it receives as a replica. */
const DUMP_DIR = '/dump';

/** The disposable server of a restore test. It has the image and the configuration of the topology's servers. */
export interface TestServer {
  readonly image: string;
  /** The prefix of the server's executable, `redis` or `valkey`. */
  readonly engine: string;
  /** The ConfigMap with the topology's `redis.conf`. */
  readonly config: string;
  /**
   * The memory that the test server needs for a full data set. It excludes the memory for clients, replicas and forks,
   * because a test server has none of these.
   */
  readonly dataMemory: Size;
  /** The memory limit of the topology's servers. */
  readonly memory: Size;
}

export interface RestoreTestProps extends BackupPodProps {
  readonly server: TestServer;
}

/**
 * Returns the template of a pod that restores a backup into a disposable server. The pod has no password. It contacts
 * the topology only to ask the agents for the ID of the current installation, which selects the backups to test.
 */
export function restoreTestTemplate(props: RestoreTestProps, location: BackupLocation): PodTemplate {
  const { server, servers = [] } = props;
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
      ...[`${engine}-server`, `${CONFIG_DIR}/redis.conf`, '--dir', DUMP_DIR],
      ...['--bind', '127.0.0.1', '--port', `${REDIS_PORT}`, '--appendonly', 'no', '--save', ''],
    ],
    resources: { requests: { cpu: '100m', memory: dataMemory }, limits: { memory } },
    volumeMounts: [
      { name: 'dump', mountPath: DUMP_DIR },
      { name: 'config', mountPath: CONFIG_DIR, readOnly: true },
    ],
  });
}
