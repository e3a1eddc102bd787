import { readFileSync } from 'node:fs';
import { REDIS_PORT } from '../../contract/ports.js';
import type { Endpoint, TlsConnectOptions } from '../../redis/endpoint.js';
import { ADMIN_USER, derivedPassword, internalLogin } from '../../redis/internal-users.js';
import { type EnvironmentReader, readPasswordFile } from '../runtime/settings.js';
import type { FeedServerOptions } from './feed-server.js';
import type { ReceivingTopologyOptions } from './receiving-topology.js';

/** The settings of a pod that sends data to a topology. */
export interface FeederOptions {
  readonly topology: ReceivingTopologyOptions;
  /** The IP address at which the head reaches this pod to replicate from it. */
  readonly host: string;
  readonly feed: FeedServerOptions;
}

/** Reads how this pod reaches the agents and servers, and how the head reaches this pod. */
export function feederOptions(read: EnvironmentReader): FeederOptions {
  const servers = read.addresses('TOPOLOGY_SERVERS', REDIS_PORT);
  const [agentPort, feedPort] = [read.port('AGENT_PORT'), read.port('FEED_PORT')];
  const passwordFile = read.path('TOPOLOGY_PASSWORD_FILE');
  return {
    host: read.text('POD_IP'),
    topology: {
      agents: servers.map(({ host }) => ({ host, port: agentPort })),
      get servers(): Endpoint[] {
        return servers.map((address) => ({ ...address, ...loginOf(read, 'TOPOLOGY') }));
      },
      get password() {
        return readPasswordFile(passwordFile);
      },
    },
    feed: {
      port: feedPort,
      password: () => derivedPassword(readPasswordFile(passwordFile), 'replication'),
      get tls() {
        return tlsIn(read.optional('TOPOLOGY_TLS_DIR'), true);
      },
    },
  };
}

/**
 * Reads the current credentials of one side. The pod's own topology is the side `TOPOLOGY`, and its user is `mover`.
 * @param file the name, without `prefix`, of the environment variable that holds the password file's path
 */
export function loginOf(
  read: EnvironmentReader,
  prefix: string,
  file = 'PASSWORD_FILE',
): Pick<Endpoint, 'user' | 'password' | 'tls'> {
  const value = (key: string) => read.optional(`${prefix}_${key}`);
  const password = passwordIn(value(file));
  const user = value('USER');
  // For another topology's administrator, the file holds that topology's internal password.
  const internalUser = prefix === 'TOPOLOGY' ? 'mover' : user === ADMIN_USER && ADMIN_USER;
  return {
    ...(internalUser ? internalLogin(internalUser, password ?? '') : { user, password }),
    tls: tlsIn(value('TLS_DIR'), value('TLS_CLIENT') === 'yes'),
  };
}

function passwordIn(file: string | undefined): string | undefined {
  return file === undefined || file === 'none' ? undefined : readPasswordFile(file);
}

export function tlsIn(dir: string | undefined, hasCertificate: boolean): TlsConnectOptions | undefined {
  if (dir === undefined) return undefined;
  const read = (name: string) => readFileSync(`${dir}/${name}`, 'utf8');
  return { ca: read('ca.crt'), ...(hasCertificate && { cert: read('tls.crt'), key: read('tls.key') }) };
}
