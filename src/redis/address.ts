/** A TCP address. The host is a hostname or an IP address without brackets. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/**
 * Parses `10.96.0.7:6379` or `[fd00::7]:6379`. The port may be omitted if `defaultPort` is given. Returns undefined if
 * the text is invalid.
 */
export function parseAddress(text: string, defaultPort?: number): Address | undefined {
  const match = /^(?:\[([0-9a-fA-F:.]+)\]|([^:[\],\s]+))(?::(\d{1,5}))?$/.exec(text);
  const host = match?.[1] ?? match?.[2];
  const port = Number(match?.[3] ?? defaultPort);
  return host !== undefined && port >= 1 && port <= 65535 ? { host, port } : undefined;
}

export function formatAddress({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
