import type { ServerInfo } from '../contract/agent-status.js';

/** The fields of an `INFO` reply, by name. */
export type Info = ReadonlyMap<string, string>;

export function parseInfo(text: string): Info {
  const info = new Map<string, string>();
  for (const line of text.split(/\r?\n/)) {
    const colon = line.indexOf(':');
    if (colon > 0 && !line.startsWith('#')) info.set(line.slice(0, colon), line.slice(colon + 1));
  }
  return info;
}

/** Parses the replication and persistence sections of `INFO`. Returns undefined if the text has no role. */
export function serverInfo(text: string): ServerInfo | undefined {
  const info = parseInfo(text);
  const role = info.get('role');
  if (role === undefined) return undefined;
  const isReplica = role === 'slave';
  const linkUp = info.get('master_link_status') === 'up';
  const hasBacklog = info.get('repl_backlog_active') === '1';
  return {
    role: isReplica ? 'replica' : 'master',
    loading: info.get('loading') === '1',
    offset: numberIn(info, isReplica ? 'slave_repl_offset' : 'master_repl_offset', 0),
    priority: numberIn(info, 'slave_priority', -1),
    master: info.get('master_host') ?? '',
    linkUp,
    syncing: info.get('master_sync_in_progress') === '1',
    heardMs: isReplica ? secondsIn(info, 'master_last_io_seconds_ago') : 0,
    linkDownMs: isReplica && !linkUp ? secondsIn(info, 'master_link_down_since_seconds') : 0,
    replicas: replicasIn(info).map(({ host, offset, lagMs, state }) => ({
      address: host,
      offset,
      lagMs,
      online: state === 'online',
    })),
    replicationId: info.get('master_replid') ?? '',
    streamOffset: hasBacklog ? numberIn(info, 'master_repl_offset', 0) : undefined,
    previousId: info.get('master_replid2'),
    backlogStart: hasBacklog ? numberIn(info, 'repl_backlog_first_byte_offset', 0) : undefined,
    changes: numberIn(info, 'rdb_changes_since_last_save', 0),
    rewriting: info.get('aof_rewrite_in_progress') === '1' || info.get('aof_rewrite_scheduled') === '1',
  };
}

/** Returns the number of keys in all databases, from a reply to `INFO keyspace`. */
export function keysIn(text: string): number {
  return [...text.matchAll(/^db\d+:keys=(\d+)/gm)].reduce((sum, [, keys]) => sum + Number(keys), 0);
}

/** A replica as listed in its master's `INFO replication`. */
export interface ListedReplica {
  readonly host: string;
  readonly port: number;
  /** The replication state. `online` means that the full sync has finished. */
  readonly state: string;
  readonly offset: number;
  readonly lagMs: number;
}

/**
 * Returns the replicas in a master's `INFO replication`. Unlike `ROLE`, `INFO` shows whether a replica is still in its
 * first full sync.
 */
export function replicasIn(info: Info): ListedReplica[] {
  const found: ListedReplica[] = [];
  for (const [name, value] of info) {
    if (!/^slave\d+$/.test(name)) continue;
    const fields = pairsIn(value);
    found.push({
      host: fields.get('ip') ?? '',
      port: numberIn(fields, 'port', 0),
      state: fields.get('state') ?? '',
      offset: numberIn(fields, 'offset', 0),
      lagMs: secondsIn(fields, 'lag'),
    });
  }
  return found;
}

/** Parses a field's value such as `keys=1,expires=0`. */
export function pairsIn(value: string): Info {
  return new Map(value.split(',').map((pair) => pair.split('=', 2) as [string, string]));
}

export function numberIn(fields: ReadonlyMap<string, string>, name: string, fallback: number): number {
  const value = Number(fields.get(name) ?? Number.NaN);
  return Number.isNaN(value) ? fallback : value;
}

/** Converts a field in seconds to milliseconds. A missing or negative value becomes infinity. */
function secondsIn(fields: ReadonlyMap<string, string>, name: string): number {
  const seconds = numberIn(fields, name, -1);
  return seconds < 0 ? Number.POSITIVE_INFINITY : seconds * 1000;
}

/** A point in a replication stream. */
export interface ReplicationPosition {
  readonly replicationId: string;
  /** The number of bytes of the stream before this point. */
  readonly offset: number;
}

/**
 * Whether a server's replication history includes the given position, so that the server has every write up to it.
 * False for a server that restarted empty or from an older snapshot.
 * @param info the server's `INFO replication`
 */
export function includesHistory(info: Info, { replicationId, offset }: ReplicationPosition): boolean {
  if (info.get('master_replid') === replicationId) return true;
  return info.get('master_replid2') === replicationId && offset < Number(info.get('second_repl_offset'));
}

/**
 * Whether a server would grant a partial resync. This is computed from `INFO`, because a `PSYNC` that cannot be granted
 * starts an expensive full sync.
 */
export function canResume(info: Info, position: ReplicationPosition): boolean {
  return (
    includesHistory(info, position) &&
    info.get('repl_backlog_active') === '1' &&
    position.offset + 1 >= Number(info.get('repl_backlog_first_byte_offset')) &&
    position.offset <= Number(info.get('master_repl_offset'))
  );
}

/** Parses a reply to INFO, and adds the field `modules`: the names of all modules, separated by commas. */
export function infoIn(text: string): Info {
  // INFO repeats the field `module` for each module, and `parseInfo` keeps only the last of them.
  const modules = [...text.matchAll(/^module:name=([^,\r\n]+)/gm)].map(([, name]) => name);
  return new Map([...parseInfo(text), ['modules', modules.join(',')]]);
}

/** The number of keys in each database that has any. On a replica this includes keys whose TTL has passed. */
export function keyCounts(info: Info): Map<number, number> {
  const counts = new Map<number, number>();
  for (const [name, value] of info) {
    const keys = Number(/^keys=(\d+)/.exec(value)?.[1]);
    if (/^db\d+$/.test(name) && keys > 0) counts.set(Number(name.slice(2)), keys);
  }
  return counts;
}

export function totalKeys(info: Info): number {
  return [...keyCounts(info).values()].reduce((sum, keys) => sum + keys, 0);
}

/** Returns the end of a server's replication stream, from its `INFO replication`. */
export function positionIn(info: Info): ReplicationPosition {
  return { replicationId: info.get('master_replid') ?? '', offset: Number(info.get('master_repl_offset')) };
}

/** The number of hashes that have fields with a TTL. Redis and Valkey name that count differently. */
export function hashesWithFieldTtls(info: Info): number {
  const counts = [...info.values()].map((value) => /,(?:subexpiry|keys_with_volatile_items)=(\d+)/.exec(value)?.[1]);
  return counts.reduce((sum, count) => sum + Number(count ?? 0), 0);
}

/**
 * Whether a listed replica has an address to connect to. Copy tools announce no port, and a replica behind the relay
 * is listed with the path of the Unix socket.
 */
export function acceptsConnections({ host, port }: ListedReplica): boolean {
  return port > 0 && !host.startsWith('/');
}
