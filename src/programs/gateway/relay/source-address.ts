import { RELAY_SOURCE_PREFIX } from '../../../contract/relay.js';

/**
 * How many connections the relay opens from one loopback source address before it moves on to the next address.
 *
 * With a single address, the ports would run out at 470 connections per second, because a bound socket cannot reuse a
 * port in TIME_WAIT. The value is high so that the address changes rarely: if a replica connects through the relay, the
 * Sentinels register it again for each new address.
 */
const CONNECTIONS_PER_ADDRESS = 5000;
const ADDRESSES = 128;

/** Returns the source address of the relay's nth connection to its server, counted from 0. */
export function sourceAddress(connection: number): string {
  return `${RELAY_SOURCE_PREFIX}${1 + (Math.floor(connection / CONNECTIONS_PER_ADDRESS) % ADDRESSES)}`;
}
