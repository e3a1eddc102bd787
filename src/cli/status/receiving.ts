import { type IncarnationStatus, isRestoring } from '../../contract/receiving.js';
import { isSiteRecord, movedTo, newestWriter } from '../../contract/writer.js';
import type { Evaluation, Finding, ServerRow } from './evaluation.js';
import type { Observation, ObservedPod } from './observation.js';

/**
 * Returns the ID, phase and loading progress of the topology's data, from the agent in the most advanced phase. The
 * phases are `receiving`, `promoting`, then `active` (accepting writes).
 *
 * While data is loading, uses the agent of the head, which has the newest state.
 */
export function incarnationOf(pods: readonly ObservedPod[]): Evaluation['incarnation'] {
  const all = pods.flatMap(({ agent }) => agent?.incarnation ?? []);
  // An agent that has missed a demotion still reports the phase `active`.
  const newest = newestWriter(all);
  const statuses = newest && newest.role !== 'active' ? all.filter(({ phase }) => phase !== 'active') : all;
  const inPhase = (phase: IncarnationStatus['phase']) => statuses.filter((status) => status.phase === phase);
  const heads = pods.flatMap(({ agent }) =>
    agent?.incarnation && agent.known?.plan.hasServer && agent.incarnation.head === agent.known?.plan.ordinal
      ? agent.incarnation
      : [],
  );
  const [status] = [...inPhase('active'), ...inPhase('promoting'), ...heads, ...inPhase('receiving'), ...statuses];
  if (!status) return undefined;
  const { phase, id, load, attached, head, writer } = status;
  return { phase, id, load, attached, head, writer };
}

/**
 * Whether the topology is receiving its data from a migration, a restore or (as a standby) the active site. Meanwhile,
 * it is read-only by design, and has no master and no running Sentinels.
 */
export function isReceiving(incarnation: Evaluation['incarnation']): boolean {
  return incarnation?.phase === 'receiving' || incarnation?.phase === 'promoting';
}

/**
 * Reports problems of a read-only topology that is loading data. Used instead of the checks of the master, the
 * Sentinels and the replicas.
 */
export function* receivingFindings(
  incarnation: Evaluation['incarnation'],
  servers: readonly ServerRow[],
  { transfer, bridge }: Pick<Observation, 'transfer' | 'bridge'>,
): Generator<Finding> {
  const { load, attached, phase, head, writer } = incarnation ?? {};
  // The head stays attached for 30 s after its feeder has gone.
  const isFed = attached && (transfer !== undefined || servers[head ?? -1]?.link === 'up');
  if (isRestoring(incarnation) && (!transfer || transfer.isMover)) {
    yield {
      kind: 'error',
      message: `the topology is read-only, because a restore did not finish${load?.problem ? `: ${load.problem}` : ''}`,
      fix: "Run the same 'cdkrs restore' command again, or choose another backup",
    };
  } else if (load?.state === 'failed') {
    yield {
      kind: 'error',
      message: `the load of ${load.source} failed: ${load.problem ?? 'no reason was recorded'}`,
      fix: 'read the log of the mover or of the restore Job; the topology stays read-only until all data is loaded',
    };
  } else if (phase === 'receiving' && head === undefined) {
    yield {
      kind: 'warning',
      message: 'no server has been elected to receive the data',
      fix: "Start a majority of the servers. The agents' logs name the servers that the election is waiting for",
    };
  } else if (phase === 'receiving' && !isFed && !bridge && !isSiteRecord(writer) && !movedTo(writer)) {
    yield {
      // Without such a pod, nothing will ever make the topology writable.
      kind: transfer ? 'warning' : 'error',
      message: 'no mover or restore Job is connected, so no data is being loaded and the topology stays read-only',
      fix: 'See docs/runbooks.md#redissentinelreceiving',
    };
  }
  for (const { pod, role, link } of servers) {
    const fix = `kubectl logs ${pod} --all-containers --prefix --tail=20`;
    if (role === 'master' && phase === 'receiving') {
      yield { kind: 'error', message: `${pod} is master although the topology is still receiving data`, fix };
    } else if (link === 'down' && servers[head ?? -1]?.link === 'up') {
      yield {
        kind: 'warning',
        message: `${pod} is not replicating from server ${head}, which receives the data. A cutover or a planned switch needs all servers`,
        fix,
      };
    }
  }
}
