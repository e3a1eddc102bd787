import type { EventFields } from '../../../contract/agent-events.js';
import { event } from '../events.js';
import type { ObservedState } from './observed-state.js';
import type { Order, Step } from './orders.js';
import type { ClassifiedPeers } from './peers.js';
import { hasData, positionText, provenPosition } from './position.js';
import type { StartMemory } from './start.js';
import type { ReportedMaster } from './views.js';

/**
 * The maximum age of the replies that decide whether the server may start. Even on a busy node, a live peer replies
 * within 1 s.
 */
export const MAX_OBSERVATION_AGE_MS = 1500;

export interface StartContext {
  readonly observed: ObservedState;
  readonly memory: StartMemory;
  readonly reported: ReportedMaster;
  readonly peers: ClassifiedPeers;
  /** Observations from before this time are ignored. */
  readonly since: number;
  readonly nextNumber: () => number;
}

export function startMaster(
  { observed, reported }: StartContext,
  memory: StartMemory,
  reason: EventFields,
): Step<StartMemory> {
  const { data } = observed;
  return {
    memory: { ...memory, startedAt: observed.now },
    orders: [
      { do: 'set-fact', fact: 'incomplete', holds: false },
      ...(observed.promoteOrdered ? [{ do: 'forget-promote' } as const] : []),
      ...newIncarnation(observed),
      { do: 'start-server', as: 'master', setAside: data.fault !== undefined },
    ],
    needs: {},
    why: `starting as master: ${reason.reason}`,
    log: [event('start-master', { epoch: reported.epoch, ...reason, ...setAside(data.fault) })],
  };
}

/**
 * Returns an order to store a new data set ID if the master starts empty, and no order otherwise. The new ID keeps
 * future backups separate from the backups of the lost data.
 */
function newIncarnation(observed: ObservedState): Order[] {
  const { incarnation } = observed;
  if (!incarnation || hasData(observed)) return [];
  const { unusedId: id, record } = incarnation;
  return [{ do: 'save-incarnation', record: { phase: 'active', id, site: record?.site } }];
}

/**
 * Starts the server as a candidate for master after a full outage. A candidate serves no clients, and publishes how up
 * to date its data is.
 */
export function startCandidate(
  { observed, reported }: StartContext,
  master: string,
  reason: EventFields,
): Step<StartMemory> {
  const { data } = observed;
  const position = provenPosition(observed);
  // Never replicate from a non-member, because a replica sends its password to its master and accepts any data from it.
  const followed = observed.plan.servers.includes(master) ? master : observed.plan.me;
  return {
    memory: { startedAt: observed.now },
    orders: [
      ...(hasData(observed) ? [] : [{ do: 'set-fact', fact: 'incomplete', holds: true } as const]),
      { do: 'start-server', as: 'candidate', master: followed, position, setAside: data.fault !== undefined },
    ],
    needs: {},
    why: 'starting as a candidate',
    log: [
      event('start-candidate', {
        master,
        epoch: reported.epoch,
        position: positionText(position),
        ...reason,
        ...setAside(data.fault),
      }),
    ],
  };
}

export function setAside(fault: string | undefined): EventFields {
  return fault === undefined ? {} : { movedAside: `damaged-file (${fault})` };
}

export function wait(memory: StartMemory, why: string, maxAge = 200): Step<StartMemory> {
  return {
    memory,
    orders: [],
    needs: { sentinels: maxAge, servers: maxAge, own: MAX_OBSERVATION_AGE_MS },
    why,
    again: 100,
  };
}
