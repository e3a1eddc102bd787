/** The ports through which clients outside the cluster reach the server and the Sentinel with a given ordinal. */
export interface ExternalPorts {
  readonly sentinel: number;
  readonly server: number;
  /**
   * The port on which clients read from this pod's server while it is a replica. Only used in the `durable` profile.
   */
  readonly read: number;
}

export const EXTERNAL_PORTS_PER_POD = 3;

/**
 * Returns the external ports of the pod with this ordinal. Every profile reserves the same ports, so adding pods or
 * changing the profile never changes an existing port.
 */
export function externalPorts(firstPort: number, ordinal: number): ExternalPorts {
  const sentinel = firstPort + EXTERNAL_PORTS_PER_POD * ordinal;
  return { sentinel, server: sentinel + 1, read: sentinel + 2 };
}
