import type { AgentStatus } from '../../contract/agent-status.js';
import type { MoverStatus } from '../../contract/mover.js';
import type { KubectlProps } from '../shared/kubectl.js';
import type { BackupsUnreadable, ObservedBackups } from './backups.js';
import type { ObservedLeftovers } from './leftovers.js';
import type { ObservedObjects } from './objects.js';
import type { PodProblem } from './pod-problem.js';
import type { ObservedConnections } from './routing-findings.js';
import type { ObservedBridge } from './site.js';
import type { RevertedServices } from './switched-services.js';

export interface ObservedPod {
  readonly name: string;
  readonly component: 'server' | 'sentinel';
  readonly node?: string;
  readonly ready: boolean;
  /** The pod's problem according to Kubernetes, if any. */
  readonly problem?: PodProblem;
  readonly agent?: AgentStatus;
  /** The reason why the agent's status is missing. */
  readonly silence?: string;
}

export interface ObservedStatefulSet {
  readonly name: string;
  readonly component: 'server' | 'sentinel';
  readonly replicas: number;
}

/** Everything that `status` reads from the cluster, as input for `evaluate`. */
export interface Observation {
  readonly topology: string;
  /** The kubectl context and namespace, which are added to suggested commands. */
  readonly target?: KubectlProps;
  /** The folder of the topology's manifests, for suggested commands. @default - dist/NAME */
  readonly outputFolder?: string;
  readonly objects?: ObservedObjects;
  /** The results of test connections through the Services. Undefined if no agent can run the tests. */
  readonly connections?: ObservedConnections;
  /** The API server's version, such as `v1.35.2`. It is read only for topologies with TLS. */
  readonly kubernetes?: string;
  readonly sets: readonly ObservedStatefulSet[];
  readonly pods: readonly ObservedPod[];
  /** The state of the migration or restore in progress, if any. */
  readonly transfer?: ObservedTransfer;
  /** The status of the pod that connects to the other disaster recovery site. Undefined without `standbyOf`. */
  readonly bridge?: ObservedBridge;
  /** The state of the backup CronJobs. Undefined if the topology has no backups. */
  readonly backups?: ObservedBackups | BackupsUnreadable;
  /** The Services that `cutover --switch-service` pointed at the topology, but whose selectors have since changed. */
  readonly revertedServices?: RevertedServices;
  readonly leftovers?: ObservedLeftovers;
  /** The images of all containers in the topology's pods. */
  readonly images: readonly string[];
  /** The current UTC date, as YYYY-MM-DD. */
  readonly day: string;
}

/** The observed state of a migration or restore. */
export interface ObservedTransfer extends Pick<MoverStatus, 'phase' | 'text'> {
  /** The pod that copies the data. */
  readonly pod: string;
  /** Whether that pod is the mover, and not a restore Job. */
  readonly isMover?: boolean;
}
