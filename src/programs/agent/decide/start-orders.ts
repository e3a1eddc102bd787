import type { EventFields } from '../../../contract/agent-events.js';
import { event } from '../events.js';
import type { Known } from './known.js';
import type { StartMemory } from './memory.js';
import type { Order, Step } from './orders.js';
import type { Peers } from './peers.js';
import { hasData, positionText, provenPosition } from './position.js';
import type { Named } from './views.js';

/**
 * The maximum age of the observations that a start decision uses. Even on a busy node, a live peer replies within 1 s.
 */
export const FRESH_MS = 1500;

export interface StartContext {
  readonly known: Known;
  readonly memory: StartMemory;
  readonly named: Named;
  readonly peers: Peers;
  /** Only observations from this time on count. */
  readonly since: number;
  readonly nextNumber: () => number;
}

export function startMaster(
  { known, named }: StartContext,
  memory: StartMemory,
  reason: EventFields,
): Step<StartMemory> {
  const { data } = known;
  return {
    memory: { ...memory, startedAt: known.now },
    orders: [
      { do: 'set-fact', fact: 'incomplete', holds: false },
      ...(known.promoteOrdered ? [{ do: 'forget-promote' } as const] : []),
      ...newIncarnation(known),
      { do: 'start-server', as: 'master', setAside: data.fault !== undefined },
    ],
    needs: {},
    why: `starting as master: ${reason.reason}`,
    say: [event('start-master', { epoch: named.epoch, ...reason, ...setAside(data.fault) })],
  };
}

/** An empty master begins a new incarnation, so that its backups are never taken for those of the lost data. */
function newIncarnation(known: Known): Order[] {
  const { incarnation } = known;
  if (!incarnation || hasData(known)) return [];
  const { unusedId: id, record } = incarnation;
  return [{ do: 'save-incarnation', record: { phase: 'active', id, site: record?.site } }];
}

/** Starts the server as a candidate, which serves no clients and publishes its position for the election. */
export function startCandidate({ known, named }: StartContext, master: string, reason: EventFields): Step<StartMemory> {
  const { data } = known;
  const position = provenPosition(known);
  // A replica sends its password to its master and accepts any data from it, so it never starts with a non-member.
  const followed = known.plan.servers.includes(master) ? master : known.plan.me;
  return {
    memory: { startedAt: known.now },
    orders: [
      ...(hasData(known) ? [] : [{ do: 'set-fact', fact: 'incomplete', holds: true } as const]),
      { do: 'start-server', as: 'candidate', master: followed, position, setAside: data.fault !== undefined },
    ],
    needs: {},
    why: 'starting as a candidate',
    say: [
      event('start-candidate', {
        master,
        epoch: named.epoch,
        position: positionText(position),
        ...reason,
        ...setAside(data.fault),
      }),
    ],
  };
}

export function setAside(fault: string | undefined): EventFields {
  return fault === undefined ? {} : { putAside: `damaged-file (${fault})` };
}

export function wait(memory: StartMemory, why: string, maxAge = 200): Step<StartMemory> {
  return { memory, orders: [], needs: { sentinels: maxAge, servers: maxAge, own: FRESH_MS }, why, again: 100 };
}
