import { isRestoring } from '../../../../contract/receiving.js';
import { newestWriter } from '../../../../contract/writer.js';
import type { MemberAddress, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { otherServers, runningInfo } from '../../state/views.js';
import { save, WATCH_PEERS } from './phase.js';

/** How long a master without an incarnation waits for the other agents to report theirs, before it creates a new ID. */
const PEER_TIMEOUT_MS = 5000;
/**
 * How often a replica compares its incarnation with its master's. Comparing only after an observed reconnect is not
 * enough, because a full sync can start and finish between two polls.
 */
const RECHECK_MS = 60_000;

export interface IncarnationIdMemory {
  /** The master whose incarnation this replica last compared with its own, and when. */
  readonly checked?: { readonly master: MemberAddress; readonly at: number };
  readonly askingSince?: number;
}

/**
 * Keeps the data set's ID on this pod's volume up to date. The ID is random, and all servers with the same data share
 * it. A server that starts as an empty master creates a new ID (see `startMaster`).
 *
 * | Condition | Action |
 * |---|---|
 * | A replica has connected to its master, or last compared IDs 60 s ago | Adopt the master's ID |
 * | The master has no ID, and another server has one | Adopt that ID |
 * | The master has no ID, and finds none after all servers reply or 5 s pass | Create an ID |
 */
export function decideIncarnationId(observed: ObservedState, memory: IncarnationIdMemory): Step<IncarnationIdMemory> {
  const { incarnation, now } = observed;
  const info = runningInfo(observed);
  const record = incarnation?.record;
  if (!incarnation || record?.phase !== 'active' || !info) return idle(EMPTY_MEMORY, 'no active server');
  if (incarnation.isSaving) return idle(memory, 'writing the ID of the data set to the volume');
  const idOf = (address: MemberAddress) => {
    const peer = incarnation.peers.get(address)?.record;
    // An active member with the ID of an unfinished restore would make the other members end that restore.
    return isRestoring(peer) ? undefined : peer?.id;
  };
  if (info.role === 'master') {
    if (record.id !== undefined) return idle(EMPTY_MEMORY, 'the master has an ID for its data set');
    const askingSince = memory.askingSince ?? now;
    const id = otherServers(observed).map(idOf).find(Boolean);
    const isAnswered = otherServers(observed).every((address) => incarnation.peers.has(address));
    if (!id && !isAnswered && now - askingSince < PEER_TIMEOUT_MS) return idle({ askingSince }, 'asking', WATCH_PEERS);
    return {
      ...save({ ...record, id: id ?? incarnation.unusedId }, id ? 'id-from-peer' : 'first-id'),
      memory: EMPTY_MEMORY,
    };
  }
  if (!info.linkUp) return idle(EMPTY_MEMORY, 'no link to a master');
  const { checked } = memory;
  if (checked?.master === info.master && now - checked.at < RECHECK_MS)
    return idle(memory, 'the ID of the data set is current');
  const id = idOf(info.master);
  if (id === undefined) return idle(EMPTY_MEMORY, 'querying the master', WATCH_PEERS);
  if (id !== record.id) {
    // A new volume gets the record of which side may accept writes here, even if no mover or bridge is left.
    const master = incarnation.peers.get(info.master)?.record;
    const writer = master?.phase === 'active' ? newestWriter([record, master]) : record.writer;
    // A repeated restore Job recognizes its own data set by the record of the load.
    return { ...save({ ...record, id, load: master?.load, writer }, 'id-from-master'), memory: EMPTY_MEMORY };
  }
  return idle({ checked: { master: info.master, at: now } }, 'the ID of the data set is current');
}

const EMPTY_MEMORY: IncarnationIdMemory = {};
