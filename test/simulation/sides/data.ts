import type { SiteHeartbeat, SitePosition } from '../../../src/contract/site.js';
import type { Info } from '../../../src/redis/info.js';

/** The contents of one side. Each acknowledged write is one key, and has a higher number than all earlier writes. */
export interface Data {
  readonly writes: readonly number[];
  readonly heartbeats: readonly SiteHeartbeat[];
  /** Undefined after a restart, until the side has a master or has had a full sync. */
  readonly position?: SitePosition;
  /** The value of the mover's checkpoint key. */
  readonly checkpointValue?: string;
}

export const EMPTY: Data = { writes: [], heartbeats: [] };

export function keysOf({ writes, checkpointValue }: Data): number {
  return writes.length + (checkpointValue === undefined ? 0 : 1);
}

/** Returns the data after a command that the master replicates. */
export function changed(data: Data, change: Partial<Data>): Data {
  const { position } = data;
  return { ...data, ...change, position: position && { ...position, offset: position.offset + 1 } };
}

/** Returns the data of a server that has become master, and so has a new replication ID. */
export function asMaster(data: Data, replicationId: string): Data {
  const { position } = data;
  const previous = position && { replicationId: position.replicationId, offset: position.offset };
  return { ...data, position: { replicationId, offset: position?.offset ?? 0, previous } };
}

/** Returns the fields of INFO that the mover and the bridge read. */
export function infoOf(data: Data, role: 'master' | 'slave'): Info {
  const { replicationId = '', offset = 0, previous } = data.position ?? {};
  return new Map([
    ['role', role],
    ['loading', '0'],
    ['master_link_status', 'up'],
    ['repl_backlog_active', data.position ? '1' : '0'],
    ['repl_backlog_first_byte_offset', '0'],
    ['master_replid', replicationId],
    ['master_repl_offset', `${offset}`],
    ['master_replid2', previous?.replicationId ?? ''],
    ['second_repl_offset', `${previous ? previous.offset + 1 : -1}`],
    ['db0', `keys=${keysOf(data)}`],
  ]);
}
