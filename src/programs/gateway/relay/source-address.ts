import { RELAY_SOURCE_PREFIX } from '../../../contract/relay.js';

/**
 * How many connections the relay opens from one source address before it moves on to the next address.
 *
 * One address is not enough: a bound socket cannot reuse a port in TIME_WAIT, so the ports would run out at 470
 * connections per second. Addresses should still change rarely, because Sentinels count a relayed replica as a new
 * replica each time its address changes.
 */
const CONNECTIONS_PER_ADDRESS = 5000;
const ADDRESSES = 128;

/** Returns the source address of the relay's nth connection to its server, counted from 0. */
export function sourceAddress(connection: number): string {
  return `${RELAY_SOURCE_PREFIX}${1 + (Math.floor(connection / CONNECTIONS_PER_ADDRESS) % ADDRESSES)}`;
}
