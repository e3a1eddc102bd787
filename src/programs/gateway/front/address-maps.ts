import { externalPorts } from '../../../contract/external-ports.js';
import { RELAY_MASTER_PORT, RELAY_READ_PORT, SENTINEL_PORT } from '../../../contract/ports.js';
import { type MemberAddresses, withoutTrailingDot } from '../../runtime/member-addresses.js';
import type { AddressMapper } from './addresses.js';

const RELAY_PORTS = { master: RELAY_MASTER_PORT, replica: RELAY_READ_PORT, sentinel: SENTINEL_PORT } as const;

/**
 * Replaces the port in an address from Sentinel with the gateway's port. Used for in-cluster clients of a `durable`
 * topology. The host is not checked, so that no address can lead a client past the gateway.
 */
export const toRelay: AddressMapper = ({ host }, role) => ({ host, port: RELAY_PORTS[role] });

export interface ExternalEndpoint {
  readonly host: string;
  readonly firstPort: number;
  /** Whether replicas have a separate port, as in the `durable` profile. */
  readonly hasReadPorts: boolean;
}

/**
 * Returns a function that maps each server and Sentinel of the topology to its port on the external host. Any other
 * address, such as that of a backup Job that is replicating, stays unchanged.
 * @param members The hostnames and the IP addresses of the servers and Sentinels. Sentinel reports hostnames if TLS is
 *   on, and IP addresses otherwise.
 */
export function toExternal(external: ExternalEndpoint, members: readonly MemberAddresses[]): AddressMapper {
  return (address, role) => {
    const lists = members.map(({ servers, sentinels }) => (role === 'sentinel' ? sentinels : servers));
    const ordinal = Math.max(
      ...lists.map((hosts) => hosts.findIndex((host) => withoutTrailingDot(host) === address.host)),
    );
    if (ordinal < 0) return address;
    const { sentinel, server, read } = externalPorts(external.firstPort, ordinal);
    const ports = { sentinel, master: server, replica: external.hasReadPorts ? read : server };
    return { host: external.host, port: ports[role] };
  };
}
