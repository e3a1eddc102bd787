import { event } from '../events.js';
import { type ObservedState, REPORTED_MASTER } from './observed-state.js';
import { idle, type Step } from './orders.js';

/**
 * How often the agent polls its Sentinel's list of replicas while the local master is fenced (isolated, with writes
 * paused). The interval is much shorter than a failover on the other side of the partition.
 */
const FENCED_POLL_MS = 200;

export interface StaleRoleMemory {
  /**
   * Whether the agent has already restarted the local Sentinel since it fenced the local master (paused its writes).
   */
  readonly hasRestarted?: boolean;
}

/**
 * Restarts the local Sentinel during a partition, if its outdated state could make it demote the new master afterwards.
 *
 * Sentinel demotes a replica that has reported the master role for 8 s, even if that replica was unreachable for most
 * of that time. This can lose confirmed writes:
 * 1. A switchover demotes server A. A partition starts before the local Sentinel sees A's new role.
 * 2. The other side of the partition promotes A again.
 * 3. The partition heals, and the local Sentinel demotes A at once.
 *
 * A restarted Sentinel first waits the full 8 s, which gives it time to learn of the failover.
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
