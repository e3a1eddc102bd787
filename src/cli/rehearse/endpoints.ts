import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { TLS_FILES } from '../../constructs/kube/pod-template.js';
import { KEPT_PASSWORDS_FILE } from '../../contract/paths.js';
import { MEMBER_REDIS_PORT, SENTINEL_PORT } from '../../contract/ports.js';
import type { TlsConnectOptions } from '../../redis/endpoint.js';
import { ADMIN_USER, internalLogin } from '../../redis/internal-users.js';
import { nameOf } from './addresses.js';
import type { RehearsedManifest } from './manifest.js';
import type { LocalPod } from './pod.js';

/** The addresses, ports and credentials for connecting to servers and Sentinels that run as local processes. */
export interface RehearsalEndpoints {
  readonly masterName: string;
  readonly isDurable: boolean;
  /** The ACL user for clients. It is the default user (undefined), or the administrator if that user is disabled. */
  readonly user?: string;
  readonly password?: string;
  readonly sentinelPassword?: string;
  /** The internal password in the Secret, which signs requests to agents. */
  readonly internalPassword: string;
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
  /** Returns the administrator's login for a pod's server and Sentinel. It can differ between pods during a rotation. */
  adminOf(pod?: string): { readonly user: string; readonly password: string };
  ready(pod: string): Promise<boolean>;
}

/**
 * Builds the pods' connection details. The credentials are getters, so that they stay current after a rotation.
 * @param applied returns the most recently applied manifest
 */
export function endpointsOf(
  applied: () => RehearsedManifest,
  pods: ReadonlyMap<string, LocalPod>,
  addressOf: (pod: string) => string,
): RehearsalEndpoints {
  const manifest = applied();
  const internalPassword = () => passwordOf(pods.values(), ['INTERNAL_PASSWORD_FILE']) ?? '';
  const adminOf = (pod = '') => internalLogin(ADMIN_USER, usedInternalPassword(pods.get(pod)) ?? internalPassword());
  const admin = () => (applied().isDefaultUserDisabled ? adminOf() : undefined);
  return {
    masterName: manifest.declared('MASTER_NAME', 'mymaster'),
    isDurable: manifest.isDurable,
    ...portsOf(manifest),
    servers: manifest.servers.map(({ name }) => name),
    sentinels: manifest.sentinels.map(({ name }) => name),
    addressOf,
    get password() {
      return admin()?.password ?? passwordOf(pods.values(), ['PASSWORD_FILE']);
    },
    get sentinelPassword() {
      return admin()?.password ?? passwordOf(pods.values(), ['SENTINEL_PASSWORD_FILE', 'PASSWORD_FILE']);
    },
    get internalPassword() {
      return internalPassword();
    },
    get user() {
      return admin()?.user;
    },
    get tls() {
      return tlsOf(pods.values());
    },
    adminOf,
    tlsOf: (pod) => (usesTls(pods.get(pod)) ? tlsOf(pods.values()) : undefined),
    podAt: (host) => [...pods.keys()].find((pod) => [addressOf(pod), nameOf(addressOf(pod))].includes(host)),
    ready: async (pod) => (await pods.get(pod)?.isReady()) ?? false,
  };
}

export function portsOf(manifest: RehearsedManifest) {
  const port = (name: string, byDefault: string) => Number(manifest.declared(name, byDefault));
  const redisPort = port('REDIS_PORT', '6379');
  const { isDurable } = manifest;
  return {
    redisPort,
    serverPort: isDurable ? MEMBER_REDIS_PORT : redisPort,
    sentinelPort: port('SENTINEL_PORT', '26379'),
    agentPort: port('AGENT_PORT', '8379'),
    ...(isDurable && { frontPort: SENTINEL_PORT }),
  };
}

/** Reads the internal password that a pod's agent has put into use. */
function usedInternalPassword(pod: LocalPod | undefined): string | undefined {
  const dir = pod?.containers.find(({ plan }) => plan.env.KEPT_DIR !== undefined)?.plan.env.KEPT_DIR;
  const file = dir && join(dir, KEPT_PASSWORDS_FILE);
  return file && existsSync(file) ? readFileSync(file, 'utf8').split('\n')[0] : undefined;
}

/**
 * Reads a password from the first pod that has its file. Returns undefined if no pod has such a file.
 * @param variables the variables with the file's path. The first one that is set counts.
 */
function passwordOf(pods: Iterable<LocalPod>, variables: readonly string[]): string | undefined {
  const containers = [...pods].flatMap((pod) => pod.containers);
  const files = containers.map(({ plan: { env } }) => variables.map((name) => env[name]).find(Boolean));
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
