import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { TLS_FILES } from '../../constructs/kube/pod-template.js';
import { MEMBER_REDIS_PORT, SENTINEL_PORT } from '../../contract/ports.js';
import type { TlsConnectOptions } from '../../redis/endpoint.js';
import { nameOf } from './addresses.js';
import type { RehearsedManifest } from './manifest.js';
import type { LocalPod } from './pod.js';
import { REHEARSAL_USER, type SecretValue } from './pod-files.js';

/** The addresses, ports and credentials for connecting to servers and Sentinels that run as local processes. */
export interface RehearsalEndpoints {
  readonly masterName: string;
  /** The ACL user to authenticate as. @default - the default user */
  readonly user?: string;
  readonly password?: string;
  readonly sentinelPassword?: string;
  /** The CA bundle and client certificate. Undefined if the topology does not use TLS. */
  readonly tls?: Pick<TlsConnectOptions, 'ca' | 'cert' | 'key'>;
  /** Returns the TLS settings for one pod. They can differ between pods while TLS is being turned on or off. */
  tlsOf(pod: string): RehearsalEndpoints['tls'];
  /** The name of the pod with this address or host name. */
  podAt(host: string): string | undefined;
  /** The port on which clients connect to the master. */
  readonly redisPort: number;
  /** The port on which the servers themselves listen. It differs from `redisPort` with `profile: durable`. */
  readonly serverPort: number;
  readonly sentinelPort: number;
  /**
   * The port that clients use for Sentinel commands, served by the gateway sidecar. Set only with `profile: durable`.
   * @default - clients use `sentinelPort`
   */
  readonly frontPort?: number;
  readonly agentPort: number;
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  addressOf(pod: string): string;
  /** The ACL user to authenticate as on one pod. */
  userOf(pod: string): string | undefined;
  /** Returns the password for one pod's server or Sentinel. Passwords can differ between pods during a rotation. */
  passwordOf(pod: string, part: 'server' | 'sentinel'): string | undefined;
  ready(pod: string): Promise<boolean>;
}

/**
 * Builds the pods' connection details. The credentials are getters, so that they stay current after a rotation.
 * @param applied returns the most recently applied manifest
 */
export function endpointsOf(
  applied: () => RehearsedManifest,
  pods: ReadonlyMap<string, LocalPod>,
  secret: SecretValue,
  addressOf: (pod: string) => string,
): RehearsalEndpoints {
  const manifest = applied();
  const userOf = (pod = '') => (hasUsers(pods.get(pod)?.context.manifest ?? applied()) ? REHEARSAL_USER : undefined);
  const passwordIn = (part: 'server' | 'sentinel', first = '') =>
    userOf(first) ? secret.passwordSeed : passwordOf([pods.get(first), ...pods.values()], part);
  return {
    masterName: manifest.declared('MASTER_NAME', 'mymaster'),
    ...portsOf(manifest),
    servers: manifest.servers.map(({ name }) => name),
    sentinels: manifest.sentinels.map(({ name }) => name),
    addressOf,
    get password() {
      return passwordIn('server');
    },
    get sentinelPassword() {
      return passwordIn('sentinel');
    },
    get user() {
      return userOf();
    },
    get tls() {
      return tlsOf(pods.values());
    },
    userOf,
    passwordOf: (pod, part) => passwordIn(part, pod),
    tlsOf: (pod) => (usesTls(pods.get(pod)) ? tlsOf(pods.values()) : undefined),
    podAt: (host) => [...pods.keys()].find((pod) => [addressOf(pod), nameOf(addressOf(pod))].includes(host)),
    ready: async (pod) => (await pods.get(pod)?.isReady()) ?? false,
  };
}

function hasUsers(manifest: RehearsedManifest): boolean {
  return manifest.declared('DEFAULT_USER', '') !== '';
}

export function portsOf(manifest: RehearsedManifest) {
  const port = (name: string, byDefault: string) => Number(manifest.declared(name, byDefault));
  const redisPort = port('REDIS_PORT', '6379');
  const isDurable = manifest.declared('HOLDS_REPLIES', 'no') === 'yes';
  return {
    redisPort,
    serverPort: isDurable ? MEMBER_REDIS_PORT : redisPort,
    sentinelPort: port('SENTINEL_PORT', '26379'),
    agentPort: port('AGENT_PORT', '8379'),
    ...(isDurable && { frontPort: SENTINEL_PORT }),
  };
}

/**
 * Reads the server or Sentinel password from the first pod that has a password file. Returns undefined if no pod has
 * such a file.
 */
function passwordOf(pods: Iterable<LocalPod | undefined>, part: 'server' | 'sentinel'): string | undefined {
  const containers = [...pods].flatMap((pod) => pod?.containers ?? []);
  const files = containers.map(({ plan: { env } }) =>
    part === 'sentinel' ? (env.SENTINEL_PASSWORD_FILE ?? env.PASSWORD_FILE) : env.PASSWORD_FILE,
  );
  const file = files.find((path) => path !== undefined && existsSync(path));
  return file && readFileSync(file, 'utf8').replace(/\n+$/, '');
}

/**
 * Whether to connect to a pod with TLS. False during the stage `tls.transition: accept`, in which the servers accept
 * TLS but clients still connect without it.
 */
function usesTls(pod: LocalPod | undefined): boolean {
  return (pod?.containers ?? []).some(
    ({ plan: { env } }) => env.TLS_DIR !== undefined && env.TLS_TRANSITION !== 'accept',
  );
}

/** Reads the TLS files from the first pod that has them. */
function tlsOf(pods: Iterable<LocalPod>): RehearsalEndpoints['tls'] {
  for (const { containers } of pods) {
    const dir = containers.find(({ plan: { env } }) => env.TLS_DIR !== undefined)?.plan.env.TLS_DIR;
    if (dir === undefined || !existsSync(join(dir, TLS_FILES.ca))) continue;
    const [ca, cert, key] = [TLS_FILES.ca, TLS_FILES.certificate, TLS_FILES.key].map((file) =>
      readFileSync(join(dir, file), 'utf8'),
    );
    return { ca, cert, key };
  }
  return undefined;
}
