import { ask, Connection } from './connection.js';
import type { Endpoint } from './endpoint.js';
import { describe, type Failure, isList, type Outcome } from './outcome.js';
import { reportedAddress } from './sentinel.js';

/**
 * The settings for connecting to the Sentinels and servers. The methods are called for each connection, so they can
 * return new credentials.
 */
export interface Discovery {
  readonly masterName: string;
  sentinels(): readonly Endpoint[];
  /** Returns the endpoint for a server address that a Sentinel has reported. */
  server(host: string, port: number): Endpoint;
}

export type SentinelSender = (index: number, query: readonly string[], timeoutMs: number) => Promise<Outcome>;

/** The timeout for asking a Sentinel for the master. The value is low, so that the next Sentinel is tried soon. */
const SENTINEL_TIMEOUT_MS = 500;

/**
 * Makes one attempt to connect to the master. Asks one Sentinel for the address, and confirms the role with `ROLE`,
 * because the Sentinel's view may be stale.
 * @param turn selects the Sentinel. Increment it for each attempt, so that a dead Sentinel is not asked again.
 * @param askSentinel sends the query to the Sentinel. If omitted, each query opens a new connection.
 */
export async function findMaster(
  discovery: Discovery,
  turn: number,
  askSentinel?: SentinelSender,
): Promise<Connection | Failure> {
  const { masterName } = discovery;
  const sentinels = discovery.sentinels();
  const index = turn % sentinels.length;
  const sentinel = sentinels[index];
  if (!sentinel) return { kind: 'refused', message: 'there is no Sentinel to query' };
  const query = ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', masterName];
  const reply = await (askSentinel?.(index, query, SENTINEL_TIMEOUT_MS) ?? ask(sentinel, query, SENTINEL_TIMEOUT_MS));
  const who = `Sentinel ${sentinel.host}:${sentinel.port}`;
  if (reply.kind !== 'reply') return { ...reply, message: `${who}: ${describe(reply)}` };
  const named = reportedAddress(reply.reply);
  if (!named) return { kind: 'error', message: `${who} does not monitor a master '${masterName}'` };
  return connectToMaster(discovery.server(named.host, named.port));
}

async function connectToMaster(endpoint: Endpoint): Promise<Connection | Failure> {
  const connection = Connection.open(endpoint);
  const role = await connection.send(['ROLE'], endpoint.connectTimeoutMs ?? 1000);
  if (role.kind === 'reply' && isList(role.reply) && role.reply[0] === 'master') return connection;
  connection.close();
  const who = `${endpoint.host}:${endpoint.port}`;
  if (role.kind !== 'reply') return { ...role, message: `${who}: ${describe(role)}` };
  return { kind: 'error', message: `${who} is not master` };
}
