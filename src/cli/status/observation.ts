import type { AgentStatus, MasterView, ServerInfo, TopologyStatus } from '../../contract/agent-status.js';
import type { MoverStatus } from '../../contract/mover.js';
import type { BridgeStatus } from '../../contract/site.js';
import type { KubectlProps } from '../shared/kubectl.js';
import type { OomKill } from '../shared/oom-kills.js';
import type { PodProblem } from '../shared/pod-problem.js';
import type { BackupsUnreadable, ObservedBackups } from './backups.js';
import type { ObservedLeftovers, ObservedObjects } from './objects.js';
import type { Refusal } from './refused-pods.js';
import type { ObservedConnections, RevertedServices } from './routing-findings.js';

export interface ObservedPod {
  readonly name: string;
  readonly namespace?: string;
  readonly component: 'server' | 'sentinel';
  readonly node?: string;
  readonly ready: boolean;
  /** The pod's problem according to Kubernetes, if any. */
  readonly problem?: PodProblem;
  readonly oomKills?: readonly OomKill[];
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
  /** The workloads whose pods the API server refuses to create. */
  readonly refusals?: readonly Refusal[];
  /** The pods that are configured as clients, but that no NetworkPolicy admits. */
  readonly blockedClients?: readonly string[];
  /** The number of nodes that accept any pod. It is read only if all servers share one node. */
  readonly usableNodes?: number;
  /** The images of all containers in the topology's pods. */
  readonly images: readonly string[];
  /** The current UTC date, as YYYY-MM-DD. */
  readonly day: string;
}

/**
 * The status of the bridge (the pod that connects to the other disaster recovery site), or the error from querying it.
 */
export type ObservedBridge = BridgeStatus | { readonly error: string };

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

/** The state of a server or Sentinel, from all agents' reports. It is unknown if neither field is set. */
export interface Combined<State> {
  readonly state?: State;
  /** Whether an agent reports the process as stopped or unreachable. */
  readonly down?: boolean;
}

export function infoOf(address: string, agents: readonly AgentView[]): Combined<ServerInfo> {
  const own = agents.find(({ known }) => known.plan.hasServer && known.plan.me === address)?.known;
  if (own && own.server.state !== 'running') return { down: true };
  const reports = agents.map(({ known }) => {
    const { info, infoAt = 0, contact } = known.servers[address] ?? {};
    return { state: info, contact, ageMs: known.now - infoAt, isOwn: known === own };
  });
  return combine(reports);
}

export function viewOf(address: string, agents: readonly AgentView[]): Combined<MasterView> {
  const own = agents.find(({ known }) => known.plan.hasSentinel && known.plan.nearest === address)?.known;
  const reports = agents.map(({ known }) => {
    const { view, viewAt = 0, contact } = known.sentinels[address] ?? {};
    return { state: view, contact, ageMs: known.now - viewAt, isOwn: known === own };
  });
  return combine(reports);
}

/** Picks the report of the agent in the process's own pod or, if that is outdated, the newest report. */
function combine<T>(reports: readonly { state?: T; contact?: string; ageMs: number; isOwn: boolean }[]): Combined<T> {
  const [best] = reports
    .filter(({ state, contact, ageMs }) => state && ageMs <= MAX_REPORT_AGE_MS && contact !== 'refused')
    .sort((a, b) => Number(b.isOwn) - Number(a.isOwn) || a.ageMs - b.ageMs);
  return best ?? { down: reports.some(({ contact }) => contact === 'refused' || contact === 'silent') };
}
