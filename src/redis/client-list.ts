import { EVIDENCE_WINDOW_MS, type HostConnections, type UnreadOutput } from '../contract/evidence.js';

/** A connection in the reply to `CLIENT LIST`. */
export interface ListedClient {
  /** The client's IP address. */
  readonly host: string;
  /** Returns a field, such as `omem`, or an empty string. */
  field(name: string): string;
}

/** Parses the reply to `CLIENT LIST`, or one line in that format. Fields are read on demand, to save memory. */
export function clientsIn(text: string): ListedClient[] {
  return text
    .split('\n')
    .filter((line) => line.includes(' addr='))
    .map((line) => {
      const field = (name: string) => {
        const at = ` ${line}`.indexOf(` ${name}=`);
        return at < 0 ? '' : (line.slice(at + name.length + 1).split(' ', 1)[0] ?? '');
      };
      return { host: hostOf(field('addr')), field };
    });
}

/** Whether a client is connected through the Unix socket, which only the durable profile's relay uses. */
export function isRelayed({ field }: ListedClient): boolean {
  return field('flags').includes('U');
}

/** The host of the clients on the server's Unix socket. */
const RELAY_HOST = 'an address behind the relay';

/** Returns the IP address in a client's address, such as `[::1]:5000`, or `RELAY_HOST`. */
export function hostOf(address: string): string {
  return address.startsWith('/') ? RELAY_HOST : address.replace(/:\d+$|[[\]]/g, '');
}

/** Describes the replies that a client has not read yet. */
export function unreadOutputOf({ host, field }: ListedClient): UnreadOutput {
  return {
    host,
    bytes: Number(field('omem')),
    idleSeconds: Number(field('idle')),
    isSubscriber: field('flags').includes('P'),
  };
}

/** Counts a client as one connection of its host. */
export function connectionOf({ host, field }: ListedClient): HostConnections {
  const isIdle = Number(field('idle')) * 1000 >= EVIDENCE_WINDOW_MS && !/[bP]/.test(field('flags'));
  return { host, connections: 1, idle: Number(isIdle) };
}

const REPORTED_HOSTS = 5;

/** Adds up the connections of each IP address, and returns the addresses with the most, highest first. */
export function busiestHosts(counts: readonly HostConnections[]): HostConnections[] {
  const hosts = new Map<string, HostConnections>();
  for (const count of counts) {
    const { host } = count;
    const { connections = 0, idle = 0 } = hosts.get(host) ?? {};
    hosts.set(host, { host, connections: connections + count.connections, idle: idle + count.idle });
  }
  return [...hosts.values()].sort((a, b) => b.connections - a.connections).slice(0, REPORTED_HOSTS);
}

/**
 * Returns the client IDs of the Sentinels' command connections that are blocked (flag `b`) in a CLIENT LIST reply.
 *
 * This splits lines into fields instead of using a regular expression. A client's name can be several megabytes long,
 * and backtracking over it would stall the agent.
 */
export function blockedSentinels(list: string): string[] {
  return clientsIn(list).flatMap(({ field }) => {
    const name = field('name');
    const isSentinel = name.startsWith('sentinel-') && name.endsWith('-cmd');
    return isSentinel && field('flags').includes('b') ? field('id') : [];
  });
}
