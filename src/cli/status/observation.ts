import type { AgentStatus, MasterView, ServerInfo, TopologyStatus } from '../../contract/agent-status.js';
import type { MoverStatus } from '../../contract/mover.js';
import type { KubectlProps } from '../shared/kubectl.js';
import type { BackupsUnreadable, ObservedBackups } from './backups.js';
import type { ObservedLeftovers, ObservedObjects } from './objects.js';
import type { PodProblem } from './pod-problem.js';
import type { ObservedConnections, RevertedServices } from './routing-findings.js';
import type { ObservedBridge } from './site.js';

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

/** An agent's report on a server or Sentinel is ignored if it is older than this. */
const MAX_REPORT_AGE_MS = 5000;

export type AgentView = { readonly pod: ObservedPod; readonly known: TopologyStatus };

/**
 * One server's state, combined from all agents' reports. If `info` is absent and `down` is false, the state is unknown.
 */
export interface CombinedInfo {
  readonly info?: ServerInfo;
  /** Whether an agent reports the server as stopped or unreachable. */
  readonly down: boolean;
}

export const NO_REPORT: CombinedInfo = { down: false };

export function infoOf(address: string, agents: readonly AgentView[]): CombinedInfo {
  const ownAgent = agents.find(({ known }) => known.plan.hasServer && known.plan.me === address);
  if (ownAgent && ownAgent.known.server.state !== 'running') return { down: true };
  for (const { known } of inOrder(ownAgent, agents, ({ known }) => known.now - (known.servers[address]?.infoAt ?? 0))) {
    const seen = known.servers[address];
    if (seen?.info && known.now - seen.infoAt <= MAX_REPORT_AGE_MS && seen.contact !== 'refused') {
      return { info: seen.info, down: false };
    }
  }
  return { down: agents.some(({ known }) => isUnreachable(known.servers[address]?.contact)) };
}

export interface CombinedView {
  readonly view?: MasterView;
  readonly down: boolean;
}

export function viewOf(address: string, agents: readonly AgentView[]): CombinedView {
  const ownAgent = agents.find(({ known }) => known.plan.hasSentinel && known.plan.nearest === address);
  for (const { known } of inOrder(
    ownAgent,
    agents,
    ({ known }) => known.now - (known.sentinels[address]?.viewAt ?? 0),
  )) {
    const seen = known.sentinels[address];
    if (seen?.view && known.now - seen.viewAt <= MAX_REPORT_AGE_MS && seen.contact !== 'refused') {
      return { view: seen.view, down: false };
    }
  }
  return { down: agents.some(({ known }) => isUnreachable(known.sentinels[address]?.contact)) };
}

/** Returns a pod's own agent, followed by the other agents. Those with the newest report on that pod come first. */
function inOrder(
  own: AgentView | undefined,
  agents: readonly AgentView[],
  age: (agent: AgentView) => number,
): AgentView[] {
  const others = agents.filter((agent) => agent !== own).sort((a, b) => age(a) - age(b));
  return own ? [own, ...others] : others;
}

function isUnreachable(contact: string | undefined): boolean {
  return contact === 'refused' || contact === 'silent';
}
