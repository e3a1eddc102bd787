import { sentinelMaxClients } from '../agent/sentinel-memory.js';
import { KIB, MIB } from '../schema/units.js';

/**
 * The memory that the gateway container uses without clients: Node.js itself, and the buffers of its Sentinel proxies.
 */
const BASE_BYTES = 64 * MIB;
/** The least memory for the relay, the gateway's proxy in front of the server in the `durable` profile. */
const RELAY_BYTES = 64 * MIB;
/**
 * The memory that the gateway uses for one subscribed client and that client's connection to Sentinel. Measured: 14
 * KiB, and about 100 KiB with TLS.
 */
const CONNECTION_BYTES = { plain: 16 * KIB, tls: 128 * KIB };

/** The smallest memory limit of the `gateway` container, in bytes. */
export const MIN_GATEWAY_MEMORY = 160 * MIB;

/**
 * Returns the limit for the relay's buffered requests and replies, in bytes. It is a small part of the container's
 * memory, because a freed buffer occupies memory until the next garbage collection.
 */
export function relayBufferBytes(gatewayMemory: number): number {
  return Math.floor(gatewayMemory / 16);
}

interface FrontResources {
  /** The memory limit of the `gateway` container, in bytes. */
  readonly gatewayMemory: number;
  /** The memory limit of the `sentinel` container, in bytes. */
  readonly sentinelMemory: number;
  readonly holdsReplies: boolean;
  readonly hasTls: boolean;
}

/**
 * Returns the connection limits of the gateway's Sentinel proxies (fronts), for in-cluster and for external clients.
 * External clients get at most half of Sentinel's `maxclients`, so that they cannot lock out the other Sentinels or
 * in-cluster clients.
 */
export function frontConnectionLimits({ gatewayMemory, sentinelMemory, holdsReplies, hasTls }: FrontResources) {
  const spareBytes = gatewayMemory - BASE_BYTES - (holdsReplies ? Math.max(RELAY_BYTES, gatewayMemory / 4) : 0);
  const affordable = spareBytes / CONNECTION_BYTES[hasTls ? 'tls' : 'plain'];
  const maxClients = sentinelMaxClients(sentinelMemory);
  return {
    internal: Math.floor(Math.min((affordable * 2) / 3, maxClients)),
    external: Math.floor(Math.min(holdsReplies ? affordable / 3 : affordable, maxClients / 2)),
  };
}
