import { AUTH_DIR, PASSWORD_FILE, SENTINEL_AUTH_DIR, SENTINEL_PASSWORD_FILE, TLS_DIR } from '../../contract/paths.js';
import { REDIS_PORT } from '../../contract/ports.js';
import type { InternalUser } from '../../redis/internal-users.js';
import type { PartProps } from '../kube/objects.js';
import type { ContainerSpec, Volume } from '../kube/pod.js';
import { hasSeparateSentinelSecret, type Secrets, secretVolume } from '../kube/pod-set.js';
import { type TlsSecret, tlsVolume } from '../kube/tls-volume.js';

/**
 * The settings that a pod needs to connect to its own topology. The migration (mover), bridge and backup pods use them.
 */
export interface TopologySide {
  /** The `host:port` of each Sentinel. With TLS, the names are fully qualified and may contain `$(NAMESPACE)`. */
  readonly sentinelAddresses: readonly string[];
  /** The host name of each server pod, by ordinal. @default - none; the pod only needs the Sentinels' addresses */
  readonly servers?: readonly string[];
  readonly masterName: string;
  readonly secrets: Secrets;
  /** The ACL user to log in as. Its password is derived from the topology's password. @default - the default user */
  readonly user?: InternalUser;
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
  masterName,
  secrets,
  user,
  tls,
}: TopologySide & PartProps): Variables {
  return {
    NAME: `the topology '${topology}'`,
    SENTINELS: sentinelAddresses.join(','),
    ...(servers && { SERVERS: servers.map((host) => `${host}:${REDIS_PORT}`).join(',') }),
    MASTER_NAME: masterName,
    ...(secrets.servers && { PASSWORD_FILE }),
    ...(user && { OWN_USER: user }),
    ...(hasSeparateSentinelSecret(secrets) && { SENTINEL_PASSWORD_FILE }),
    ...(secrets.servers && !secrets.sentinels && { SENTINEL_PASSWORD_FILE: 'none' }),
    ...(tls && { TLS_DIR, TLS_CLIENT: tls.clients === 'none' ? 'no' : 'yes' }),
  };
}

export function topologyVolumes(props: TopologySide & PartProps): Volume[] {
  const { secrets, tls } = props;
  return [
    ...secretVolume('password', secrets.servers && { ...secrets.servers, optional: undefined }, props),
    ...(hasSeparateSentinelSecret(secrets) ? secretVolume('sentinel-password', secrets.sentinels, props) : []),
    // The pod acts as the master of the head, so it always needs the certificate's private key.
    ...tlsVolume('tls', tls?.secret, props, undefined),
  ];
}

export function topologyMounts({ secrets, tls }: TopologySide): NonNullable<ContainerSpec['volumeMounts']> {
  const mount = (name: string, mountPath: string, isPresent: boolean) =>
    isPresent ? [{ name, mountPath, readOnly: true }] : [];
  return [
    ...mount('password', AUTH_DIR, secrets.servers !== undefined),
    ...mount('sentinel-password', SENTINEL_AUTH_DIR, hasSeparateSentinelSecret(secrets)),
    ...mount('tls', TLS_DIR, tls !== undefined),
  ];
}
