import { readFileSync } from 'node:fs';
import { REDIS_PORT, SENTINEL_PORT } from '../../contract/ports.js';
import type { Endpoint, TlsConnectOptions } from '../../redis/endpoint.js';
import { derivedPassword, type InternalUser } from '../../redis/internal-users.js';
import { type Environment, type EnvironmentReader, readEnvironment, readPasswordFile } from '../runtime/settings.js';
import type { MoverOptions } from './roles.js';
import { SideConnection, type SideLogin, type SideOptions } from './side.js';

export interface MoverSettings {
  /** The HTTP port for probes and metrics. */
  readonly port: number;
  /** The path of the Unix socket for commands. */
  readonly socket: string;
  readonly mover: MoverOptions;
}

/**
 * Reads the mover's settings from the environment. Passwords and certificates are read for each use, because they can
 * be rotated.
 * @throws SettingsError if a variable is missing or invalid
 */
export function readSettings(environment: Environment): MoverSettings {
  return readEnvironment(environment, (read) => ({
    port: read.port('PORT'),
    socket: read.path('SOCKET'),
    mover: moverOptions(read),
  }));
}

function moverOptions(read: EnvironmentReader): MoverOptions {
  const direction = read.oneOf('DIRECTION', ['from', 'to']);
  const [externalName, topologyName] = direction === 'from' ? ['source', 'target'] : ['target', 'source'];
  return {
    migration: { direction, external: read.optional('EXTERNAL_SERVER') ?? read.optional('EXTERNAL_SENTINELS') ?? '' },
    sides: {
      topology: new SideConnection(sideOptions(read, 'TOPOLOGY', topologyName)),
      external: new SideConnection(sideOptions(read, 'EXTERNAL', externalName)),
    },
    ...feederOptions(read),
  };
}

/**
 * Reads the settings of a pod that sends data to a topology: how the pod reaches the agents and servers, and how server
 * 0 reaches the pod.
 */
export function feederOptions(read: EnvironmentReader): Pick<MoverOptions, 'host' | 'topology' | 'feed'> {
  const servers = read.addresses('TOPOLOGY_SERVERS', REDIS_PORT);
  const [agentPort, feedPort] = [read.port('AGENT_PORT'), read.port('FEED_PORT')];
  const mainPassword = () => passwordIn(read.optional('TOPOLOGY_PASSWORD_FILE'));
  const replicationUser = read.has('TOPOLOGY_OWN_USER') ? 'replication' : undefined;
  return {
    host: read.text('POD_IP'),
    topology: {
      agents: servers.map(({ host }) => ({ host, port: agentPort })),
      get servers(): Endpoint[] {
        return servers.map((address) => ({ ...address, ...loginOf(read, 'TOPOLOGY') }));
      },
      get password() {
        return mainPassword();
      },
    },
    feed: {
      port: feedPort,
      password: () => passwordOf(mainPassword(), replicationUser),
      get tls() {
        return tlsIn(read.optional('TOPOLOGY_TLS_DIR'), true);
      },
    },
  };
}

/** Reads how to reach one side of the migration, from the environment variables that start with `prefix`. */
function sideOptions(read: EnvironmentReader, prefix: string, name: string): SideOptions {
  const value = (key: string) => read.optional(`${prefix}_${key}`);
  const login = (file?: string) => loginOf(read, prefix, file);
  const sentinelLogin = () =>
    value('SENTINEL_PASSWORD_FILE') === undefined ? login() : { ...login('SENTINEL_PASSWORD_FILE'), user: undefined };
  const hasServer = value('SERVER') !== undefined;
  const sentinels = hasServer ? [] : read.addresses(`${prefix}_SENTINELS`, SENTINEL_PORT);
  return {
    name,
    masterName: value('MASTER_NAME') ?? 'mymaster',
    server: hasServer ? read.addresses(`${prefix}_SERVER`, REDIS_PORT)[0] : undefined,
    get sentinels(): readonly Endpoint[] {
      return sentinels.map((address) => ({ ...address, ...sentinelLogin() }));
    },
    login,
  };
}

/**
 * Reads the current credentials of one side.
 * @param file the name, without `prefix`, of the environment variable that holds the password file's path
 */
export function loginOf(read: EnvironmentReader, prefix: string, file = 'PASSWORD_FILE'): SideLogin {
  const value = (key: string) => read.optional(`${prefix}_${key}`);
  const ownUser = value('OWN_USER') as InternalUser | undefined;
  return {
    user: ownUser ?? value('USER'),
    password: passwordOf(passwordIn(value(file)), ownUser),
    tls: tlsIn(value('TLS_DIR'), value('TLS_CLIENT') === 'yes'),
  };
}

function passwordIn(file: string | undefined): string | undefined {
  return file === undefined || file === 'none' ? undefined : readPasswordFile(file);
}

function passwordOf(password: string | undefined, user: InternalUser | undefined): string | undefined {
  return password !== undefined && user !== undefined ? derivedPassword(password, user) : password;
}

function tlsIn(dir: string | undefined, hasCertificate: boolean): TlsConnectOptions | undefined {
  if (dir === undefined) return undefined;
  const read = (name: string) => readFileSync(`${dir}/${name}`, 'utf8');
  return { ca: read('ca.crt'), ...(hasCertificate && { cert: read('tls.crt'), key: read('tls.key') }) };
}
