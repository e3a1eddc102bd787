import { headAmong, type IncarnationStatus, isRestoring } from '../../contract/receiving.js';
import {
  HEARTBEAT_HEADER,
  HEARTBEAT_LIBRARY,
  lastSecond,
  SITE_STATUS_VERSION,
  type SiteHeartbeat,
  type SitePosition,
  type SiteStatus,
} from '../../contract/site.js';
import { compareWriters, type WriterRecord } from '../../contract/writer.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { type Info, infoIn, keyCounts, positionIn, totalKeys } from '../../redis/info.js';
import { PolledConnection } from '../../redis/polled-connection.js';
import { within } from '../../redis/timer.js';
import { engineOf } from '../replication/engine.js';
import { dataMemory } from '../replication/preflight.js';
import { ReceivingTopology, type ReceivingTopologyOptions } from '../replication/receiving-topology.js';
import type { SiteChange } from './decide/routine.js';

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
   * Sends the site's new role and writer term to one agent, from which the other agents copy them. The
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

/** The replies of a site's agents and servers, by ordinal. Undefined stands for no reply. */
export interface SiteReplies {
  readonly agents: readonly (IncarnationStatus | undefined)[];
  readonly infos: readonly (Info | undefined)[];
}

/**
 * Combines the replies of a site's agents and servers into the site's status.
 * @param heartbeats the heartbeats in each server's data, by ordinal
 * @returns undefined unless an agent reports its phase and incarnation
 */
export function summarize(
  { agents, infos }: SiteReplies,
  heartbeats: readonly SiteHeartbeat[][],
): SiteStatus | undefined {
  const replies = infos.filter((info) => info !== undefined);
  const masters = replies.filter((info) => info.get('role') === 'master');
  const [master] = masters.length === 1 ? masters : [];
  // A promotion that only the head has recorded may still be dropped, so it must not fence the other site.
  const records = agents.flatMap((agent) =>
    agent?.phase === 'active' || agent?.phase === 'receiving' ? [recordOf(agent)] : [],
  );
  const [record] = records.toSorted((a, b) => compareWriters(b, a));
  // The other agents adopt a new ID later than the master's agent does.
  const id = master ? agents[infos.indexOf(master)]?.id : agents.find((agent) => agent?.id !== undefined)?.id;
  if (!record || id === undefined) return undefined;
  const positions = infos.map(positionOf);
  const sorted = inOneStream(positions);
  const [primaryInfo = replies[0]] = masters;
  const hasRole = (agent?: IncarnationStatus) =>
    isActive(record) ? agent?.phase === 'active' : agent?.phase === 'receiving' && !needsSentinel(record, agent);
  const isLoaded = (info?: Info) => info?.get('loading') === '0';
  const end = { active: positionOf(master), standby: positions[headAmong(agents) ?? -1], demoted: sorted.at(-1) };
  const newest = heartbeats.toSorted((a, b) => lastSecond(a) - lastSecond(b)).at(-1);
  return {
    version: SITE_STATUS_VERSION,
    id,
    record,
    servers: replies.length,
    hasMaster: masters.length > 0,
    isSettled: agents.every(hasRole) && infos.every(isLoaded) && masters.length === (isActive(record) ? 1 : 0),
    ...(isRestoring(agents[headAmong(agents) ?? -1]) && { isRestoring: true }),
    isLinked: infos.every((info) => info === master || info?.get('master_link_status') === 'up'),
    keys: Math.max(0, ...(master ? [master] : replies).map(totalKeys)),
    position: end[record.role === 'fenced' ? 'demoted' : record.role],
    commonPosition: sorted.length === infos.length ? sorted[0] : undefined,
    heartbeats: (master ? heartbeats[infos.indexOf(master)] : newest) ?? [],
    needs: primaryInfo && needsOf(primaryInfo),
  };
}

/**
 * Returns the site's role and writer term as stored by an agent. Until the bridge has stored them, the
 * role is derived from the topology's phase: `standby` while it is receiving data, and `active` otherwise.
 */
function recordOf({ writer, phase }: IncarnationStatus): WriterRecord {
  return writer ?? { version: 0, role: phase === 'receiving' ? 'standby' : 'active', term: 0 };
}

/**
 * Returns the ordinal of the agent that must store the successor of `record`, if one is ready. The master's agent comes
 * first, because it stops the writes. An active site has a head instead while it is being restored.
 */
export function storingAgent(agents: SiteReplies['agents'], master: number, record: WriterRecord): number | undefined {
  const head = headAmong(agents) ?? -1;
  const candidates = isActive(record) ? [master, head, ...agents.keys()] : [head];
  return candidates.find((ordinal) => agents[ordinal] && compareWriters(recordOf(agents[ordinal]), record) === 0);
}

function isActive({ role }: WriterRecord): boolean {
  return role === 'active';
}

/**
 * Whether the site is a standby, and the Sentinel in this agent's pod is not ready to start. A promotion of the site
 * would have to wait for that Sentinel.
 *
 * Always false for a demoted site, because waiting for its Sentinels would delay the promotion of the other site.
 */
function needsSentinel({ role }: WriterRecord, { lacksSentinel = false }: IncarnationStatus): boolean {
  return role === 'standby' && lacksSentinel;
}

/**
 * Returns a server's position in the replication stream, or undefined if it has none. For example, a replica that has
 * restarted from its append-only file has data, but no position.
 */
function positionOf(info: Info | undefined): SitePosition | undefined {
  if (info?.get('loading') !== '0') return undefined;
  const isMaster = info.get('role') === 'master';
  if (!isMaster && info.get('repl_backlog_active') !== '1') return undefined;
  const promotionOffset = Number(info.get('second_repl_offset'));
  return {
    ...positionIn(info),
    ...(promotionOffset > 0 && {
      previous: { replicationId: info.get('master_replid2') ?? '', offset: promotionOffset - 1 },
    }),
  };
}

/**
 * Returns the position in the head's stream that at least half of the servers have reached. Every election includes one
 * of those servers, so that position survives the loss of the head.
 */
export function replicatedPosition(
  infos: SiteReplies['infos'],
  head: SitePosition | undefined,
): SitePosition | undefined {
  const positions = infos.map(positionOf).filter((position) => position?.replicationId === head?.replicationId);
  return inOneStream(positions).at(-Math.ceil(infos.length / 2));
}

/**
 * Sorts the known positions by offset. Returns an empty list if their replication IDs differ, because the offsets
 * cannot be compared then.
 */
function inOneStream(positions: readonly (SitePosition | undefined)[]): SitePosition[] {
  const known = positions.filter((position) => position !== undefined);
  const isOneStream = known.every(({ replicationId }) => replicationId === known[0]?.replicationId);
  return isOneStream ? known.toSorted((a, b) => a.offset - b.offset) : [];
}

function needsOf(info: Info): SiteStatus['needs'] {
  const { name, family, version, modules } = engineOf(info);
  const databases = Math.max(0, ...keyCounts(info).keys()) + 1;
  return { engine: { name, family, version }, modules, usedMemory: dataMemory(info), databases };
}
