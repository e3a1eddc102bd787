import { event } from '../events.js';
import { type ObservedState, REPORTED_MASTER } from './observed-state.js';
import { idle, type Step } from './orders.js';

/**
 * How often the agent polls its Sentinel's list of replicas while the local master is fenced (isolated, with writes
 * paused). The other members need much longer than this to promote a replica.
 */
const FENCED_POLL_MS = 200;

export interface StaleRoleMemory {
  /**
   * Whether the agent has already restarted the local Sentinel since it fenced the local master (paused its writes).
   */
  readonly hasRestarted?: boolean;
}

/**
 * Restarts the local Sentinel if it could wrongly demote a new master after a partition. The risk exists while the
 * local master is fenced, if the Sentinel lists an unreachable replica that it last saw in the master role.
 *
 * If a listed replica reports the master role, a Sentinel waits 8 s for news of a failover, and then demotes it. The 8
 * s also run while the server is unreachable. Suppose that a switchover demotes server A, and a partition starts before
 * the local Sentinel sees A's new role. The other side then promotes A again. When the partition heals, the Sentinel
 * demotes A at once, and confirmed writes are lost. A restarted Sentinel waits the full 8 s.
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
