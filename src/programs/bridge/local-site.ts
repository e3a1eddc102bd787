import { headAmong, type IncarnationStatus } from '../../contract/receiving.js';
import {
  HEARTBEAT_HEADER,
  HEARTBEAT_LIBRARY,
  lastSecond,
  type SiteHeartbeat,
  type SiteStatus,
} from '../../contract/site.js';
import { PolledConnection } from '../../redis/client.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { infoIn } from '../../redis/info.js';
import { within } from '../../redis/timer.js';
import { ReceivingTopology, type ReceivingTopologyOptions } from '../replication/receiving-topology.js';
import type { SiteChange } from './decide/routine.js';
import { type SiteReplies, storingAgent, summarize } from './summary.js';

/** The timeout for a reply from an agent or a server. A pod that is down delays each poll of the site by this long. */
const REPLY_TIMEOUT_MS = 1000;
const HEARTBEAT_INTERVAL_MS = 1000;

/** The result of polling a site once: the replies of its agents and servers, and the status derived from them. */
export interface ObservedSite extends SiteReplies {
  readonly status: SiteStatus;
  /** The ordinal of the server that receives the data of a read-only site. Undefined during an election. */
  readonly head?: number;
}

export class LocalSite {
  readonly topology: ReceivingTopology;
  private readonly connections: readonly PolledConnection[];
  /**
   * Separate connections for writing heartbeats. A heartbeat blocks its connection while the master has paused writes,
   * and status polls must not wait behind it.
   */
  private readonly heartbeatConnections: readonly PolledConnection[];
  private master = -1;
  private nextHeartbeatAt = 0;

  constructor(private readonly options: ReceivingTopologyOptions) {
    this.topology = new ReceivingTopology(options);
    const connect = (_: unknown, ordinal: number) => new PolledConnection(() => this.server(ordinal), REPLY_TIMEOUT_MS);
    this.connections = options.agents.map(connect);
    this.heartbeatConnections = options.agents.map(connect);
  }

  server(ordinal: number): Endpoint {
    return this.options.servers[ordinal] as Endpoint;
  }

  /**
   * Polls all agents and servers of this site.
   * @throws Error - if no agent reports the topology's phase
   */
  async observe(): Promise<ObservedSite> {
    const { connections, topology } = this;
    const orUndefined = <T>(reply: Promise<T>) => within(REPLY_TIMEOUT_MS, reply).catch(() => undefined);
    const observeServer = async (connection: PolledConnection) => {
      const info = await orUndefined(connection.ask('INFO').then(infoIn));
      const heartbeats = info?.get('loading') === '0' ? await orUndefined(readHeartbeats(connection)) : undefined;
      return { info, heartbeats: heartbeats ?? [] };
    };
    const [agents, servers] = await Promise.all([
      Promise.all(connections.map((_, ordinal) => orUndefined(topology.status(ordinal)))),
      Promise.all(connections.map(observeServer)),
    ]);
    const infos = servers.map(({ info }) => info);
    const status = summarize(
      { agents, infos },
      servers.map(({ heartbeats }) => heartbeats),
    );
    this.master = status?.record.role === 'active' ? masterIn(infos) : -1;
    if (!status) throw new Error("This site's agents have not reported the ID of its data set yet.");
    return { agents, infos, status, head: headAmong(agents) };
  }

  /**
   * Writes a heartbeat (a timestamp) into the master's data if one is due. Does nothing unless the last `observe()`
   * found an active site with a master.
   */
  async beat(): Promise<void> {
    const connection = this.heartbeatConnections[this.master];
    if (!connection || performance.now() < this.nextHeartbeatAt) return;
    this.nextHeartbeatAt = performance.now() + HEARTBEAT_INTERVAL_MS;
    await writeHeartbeat(connection);
  }

  /**
   * Sends the site's new role and term (promotion counter) to one agent, from which the other agents copy them. The
   * agent refuses the change if the site has changed since it was polled.
   */
  async save({ agents, infos, status }: ObservedSite, change: SiteChange): Promise<void> {
    const ordinal = storingAgent(agents, masterIn(infos), status.record);
    if (ordinal === undefined) throw new Error("No agent is ready to store this site's role.");
    const writer = { ...change, version: status.record.version + 1 };
    await this.topology.order(ordinal, agents[ordinal] as IncarnationStatus, { order: 'writer', writer });
  }

  /** Allows the stopped servers of an active site to start. */
  async allowStart({ agents, infos }: ObservedSite): Promise<void> {
    const orders = agents.map(
      (agent, at) =>
        agent?.phase === 'active' && !infos[at] && this.topology.order(at, agent, { order: 'allow-start' }),
    );
    await Promise.allSettled(orders);
  }

  close(): void {
    for (const connection of [...this.connections, ...this.heartbeatConnections]) connection.close();
  }
}

/** Returns the ordinal of the first master, or -1. */
function masterIn(infos: SiteReplies['infos']): number {
  return infos.findIndex((info) => info?.get('role') === 'master');
}

// The bridge of the active site writes a heartbeat (a timestamp) into the data every second. Heartbeats show whether a
// site has merely restarted, or was restored from old files. Replication IDs cannot show that, because they change in
// both cases.

/**
 * The maximum length of the heartbeat list, which holds the latest heartbeat for each replication ID. Each failover or
 * restart of the master adds an ID.
 *
 * If a standby is disconnected until its ID has left the list, a user must decide whether it may replicate again.
 */
const MAX_STREAMS = 16;
const STREAM_ID_LENGTH = 8;

export async function readHeartbeats(server: PolledConnection): Promise<SiteHeartbeat[]> {
  const library = await server.ask('FUNCTION', 'LIST', 'LIBRARYNAME', HEARTBEAT_LIBRARY, 'WITHCODE');
  return [...library.matchAll(/^-- (\w+) (\d+)$/gm)].map(([, stream = '', second]) => [stream, Number(second)]);
}

/**
 * Adds the current time to the list of heartbeats in the master's data.
 *
 * The list is read and written back over one connection, so the write fails if the master restarts in between. Writing
 * the list to a master that restarted with older data would hide its data loss.
 */
export async function writeHeartbeat(master: PolledConnection): Promise<void> {
  const stream = infoIn(await master.ask('INFO', 'replication'))
    .get('master_replid')
    ?.slice(0, STREAM_ID_LENGTH);
  const before = await readHeartbeats(master);
  // Heartbeats must keep increasing even if the clock is set back.
  const second = Math.max(Math.floor(Date.now() / 1000), lastSecond(before) + 1);
  const heartbeats = [...before.filter(([id]) => id !== stream), [stream, second]].slice(-MAX_STREAMS);
  const comments = heartbeats.map((heartbeat) => `-- ${heartbeat.join(' ')}\n`).join('');
  // A library must register a function.
  const code = `${HEARTBEAT_HEADER}${comments}redis.register_function('${HEARTBEAT_LIBRARY}', function() end)`;
  await master.ask('FUNCTION', 'LOAD', 'REPLACE', code);
}
