import { readFileSync } from 'node:fs';
import { REDIS_PORT } from '../../../contract/ports.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { derivedPassword } from '../../../redis/internal-users.js';
import { type EnvironmentReader, readPasswordFile } from '../../runtime/settings.js';
import type { RestoreSettings } from './job.js';

/**
 * Reads the restore Job's environment. Passwords and certificates are read for each use, because they can be rotated.
 */
export function restoreSettings(read: EnvironmentReader): RestoreSettings {
  const addresses = read.addresses('TOPOLOGY_SERVERS', REDIS_PORT);
  const agentPort = read.port('AGENT_PORT');
  const feedPort = read.port('FEED_PORT');
  const passwordFile = read.optional('TOPOLOGY_PASSWORD_FILE');
  const hasUsers = read.has('TOPOLOGY_OWN_USER');
  const tlsDir = read.optional('TOPOLOGY_TLS_DIR');

  const mainPassword = () => (passwordFile === undefined ? undefined : readPasswordFile(passwordFile));
  const passwordOf = (user: 'mover' | 'replication') => {
    const password = mainPassword();
    return hasUsers && password !== undefined ? derivedPassword(password, user) : password;
  };
  const pem = (name: string) => readFileSync(`${tlsDir}/${name}`, 'utf8');
  const tls = () =>
    tlsDir === undefined ? undefined : { ca: pem('ca.crt'), cert: pem('tls.crt'), key: pem('tls.key') };

  return {
    host: read.text('POD_IP'),
    allowFunctions: read.optional('ALLOW_FUNCTIONS') === 'yes',
    get feed() {
      return { port: feedPort, password: () => passwordOf('replication'), tls: tls() };
    },
    topology: {
      agents: addresses.map(({ host }) => ({ host, port: agentPort })),
      get password() {
        return mainPassword();
      },
      get servers(): Endpoint[] {
        const login = { user: hasUsers ? 'mover' : undefined, password: passwordOf('mover'), tls: tls() };
        return addresses.map((address) => ({ ...address, ...login }));
      },
    },
  };
}
