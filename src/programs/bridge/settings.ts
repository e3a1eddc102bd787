import { BRIDGE_PORT } from '../../contract/ports.js';
import type { Address } from '../../redis/endpoint.js';
import { feederOptions, loginOf } from '../replication/feeder-settings.js';
import { type Environment, readEnvironment } from '../runtime/settings.js';
import type { BridgeOptions } from './bridge.js';

export interface BridgeSettings {
  /** The HTTP port for probes and metrics. */
  readonly port: number;
  /** The path of the Unix socket on which the bridge receives user commands, such as `promote`. */
  readonly socket: string;
  readonly bridge: BridgeOptions;
}

/**
 * Reads the bridge's settings from the environment. Passwords and certificates are read for each use, because they can
 * be rotated.
 * @throws SettingsError if a variable is missing or invalid
 */
export function readSettings(environment: Environment): BridgeSettings {
  return readEnvironment(environment, (read) => {
    const { host, topology, feed } = feederOptions(read);
    const address = read.addresses('EXTERNAL_SERVER', BRIDGE_PORT)[0] as Address;
    const [servername, requestCert] = [read.optional('EXTERNAL_TLS_NAME'), read.has('REQUIRE_CLIENT_CERTIFICATE')];
    const listener = {
      port: read.port('BRIDGE_PORT'),
      password: () => topology.password,
      get tls() {
        return feed.tls && { ...feed.tls, requestCert };
      },
    };
    const peer = () => {
      const { password, tls } = loginOf(read, 'EXTERNAL');
      return { ...address, password, tls: tls && { ...tls, servername } };
    };
    return { port: read.port('PORT'), socket: read.path('SOCKET'), bridge: { host, topology, feed, listener, peer } };
  });
}
