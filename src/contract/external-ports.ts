/** The ports on the external host that belong to one pod ordinal. */
export interface ExternalPorts {
  readonly sentinel: number;
  readonly server: number;
  /** The port for reads from the server while it is a replica. Only the `durable` profile uses it. */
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
