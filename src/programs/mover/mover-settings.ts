import { readFileSync } from 'node:fs';
import type { Endpoint, TlsOptions } from '../../redis/endpoint.js';
import { derivedPassword, type OwnUser } from '../../redis/own-users.js';
import { type Environment, type EnvironmentReader, readEnvironment, readPasswordFile } from '../runtime/settings.js';
import type { Login, SideProps } from './side.js';

export interface MoverSettings {
  readonly port: number;
  /** Which takes writes at first. */
  readonly origin: SideProps;
  /** Which takes its place. */
  readonly successor: SideProps;
}

const DEFAULT_PORT = { server: 6379, sentinel: 26379 } as const;

/** @throws SettingsError if a variable is missing or invalid */
export function readSettings(environment: Environment): MoverSettings {
  return readEnvironment(environment, (read) => ({
    port: read.port('PORT'),
    origin: sideIn(read, 'ORIGIN'),
    successor: sideIn(read, 'SUCCESSOR', true),
  }));
}

/** Variables of both sides have the same names behind a prefix. */
export function sideIn(read: EnvironmentReader, prefix: string, isSuccessor = false): SideProps {
  const value = (key: string) => read.optional(`${prefix}_${key}`);
  const ownUser = value('OWN_USER') as OwnUser | undefined;
  const login = (own = 'PASSWORD_FILE'): Login => {
    const password = passwordIn(value(own));
    const isOwn = ownUser !== undefined && password !== undefined;
    return {
      user: ownUser ?? value('USER'),
      password: isOwn ? derivedPassword(password, ownUser) : password,
      tls: tlsIn(value('TLS_DIR'), value('TLS_CLIENT') === 'yes'),
    };
  };
  const sentinelLogin = () => {
    const hasOwn = value('SENTINEL_PASSWORD_FILE') !== undefined;
    return { ...login(hasOwn ? 'SENTINEL_PASSWORD_FILE' : 'PASSWORD_FILE'), ...(hasOwn && { user: undefined }) };
  };
  const sentinels = value('SENTINELS') ? read.addresses(`${prefix}_SENTINELS`, DEFAULT_PORT.sentinel) : [];
  const [server] = value('SERVER') ? read.addresses(`${prefix}_SERVER`, DEFAULT_PORT.server) : [];
  if (!value('SENTINELS') && !value('SERVER')) {
    read.problems.push(`${prefix}_SENTINELS or ${prefix}_SERVER must name a host: neither is set`);
  }
  return {
    isSuccessor,
    name: value('NAME') ?? prefix.toLowerCase(),
    masterName: value('MASTER_NAME') ?? 'mymaster',
    server,
    // Read again each time it is asked, as passwords and certificates change.
    get sentinels(): readonly Endpoint[] {
      return sentinels.map((address) => ({ ...address, ...sentinelLogin() }));
    },
    login,
  };
}

function passwordIn(file: string | undefined): string | undefined {
  return file === undefined || file === 'none' ? undefined : readPasswordFile(file);
}

function tlsIn(dir: string | undefined, isKnown: boolean): TlsOptions | undefined {
  if (dir === undefined) return undefined;
  const read = (name: string) => readFileSync(`${dir}/${name}`, 'utf8');
  return { ca: read('ca.crt'), ...(isKnown && { cert: read('tls.crt'), key: read('tls.key') }) };
}
