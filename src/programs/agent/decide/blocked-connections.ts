import type { ObservedState } from './observed-state.js';
import type { Step } from './orders.js';
import type { SwitchoverPhase } from './switchover-phases.js';
import { localServer } from './views.js';

/**
 * How often the agent closes the Sentinels' connections to the master while a pause of writes blocks them. The value is
 * half of the lowest allowed `down-after-milliseconds`.
 */
const CLOSE_INTERVAL_MS = 500;

export interface BlockedConnectionsMemory {
  /**
   * The time at which the Sentinels' blocked connections were last closed. Initially, the time at which the pause of
   * writes began.
   */
  readonly closedAt?: number;
  /**
   * Identifies, by its start time, the server process that is shutting down after a switchover. That process may still
   * be waiting for its replicas.
   */
  readonly stopping?: number;
}

/**
 * Closes the Sentinels' blocked connections to the master while its writes are paused, to prevent a failover.
 *
 * The pause blocks the PUBLISH of a Sentinel's hello message, and with it all later PINGs on that connection. After
 * down-after, the Sentinels would promote a replica that may lack writes (seen on Redis 8.0 and Valkey 8.1). Closing
 * the connection helps because the Sentinel reconnects at once and sends a PING first, which the master answers.
 *
 * | Condition | Action |
 * |---|---|
 * | The master is fenced | Close the Sentinels' blocked connections every 500 ms |
 * | A switchover waits for a replica or for a Sentinel failover | Close the blocked connections every 500 ms |
 * | A switchover has ended, and the stopping server is still master | Close the blocked connections every 500 ms |
 * | Otherwise | None |
 */
export function decideBlockedConnections(
  observed: ObservedState,
  memory: BlockedConnectionsMemory,
  { phase }: Pick<SwitchoverPhase, 'phase'>,
  fenced: boolean,
): Step<BlockedConnectionsMemory> {
  const { now } = observed;
  const { state, since } = observed.server;
  // The preStop hook withdraws its request when the switchover ends, and only then does the server start to shut down.
  // So remember which server process is stopping.
  const stopping = phase === 'over' ? since : memory.stopping;
  const isPaused = fenced || phase === 'catch-up' || phase === 'by-sentinel' || stopping === since;
  if (!isPaused || state !== 'running' || localServer(observed)?.info?.role !== 'master') {
    const isSame = memory.closedAt === undefined && memory.stopping === stopping;
    return { memory: isSame ? memory : { stopping }, orders: [], needs: {}, why: 'writes are not paused' };
  }
  // Wait one interval first, because a switchover has usually ended by then.
  const closedAt = memory.closedAt ?? now;
  const left = closedAt + CLOSE_INTERVAL_MS - now;
  if (left > 0) return { memory: { closedAt, stopping }, orders: [], needs: {}, why: 'writes are paused', again: left };
  return {
    memory: { closedAt: now, stopping },
    orders: [{ do: 'free-sentinels' }],
    needs: {},
    why: 'writes are paused',
    again: CLOSE_INTERVAL_MS,
  };
}
