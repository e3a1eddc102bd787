import type { ObservedState } from '../../state/observed-state.js';

/** The facts from which the names of the replicas' ACL users are built. */
export interface ReplicaLogin {
  /** The epoch and the lineage of the last term that the server has joined. */
  readonly epoch: number;
  readonly lineage?: string;
  /** The lineage that the master must have. Undefined if any master of the topology may be copied. */
  readonly requiredLineage?: string;
}

/** Returns the login that admits the local server only to a master of its own data set. */
export function replicaLogin({ plan, epochRecord, agents }: ObservedState): ReplicaLogin {
  const { epoch = 0, lineage, master = -1 } = epochRecord?.term ?? {};
  const report = agents.get(master)?.report;
  // A cache may start over while one server is cut off. A server that has joined without any agent's report has no lineage.
  const isShared = plan.whenEmpty !== 'start' && !(report?.isLeading && report.term.lineage === undefined);
  return { epoch, lineage, requiredLineage: isShared ? lineage : undefined };
}
