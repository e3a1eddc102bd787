import type { MemberAddresses } from '../runtime/member-addresses.js';
import { type Environment, type EnvironmentReader, readEnvironment } from '../runtime/settings.js';

export interface GatewaySettings {
  /** The address to listen on. Undefined means all addresses. */
  readonly bind?: string;
  readonly runDir: string;
  /** Whether the gateway holds replies until replicas have confirmed them, which it does in the `durable` profile. */
  readonly isDurable: boolean;
  /** Undefined without a relay. */
  readonly engine?: 'redis' | 'valkey';
  /** The mount point of the data volume. Empty without a relay. */
  readonly dataDir: string;
  /** The `maxReadStaleness` in milliseconds, or 0. */
  readonly maxStaleMs: number;
  /** Whether the server has `io-threads` above 1. */
  readonly hasIoThreads: boolean;
  /** The bytes that the relay may use for buffered requests and replies. 0 without a relay. */
  readonly bufferBytes: number;
  /** The number of clients that the relay accepts. 0 without a relay. */
  readonly relayConnections: number;
  readonly tls?: { readonly clients: 'none' | 'optional' | 'required'; readonly transition?: 'accept' | 'prefer' };
  /** The settings of the proxy in front of the pod's Sentinel. Undefined in a pod without a Sentinel. */
  readonly front?: FrontSettings;
}

export interface FrontSettings {
  readonly maxConnections: number;
  /** The hostnames of the Services of all servers and Sentinels, by ordinal. */
  readonly members: MemberAddresses;
  readonly external?: { readonly host: string; readonly firstPort: number; readonly maxConnections: number };
}

/**
 * Reads the gateway's settings from the environment.
 * @throws SettingsError if a variable is missing or invalid
 */
export function readSettings(environment: Environment): GatewaySettings {
  return readEnvironment(environment, (read) => {
    const bind = read.text('BIND');
    const isDurable = read.oneOf('HOLDS_REPLIES', ['yes', 'no']) === 'yes';
    return {
      bind: bind === '*' ? undefined : bind,
      runDir: read.path('RUN_DIR'),
      isDurable,
      engine: isDurable ? read.oneOf('ENGINE', ['redis', 'valkey'] as const) : undefined,
      dataDir: isDurable ? read.path('DATA_DIR') : '',
      maxStaleMs: read.has('MAX_READ_STALENESS_MS') ? read.number('MAX_READ_STALENESS_MS', 1) : 0,
      hasIoThreads: read.has('IO_THREADS'),
      bufferBytes: isDurable ? read.number('RELAY_BUFFER_BYTES', 1) : 0,
      relayConnections: isDurable ? read.number('RELAY_CONNECTIONS', 1) : 0,
      tls: read.has('TLS_CLIENTS') ? readTls(read) : undefined,
      front: read.has('SENTINELS') ? readFront(read) : undefined,
    };
  });
}

function readTls(read: EnvironmentReader): GatewaySettings['tls'] {
  return {
    clients: read.oneOf('TLS_CLIENTS', ['none', 'optional', 'required']),
    transition: read.has('TLS_TRANSITION') ? read.oneOf('TLS_TRANSITION', ['accept', 'prefer'] as const) : undefined,
  };
}

function readFront(read: EnvironmentReader): FrontSettings {
  return {
    maxConnections: read.number('FRONT_CONNECTIONS', 1),
    members: { servers: read.hosts('SERVERS'), sentinels: read.hosts('SENTINELS') },
    external: read.has('EXTERNAL_HOST')
      ? {
          host: read.text('EXTERNAL_HOST'),
          firstPort: read.port('EXTERNAL_FIRST_PORT'),
          maxConnections: read.number('EXTERNAL_CONNECTIONS', 1),
        }
      : undefined,
  };
}
