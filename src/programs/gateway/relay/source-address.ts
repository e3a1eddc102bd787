import { RELAY_SOURCE_PREFIX } from '../../../contract/relay.js';

/**
 * How many connections the relay opens from one loopback source address before it moves on to the next address.
 *
 * A single address would run out of ports at 470 connections per second, because a bound socket cannot reuse a port in
 * TIME_WAIT.
 *
 * The address should still change rarely. The Sentinels register a replica that connects through the relay once for
 * each address.
 */
const CONNECTIONS_PER_ADDRESS = 5000;
const ADDRESSES = 128;

/** Returns the source address of the relay's nth connection to its server, counted from 0. */
export function sourceAddress(connection: number): string {
  return `${RELAY_SOURCE_PREFIX}${1 + (Math.floor(connection / CONNECTIONS_PER_ADDRESS) % ADDRESSES)}`;
}
