import { EXPORTER_PASSWORDS, TLS_DIR } from '../../contract/paths.js';
import { EXPORTER_PORT } from '../../contract/ports.js';
import { type ContainerResources, container, EXPORTER, memberMounts, VOLUMES, variables } from '../kube/container.js';
import type { ContainerSpec, Volume } from '../kube/pod.js';
import type { PodSetProps } from '../kube/pod-set.js';
import { TLS_FILES } from '../kube/pod-template.js';
import type { Listener } from '../network/topology-network-policy.js';

/** The exporter's port. Only metrics collectors may connect to it. */
export const EXPORTER_LISTENERS: readonly Listener[] = [{ port: EXPORTER_PORT, audience: ['metrics'] }];

/**
 * Returns the URL at which the exporter reaches the server or Sentinel in its pod. The exporter also looks up the
 * password by this URL in its password file. The TLS certificate includes 127.0.0.1.
 */
export function exporterTarget(port: number, tls: boolean): string {
  return `${tls ? 'rediss' : 'redis'}://127.0.0.1:${port}`;
}

/** The settings of a pod's exporter. */
export interface ExporterProps {
  readonly image: string;
  readonly resources: ContainerResources;
  /** The TLS settings of the servers and Sentinels. @default - the exporter connects without TLS */
  readonly tls?: { readonly clients: 'none' | 'optional' | 'required' };
  /** The port of the process whose metrics are served at `/metrics`. */
  readonly port: number;
  /** Whether the exporter also serves the metrics of the Sentinel in its pod, at the URL path `/scrape`. */
  readonly withSentinel: boolean;
}

/** Returns the exporter's container, and the volume in which the agent writes the exporter's passwords. */
export function exporterParts(props: ExporterProps): Pick<PodSetProps, 'extraContainers' | 'extraVolumes'> {
  const passwords: Volume = { name: VOLUMES.exporter, emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } };
  return { extraContainers: [exporterContainer(props)], extraVolumes: [passwords] };
}

/**
 * Returns the redis_exporter container for a server or Sentinel pod.
 *
 * It is a regular container instead of a native sidecar, so that the server starts even if the exporter's image cannot
 * be pulled. While the exporter is down, the pod is not ready, but stays reachable through its per-pod Service.
 *
 * The exporter reads passwords from a file, which keeps them out of the pod spec and allows rotation. The file maps
 * addresses to passwords, so a scrape of any other address sends no password. The Secret does not have this format, so
 * the agent writes the file, and makes the exporter reload it after a change.
 * @see https://github.com/oliver006/redis_exporter/blob/master/README.md
 */
function exporterContainer(props: ExporterProps): ContainerSpec {
  const { port, withSentinel, tls, image, resources } = props;
  const command = [
    '/redis_exporter',
    `-redis.addr=${exporterTarget(port, tls !== undefined)}`,
    `-redis.password-file=${EXPORTER_PASSWORDS}`,
    ...(tls ? tlsFlags(tls.clients) : []),
    // The exporter's user may not run CONFIG GET, which would reveal passwords.
    '-redis.user=exporter',
    '-config-command=-',
    `-web.listen-address=:${EXPORTER_PORT}`,
    // This is shorter than Prometheus' scrape timeout of 10 s, so that the exporter reports a hung server before the
    // scrape times out.
    '-connection-timeout=5s',
    // A scrape may name keys to inspect. The exporter's user can read no key, but a server without a password needs no login.
    '-disable-exporting-key-values',
    // Without a Sentinel to scrape, the exporter has only one target, and needs no `/scrape` endpoint.
    ...(withSentinel ? [] : ['-disable-scrape-endpoint']),
  ];
  return container({
    name: EXPORTER,
    image,
    command,
    // The exporter's user may not run COMMANDLOG LEN, because an ACL rule for it would keep Valkey 8.0 from starting.
    // Older exporters ignore this variable, but would exit at the equivalent flag.
    env: variables({ REDIS_EXPORTER_EXCLUDE_COMMANDLOG_METRICS: 'true' }),
    resources,
    ports: [{ name: EXPORTER, containerPort: EXPORTER_PORT }],
    volumeMounts: [...memberMounts(tls ? ['tls'] : []), ...memberMounts(['exporterReadOnly'])],
  });
}

/** Returns the TLS flags. The exporter reads the files again for each connection. */
function tlsFlags(clients: 'none' | 'optional' | 'required'): string[] {
  const ca = `-tls-ca-cert-file=${TLS_DIR}/${TLS_FILES.ca}`;
  if (clients === 'none') return [ca];
  return [
    ca,
    `-tls-client-cert-file=${TLS_DIR}/${TLS_FILES.certificate}`,
    `-tls-client-key-file=${TLS_DIR}/${TLS_FILES.key}`,
  ];
}
