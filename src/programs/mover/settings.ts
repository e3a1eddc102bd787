import { REDIS_PORT, SENTINEL_PORT } from '../../contract/ports.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { feederOptions, loginOf } from '../replication/feeder-settings.js';
import { type Environment, type EnvironmentReader, readEnvironment } from '../runtime/settings.js';
import type { MoverOptions } from './roles.js';
import { SideConnection, type SideOptions } from './side.js';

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

/** Reads how to reach one side of the migration, from the environment variables that start with `prefix`. */
function sideOptions(read: EnvironmentReader, prefix: string, name: string): SideOptions {
  const value = (key: string) => read.optional(`${prefix}_${key}`);
  const login = (file?: string) => loginOf(read, prefix, file);
  const sentinelLogin = () => {
    const sharesLogin = value('SENTINEL_PASSWORD_FILE') === undefined;
    const { user, ...rest } = sharesLogin ? login() : login('SENTINEL_PASSWORD_FILE');
    return { ...rest, user: value('SENTINEL_USER') ?? (sharesLogin ? user : undefined) };
  };
  const hasServer = value('SERVER') !== undefined;
  const sentinels = hasServer ? [] : read.addresses(`${prefix}_SENTINELS`, SENTINEL_PORT);
  return {
    name,
    masterName: value('MASTER_NAME') ?? 'mymaster',
    server: hasServer ? read.addresses(`${prefix}_SERVER`, REDIS_PORT)[0] : undefined,
    serverPort: value('SERVER_PORT') === undefined ? undefined : read.port(`${prefix}_SERVER_PORT`),
    get sentinels(): readonly Endpoint[] {
      return sentinels.map((address) => ({ ...address, ...sentinelLogin() }));
    },
    login,
  };
}
