import type { Endpoint } from '../../../redis/endpoint.js';
import type { Info } from '../../../redis/info.js';
import { Server, type Side } from '../../mover/side.js';
import type { Position } from '../../replication/replication.js';

/** Whom to follow, and from where on. */
export interface Place {
  readonly endpoint: Endpoint;
  readonly position: Position;
  /** It is where the server is now: what was written before is not to be had. */
  readonly isFirst: boolean;
}

/**
 * Looks for a replica that goes on where an earlier one ended; else for any one, where it is now. No server is made to copy its
 * data for it: what the replicas would answer is known from what they and the master say of themselves.
 * @throws Error - where there is nobody to follow at the moment
 */
export async function findPlace(side: Side, before: Position | undefined): Promise<Place> {
  const master = await side.master();
  const position = before && renamed(before, await master.info('replication').finally(() => master.close()));
  let first: Place | undefined;
  let isNear = false;
  for (const endpoint of await side.sources()) {
    const server = Server.at(endpoint);
    const info = await server.info('replication').finally(() => server.close());
    if (info.get('repl_backlog_active') !== '1') continue;
    const history = info.get('master_replid') ?? '';
    const offset = Number(info.get('master_repl_offset'));
    if (position?.history === history && position.offset + 1 >= Number(info.get('repl_backlog_first_byte_offset'))) {
      if (position.offset <= offset) return { endpoint, position, isFirst: false };
      isNear = true;
    }
    first ??= { endpoint, position: { history, offset, database: 0 }, isFirst: true };
  }
  if (isNear) throw new Error('no replica has come so far yet');
  if (!first) throw new Error(`${side.name} has no replica that keeps its last writes`);
  return first;
}

/** That place as the present master calls it; undefined where it is not of its past: it has not got what came before. */
export function renamed(position: Position, master: Info): Position | undefined {
  const history = master.get('master_replid') ?? '';
  if (position.history === history) return position;
  const isPast =
    position.history === master.get('master_replid2') && position.offset < Number(master.get('second_repl_offset'));
  return isPast ? { ...position, history } : undefined;
}
