/** The state that all servers and Sentinels report at one time. */
export interface Observation {
  readonly servers: readonly ObservedServer[];
  readonly sentinels: readonly ObservedSentinel[];
}

/** A server's reply to ROLE. */
export interface ObservedServer {
  readonly host: string;
  readonly error?: string;
  readonly role?: string;
  /** For a replica, the address of its master as `host:port`. */
  readonly follows?: string;
  readonly link?: string;
  /** For a master, the addresses of its connected replicas. */
  readonly replicas?: readonly string[];
}

export interface ObservedSentinel {
  readonly host: string;
  readonly error?: string;
  /** The master's address as `host:port`. */
  readonly master?: string;
  readonly flags?: string;
  readonly quorum?: number;
  readonly replicas?: readonly Peer[];
  readonly sentinels?: readonly Peer[];
}

export interface Peer {
  readonly address: string;
  readonly flags: string;
}

/** The expected members and settings of a healthy topology. */
export interface Expectation {
  /** Maps each server's host name to its announced address, as `host:port`. */
  readonly servers: Readonly<Record<string, string>>;
  readonly sentinels: Readonly<Record<string, string>>;
  readonly quorum: number;
  /** The host that must be the master. If undefined, any server may be. */
  readonly master?: string;
}

/** Returns a message for each deviation from a healthy topology. An empty list means that it is healthy. */
export function deviations(seen: Observation, expected: Expectation): string[] {
  const found: string[] = [];
  const masters = seen.servers.filter((server) => server.role === 'master');
  if (masters.length !== 1) found.push(`masters by ROLE must be one, got [${masters.map((m) => m.host).join(' ')}]`);
  const master = masters[0];
  const address = master && expected.servers[master.host];
  if (expected.master && master?.host !== expected.master)
    found.push(`master must be ${expected.master}, is ${master?.host}`);
  for (const server of seen.servers) found.push(...serverDeviations(server, master, address));
  const replicas = Object.values(expected.servers).filter((server) => server !== address);
  for (const sentinel of seen.sentinels) found.push(...sentinelDeviations(sentinel, expected, address, replicas));
  return found;
}

function serverDeviations(server: ObservedServer, master?: ObservedServer, address?: string): string[] {
  if (server.error) return [`server ${server.host}: ${server.error}`];
  if (server === master || server.role === 'master') return [];
  const healthy = server.role === 'slave' && server.link === 'connected' && server.follows === address;
  return healthy ? [] : [`server ${server.host}: ${server.role} of ${server.follows}, link ${server.link}`];
}

function sentinelDeviations(
  sentinel: ObservedSentinel,
  expected: Expectation,
  address: string | undefined,
  replicas: string[],
): string[] {
  const who = `Sentinel ${sentinel.host}`;
  if (sentinel.error) return [`${who}: ${sentinel.error}`];
  const found: string[] = [];
  if (sentinel.master !== address) found.push(`${who}: names ${sentinel.master}, the master is ${address}`);
  if (sentinel.flags !== 'master') found.push(`${who}: flags of the master are ${sentinel.flags}`);
  if (sentinel.quorum !== expected.quorum) found.push(`${who}: quorum ${sentinel.quorum}, not ${expected.quorum}`);
  const peers = Object.entries(expected.sentinels).flatMap(([host, peer]) => (host === sentinel.host ? [] : [peer]));
  // In the durable profile, clients get the read port of each replica.
  const listed = sentinel.replicas?.map((peer) => ({ ...peer, address: peer.address.replace(/:6381$/, ':6379') }));
  found.push(...peerDeviations(`${who}: replicas`, listed ?? [], replicas, 'slave'));
  found.push(...peerDeviations(`${who}: other Sentinels`, sentinel.sentinels ?? [], peers, 'sentinel'));
  return found;
}

/** Checks that a Sentinel lists exactly the expected peers, each with exactly the given flags. */
function peerDeviations(what: string, known: readonly Peer[], expected: readonly string[], flags: string): string[] {
  const addresses = known.map((peer) => peer.address);
  const same = [...addresses].sort().join(' ') === [...expected].sort().join(' ');
  return [
    ...(same ? [] : [`${what} are [${addresses.join(' ')}], must be [${expected.join(' ')}]`]),
    ...known.filter((peer) => peer.flags !== flags).map((peer) => `${what}: ${peer.address} is ${peer.flags}`),
  ];
}
