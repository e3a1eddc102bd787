import type { MasterView, ServerInfo, TopologyStatus } from '../../contract/agent-status.js';
import type { ObservedPod } from './observation.js';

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
