import { event } from '../events.js';
import { type ObservedState, REPORTED_MASTER } from './observed-state.js';
import { idle, type Step } from './orders.js';

/**
 * How often the agent polls its Sentinel's list of replicas while the local master is isolated and its writes are
 * paused. The interval is much shorter than the time that the other members need to promote a replica.
 */
const FENCED_POLL_MS = 200;

export interface StaleRoleMemory {
  /** Whether the Sentinel has already been restarted since the master was fenced. */
  readonly hasRestarted?: boolean;
}

/**
 * Restarts the local Sentinel if it could wrongly demote a new master after a partition. The risk exists while the
 * local master is fenced, if the Sentinel lists an unreachable replica that it last saw in the master role.
 *
 * A Sentinel demotes a server that has wrongly reported the master role for 8 s. The delay is meant to let news of a
 * failover arrive first, but the time also counts while the server is unreachable. Suppose the Sentinel last saw a
 * server as master before a switchover, and the other side of a partition promotes that same server. The Sentinel then
 * demotes it on first contact, and confirmed writes are lost. A restarted Sentinel waits the full 8 s.
 *
 * | Condition | Action |
 * |---|---|
 * | The master is not fenced, or the Sentinel was already restarted during this fence | None |
 * | The Sentinel lists a replica that is down and last reported the master role | Restart the Sentinel |
 * | Otherwise | Poll the Sentinel's replica list every 200 ms |
 */
export function decideStaleRole(
  observed: ObservedState,
  memory: StaleRoleMemory,
  isFenced: boolean,
): Step<StaleRoleMemory> {
  const { plan, now, sentinels } = observed;
  if (!isFenced || !plan.hasSentinel) return idle(EMPTY_MEMORY, 'not fenced');
  if (memory.hasRestarted) return idle(memory, 'the local Sentinel was killed');
  const { replicas = [], replicasAt = -Infinity } = sentinels.get(plan.nearest) ?? {};
  const [server] = [...replicas].find(([, flags]) => flags.includes('s_down') && flags.includes(REPORTED_MASTER)) ?? [];
  if (server === undefined || now - replicasAt > 2 * FENCED_POLL_MS)
    return idle(memory, 'the local Sentinel has no stale record of another master', { replicas: FENCED_POLL_MS });
  return {
    memory: { hasRestarted: true },
    orders: [{ do: 'end-sentinel' }],
    needs: {},
    why: `restarting the local Sentinel, whose stale state would make it demote ${server}`,
    log: [event('sentinel-killed', { reason: 'stale-master-record', server })],
  };
}

const EMPTY_MEMORY: StaleRoleMemory = {};
