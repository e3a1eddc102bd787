import { RELAY_SOURCE_PREFIX } from '../../../contract/relay.js';

/**
 * How many connections the relay opens from one source address before it uses the next. A bound socket cannot reuse a
 * port in TIME_WAIT, so a single address would run out of ports at 470 connections per second. A lower value would use
 * more addresses sooner. If the client is a replica, Sentinels remember each of its addresses as another replica.
 */
const CONNECTIONS_PER_ADDRESS = 5000;
const ADDRESSES = 128;

/** Returns the source address of the relay's nth connection to its server, counted from 0. */
export function sourceAddress(connection: number): string {
  return `${RELAY_SOURCE_PREFIX}${1 + (Math.floor(connection / CONNECTIONS_PER_ADDRESS) % ADDRESSES)}`;
}
