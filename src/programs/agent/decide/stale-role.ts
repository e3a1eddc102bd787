import { event } from '../events.js';
import { type Known, REPORTED_MASTER } from './known.js';
import { idle, type Step } from './orders.js';

/** Well before the others can have promoted anybody, ms. */
const LOOK_MS = 200;

export interface StaleRoleMemory {
  /** Since the fence went up. */
  readonly hasEnded?: boolean;
}

/**
 * A Sentinel turns a server back into a replica once it has called itself master for 8 s. That leaves it time to hear of a failover
 * first, but the time runs on while it does not reach the server. If it last saw a server as master, before that one handed over, and
 * the other side of a cut promotes this very server, it demotes it at the first contact: confirmed writes are lost. A Sentinel that
 * has been restarted waits the 8 s.
 *
 * | this master   | its own Sentinel                                          | then                      |
 * |---------------|-----------------------------------------------------------|---------------------------|
 * | is not fenced |                                                           | nothing                   |
 * | is fenced     | considers a server down that it last saw as master        | is ended, and starts again |
 * | is fenced     | knows of none                                             | nothing                   |
 */
export function decideStaleRole(known: Known, memory: StaleRoleMemory, isFenced: boolean): Step<StaleRoleMemory> {
  const { plan, now, sentinels } = known;
  if (!isFenced || !plan.hasSentinel) return idle(NOTHING, 'not fenced');
  if (memory.hasEnded) return idle(memory, 'its Sentinel was ended');
  const { replicas = [], replicasAt = -Infinity } = sentinels.get(plan.nearest) ?? {};
  const [server] = [...replicas].find(([, flags]) => flags.includes('s_down') && flags.includes(REPORTED_MASTER)) ?? [];
  if (server === undefined || now - replicasAt > 2 * LOOK_MS)
    return idle(memory, 'its Sentinel remembers no other master', { replicas: LOOK_MS });
  return {
    memory: { hasEnded: true },
    orders: [{ do: 'end-sentinel' }],
    needs: {},
    why: `its Sentinel would demote ${server}`,
    say: [event('ended-sentinel', { reason: 'remembers-another-master', server })],
  };
}

const NOTHING: StaleRoleMemory = {};
