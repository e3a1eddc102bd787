import { AUTH_DIR, PASSWORD_FILE, PROGRAM_DIR, TLS_DIR } from '../../contract/paths.js';
import type { PartProps } from '../kube/objects.js';
import type { Volume, VolumeMount } from '../kube/pod.js';
import { type Secrets, secretVolume } from '../kube/pod-set.js';
import { type TlsSecret, tlsVolume } from '../kube/pod-template.js';

/**
 * The settings that a pod needs to connect to its own topology. The migration (mover), bridge and backup pods use them.
 */
export interface TopologySide {
  /** The `host:port` of each Sentinel. With TLS, the names are fully qualified and may contain `$(NAMESPACE)`. */
  readonly sentinelAddresses: readonly string[];
  /** The host name of each server pod, by ordinal. @default - none; the pod only needs the Sentinels' addresses */
  readonly servers?: readonly string[];
  /** The port on which the servers themselves listen. */
  readonly serverPort: number;
  readonly masterName: string;
  readonly secrets: Secrets;
  /** The certificate and the client authentication mode. @default - there is no TLS */
  readonly tls?: { readonly secret: TlsSecret; readonly clients: 'none' | 'optional' | 'required' };
}

export type Variables = Readonly<Record<string, string>>;

export function prefixed(prefix: string, variables: Variables): Variables {
  return Object.fromEntries(Object.entries(variables).map(([name, value]) => [`${prefix}${name}`, value]));
}

export function topologyVariables({
  topology,
  sentinelAddresses,
  servers,
  serverPort,
  masterName,
  tls,
}: TopologySide & PartProps): Variables {
  return {
    NAME: `the topology '${topology}'`,
    SENTINELS: sentinelAddresses.join(','),
    ...(servers && { SERVERS: servers.map((host) => `${host}:${serverPort}`).join(',') }),
    SERVER_PORT: String(serverPort),
    MASTER_NAME: masterName,
    PASSWORD_FILE,
    ...(tls && { TLS_DIR, TLS_CLIENT: tls.clients === 'none' ? 'no' : 'yes' }),
  };
}

export function topologyVolumes(props: TopologySide & PartProps): Volume[] {
  const { secrets, tls } = props;
  return [
    ...secretVolume('password', { ...secrets.internal, optional: undefined }, props),
    // The pod acts as the master of the head, so it always needs the certificate's private key.
    ...tlsVolume('tls', tls?.secret, props),
  ];
}

/** Returns the TLS volume of a pod that is only a client. It has the private key only if clients present a certificate. */
export function clientTlsVolume(tls: TopologySide['tls'], part: PartProps): Volume[] {
  const secret = tls?.clients === 'none' ? { ...tls.secret, keys: { ca: tls.secret.keys.ca } } : tls?.secret;
  return tlsVolume('tls', secret, part);
}

export const EXTERNAL_AUTH_DIR = '/etc/redis-sentinel/external-auth';
export const EXTERNAL_SENTINEL_AUTH_DIR = '/etc/redis-sentinel/external-sentinel-auth';
export const EXTERNAL_TLS_DIR = '/etc/redis-sentinel/external-tls';
/**
 * The directory of the Unix socket on which the program accepts commands. Only the program's container mounts this
 * directory, so other containers cannot send commands.
 */
export const SOCKET_DIR = '/run/mover';

/** The mount of each volume, by the volume's name. */
const MOUNTS: Readonly<Record<string, Omit<VolumeMount, 'name'>>> = {
  program: { mountPath: PROGRAM_DIR, readOnly: true },
  socket: { mountPath: SOCKET_DIR },
  password: { mountPath: AUTH_DIR, readOnly: true },
  tls: { mountPath: TLS_DIR, readOnly: true },
  'external-password': { mountPath: EXTERNAL_AUTH_DIR, readOnly: true },
  'external-sentinel-password': { mountPath: EXTERNAL_SENTINEL_AUTH_DIR, readOnly: true },
  'external-tls': { mountPath: EXTERNAL_TLS_DIR, readOnly: true },
};

export function mountsOf(volumes: readonly Volume[]): VolumeMount[] {
  return volumes.flatMap(({ name }) => (MOUNTS[name] ? [{ name, ...MOUNTS[name] }] : []));
}
