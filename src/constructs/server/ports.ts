import {
  GATEWAY_PORT,
  MEMBER_SENTINEL_PORT,
  REDIS_PORT,
  RELAY_MASTER_PORT,
  RELAY_READ_PORT,
  SENTINEL_PORT,
} from '../../contract/ports.js';
import type { Listener } from '../network/topology-network-policy.js';
import type { Profile } from './profile.js';

/**
 * The ports of a server's Service: one for connections to the master, and one for reads. The two ports are the same,
 * except in the durable profile.
 */
export interface ServerPorts {
  readonly master: number;
  readonly read: number;
}

/**
 * Returns the `master` and `read` ports on which clients reach a server. In the durable profile, they are ports of the
 * gateway sidecar. Otherwise, both are the Redis port.
 */
export function serverPortsOf({ profile }: { readonly profile?: Profile }): ServerPorts {
  if (profile?.values.holdsReplies) return { master: RELAY_MASTER_PORT, read: RELAY_READ_PORT };
  return { master: REDIS_PORT, read: REDIS_PORT };
}

/** Returns the port on which Sentinel itself listens. Clients always use `SENTINEL_PORT`. */
export function sentinelPortOf({ profile }: { readonly profile: Profile }): number {
  return profile.values.holdsReplies ? MEMBER_SENTINEL_PORT : SENTINEL_PORT;
}

const DIRECT: readonly Listener[] = [
  { port: REDIS_PORT, audience: ['members', 'proxies', 'clients'] },
  { port: SENTINEL_PORT, audience: ['members', 'clients'] },
];

/**
 * The ports of the `durable` profile that the `strict` profile also keeps open. During a rolling update from `durable`
 * to `strict`, the old pods still listen on these ports.
 */
const LEAVING_DURABLE: readonly Listener[] = [
  { port: RELAY_MASTER_PORT, audience: ['members', 'proxies', 'clients'] },
  { port: MEMBER_SENTINEL_PORT, audience: ['members', 'feeders'] },
];

const THROUGH_GATEWAY: readonly Listener[] = [
  { port: REDIS_PORT, audience: ['members', 'feeders'] },
  { port: MEMBER_SENTINEL_PORT, audience: ['members', 'feeders'] },
  { port: RELAY_MASTER_PORT, audience: ['members', 'proxies', 'clients'] },
  { port: RELAY_READ_PORT, audience: ['members', 'proxies', 'clients'] },
  // In the durable profile, the port named `redis` is the gateway's port for the master's clients. During a rolling
  // update to durable, the name still refers to the server's own port in the old pods.
  { port: 'redis', audience: ['members', 'proxies', 'clients'] },
  { port: SENTINEL_PORT, audience: ['members', 'clients'] },
  { port: GATEWAY_PORT, audience: ['metrics'] },
];

/** Returns the ports of the servers and Sentinels, and the pods that may connect to each. */
export function engineListeners({ profile }: { readonly profile: Profile }): readonly Listener[] {
  if (profile.values.holdsReplies) return THROUGH_GATEWAY;
  return profile.values.fence ? [...DIRECT, ...LEAVING_DURABLE] : DIRECT;
}
