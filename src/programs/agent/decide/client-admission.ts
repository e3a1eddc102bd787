import type { ObservedState } from './observed-state.js';
import { infoAt, majority, reportedMaster, runningInfo } from './views.js';

/** The maximum age of the observations that allow clients in. */
const MAX_OBSERVATION_AGE_MS = 5000;

/**
 * Decides whether connections that pass through the agent may reach the local server. While the agent was down, its
 * server was unreachable and may have been replaced. A replaced master would accept writes that are then lost. The same
 * applies after the agent has stalled for as long as a failover takes.
 *
 * The first matching row applies.
 *
 * | Condition | Connections are forwarded |
 * |---|---|
 * | The server is not running | No |
 * | This agent started the server, and has not stalled since | Yes |
 * | The server has returned no recent INFO | No |
 * | It is a replica | Yes |
 * | It is a master, and a majority of the Sentinels reports it | Yes |
 * | Otherwise | No |
 *
 * @param stalledAt when the agent last resumed after such a stall. Earlier observations do not count.
 */
export function mayAdmitClients(observed: ObservedState, hasStarted: boolean, stalledAt?: number): boolean {
  if (observed.server.state !== 'running') return false;
  const hasStalled = stalledAt !== undefined && stalledAt >= observed.server.since;
  if (hasStarted && !hasStalled) return true;
  const since = Math.max(observed.now - MAX_OBSERVATION_AGE_MS, stalledAt ?? observed.server.since);
  const role = infoAt(observed) >= since ? runningInfo(observed)?.role : undefined;
  if (role !== 'master') return role === 'replica';
  const { master, votes } = reportedMaster(observed, since);
  return master === observed.plan.me && votes >= majority(observed.plan.sentinels.length);
}
