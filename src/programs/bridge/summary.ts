import { headAmong, type IncarnationStatus, isRestoring } from '../../contract/receiving.js';
import {
  lastSecond,
  SITE_STATUS_VERSION,
  type SiteHeartbeat,
  type SitePosition,
  type SiteStatus,
} from '../../contract/site.js';
import { compareWriters, type WriterRecord } from '../../contract/writer.js';
import { type Info, keyCounts, positionIn, totalKeys } from '../../redis/info.js';
import { engineOf } from '../replication/engine.js';
import { dataMemory } from '../replication/preflight.js';

/** The replies of a site's agents and servers, by ordinal. Undefined stands for no reply. */
export interface SiteReplies {
  readonly agents: readonly (IncarnationStatus | undefined)[];
  readonly infos: readonly (Info | undefined)[];
}

/**
 * Combines the replies of a site's agents and servers into the site's status.
 * @param heartbeats the heartbeats in each server's data, by ordinal
 * @returns undefined unless an agent reports its phase and data set ID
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
 * Returns the site's role and term (promotion counter) as stored by an agent. Until the bridge has stored them, the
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
