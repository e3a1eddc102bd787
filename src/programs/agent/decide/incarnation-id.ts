import type { Address, Known } from './known.js';
import { idle, type Step } from './orders.js';
import { save } from './receiving/phase.js';
import { WATCH_PEERS } from './receiving/state.js';
import { others, runningInfo } from './views.js';

/** A master without an ID waits this long for agents that do not reply. */
const PEER_TIMEOUT_MS = 5000;
/** A full sync can be over between two polls of the server, so a replica compares its ID at this interval too. */
const RECHECK_MS = 60_000;

export interface IncarnationIdMemory {
  /** The master whose ID this replica has compared with its own. */
  readonly checked?: { readonly master: Address; readonly at: number };
  readonly askingSince?: number;
}

/**
 * Keeps the incarnation ID of an active topology with its data. A server that starts as an empty master creates a new
 * ID (see `startMaster`).
 *
 * | server                  | condition                                   | result                      |
 * |-------------------------|---------------------------------------------|-----------------------------|
 * | a replica               | its link has come up, or 60 s have passed   | adopts the ID of its master |
 * | a master without an ID  | another server has one                      | adopts it                   |
 * | a master without an ID  | all others have none, or 5 s have passed    | creates one                 |
 */
export function decideIncarnationId(known: Known, memory: IncarnationIdMemory): Step<IncarnationIdMemory> {
  const { incarnation, now } = known;
  const info = runningInfo(known);
  const record = incarnation?.record;
  if (!incarnation || record?.phase !== 'active' || !info) return idle(NOTHING, 'no active server');
  if (incarnation.isSaving) return idle(memory, 'writing the ID to the volume');
  const idOf = (address: Address) => incarnation.peers.get(address)?.record.id;
  if (info.role === 'master') {
    if (record.id !== undefined) return idle(NOTHING, 'the master has an ID');
    const askingSince = memory.askingSince ?? now;
    const id = others(known).map(idOf).find(Boolean);
    const isAnswered = others(known).every((address) => incarnation.peers.has(address));
    if (!id && !isAnswered && now - askingSince < PEER_TIMEOUT_MS) return idle({ askingSince }, 'asking', WATCH_PEERS);
    return {
      ...save({ ...record, id: id ?? incarnation.unusedId }, id ? 'id-of-a-peer' : 'first-id'),
      memory: NOTHING,
    };
  }
  if (!info.linkUp) return idle(NOTHING, 'no link to a master');
  const { checked } = memory;
  if (checked?.master === info.master && now - checked.at < RECHECK_MS) return idle(memory, 'the ID is current');
  const id = idOf(info.master);
  if (id === undefined) return idle(NOTHING, 'querying the master', WATCH_PEERS);
  if (id !== record.id)
    return { ...save({ ...record, id, migration: undefined }, 'id-of-the-master'), memory: NOTHING };
  return idle({ checked: { master: info.master, at: now } }, 'the ID is current');
}

const NOTHING: IncarnationIdMemory = {};
