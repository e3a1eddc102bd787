import { KIB, MIB } from '../schema/quantities.js';

/** The memory of a Sentinel without clients. */
const BASE_BYTES = 12 * MIB;
/**
 * The memory that a Sentinel uses for one subscribed client. Measured with Valkey: a Sentinel needed more than 32 MiB
 * for 900 clients, and more than 64 MiB for 2,700.
 */
const CLIENT_BYTES = 25 * KIB;

/** Returns the number of clients that fit in a Sentinel's memory limit, which is given in bytes. */
export function sentinelClientCapacity(memory: number): number {
  return Math.max(0, Math.floor((memory - BASE_BYTES) / CLIENT_BYTES));
}

/**
 * The smallest allowed memory limit of a Sentinel, in bytes. It has room for about 2,000 clients. One Sentinel needs
 * that much, because all clients may connect to it during an outage.
 */
export const MIN_SENTINEL_MEMORY = 64 * MIB;

/** Sentinel's default for `maxclients`. More clients would need a higher limit of open files. */
const MAX_CLIENTS = 10_000;

/** Returns Sentinel's `maxclients` for a memory limit in bytes. */
export function sentinelMaxClients(memoryLimit: number): number {
  return Math.min(MAX_CLIENTS, sentinelClientCapacity(memoryLimit));
}
