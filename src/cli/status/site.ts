import { COMPONENT } from '../../contract/labels.js';
import { objectNames } from '../../contract/names.js';
import { type BridgeStatus, MAX_HEALTHY_LAG_SECONDS } from '../../contract/site.js';
import { isSiteRecord, type WriterRecord } from '../../contract/writer.js';
import { BridgePod } from '../shared/feeder-pod.js';
import type { Kubectl, RunOptions } from '../shared/kubectl.js';
import type { Pod } from '../shared/kubernetes.js';
import type { Evaluation, Finding } from './evaluation.js';

/**
 * The status of the bridge (the pod that connects to the other disaster recovery site), or the error from querying it.
 */
export type ObservedBridge = BridgeStatus | { readonly error: string };

/**
 * Queries the bridge, the pod that connects to the other disaster recovery site. Returns undefined if the topology has
 * no bridge.
 */
export async function observeBridge(
  topology: string,
  pods: readonly Pod[],
  kubectl: Kubectl,
  options: RunOptions,
): Promise<ObservedBridge | undefined> {
  if (!pods.some(({ metadata }) => metadata.labels?.[COMPONENT] === 'bridge')) return undefined;
  return new BridgePod(kubectl, topology).status(options).catch(({ message }: Error) => ({ error: message }));
}

export function siteOf(bridge: ObservedBridge | undefined): Evaluation['site'] {
  if (!bridge || 'error' in bridge) return undefined;
  const { state, text, site, lagSeconds } = bridge;
  const lag = lagSeconds === undefined ? '' : ` It is at most ${lagSeconds} s behind.`;
  return { state, role: site?.record.role, term: site?.record.term, lagSeconds, text: `${text}${lag}` };
}

/**
 * Reports problems with disaster recovery, such as an unreachable site or a lagging standby.
 * @param record this site's role, as stored by its agents
 */
export function* siteFindings(
  topology: string,
  bridge: ObservedBridge | undefined,
  record?: WriterRecord,
): Generator<Finding> {
  const fix = `kubectl logs deployment/${objectNames(topology).bridge}`;
  if (!bridge) {
    if (!isSiteRecord(record) || record.role === 'active') return;
    const restore = `add 'standbyOf' again, or see docs/disaster-recovery.md#promote-a-site-by-hand`;
    yield {
      kind: 'error',
      message: 'the site is read-only, and has no bridge to replicate from the other site',
      fix: restore,
    };
  } else if ('error' in bridge) yield { kind: 'degraded', message: bridge.error, fix };
  else if (['blocked', 'split-brain', 'no-active-site'].includes(bridge.state)) {
    yield { kind: 'error', message: 'the two sites are in conflict, which you must resolve', fix: bridge.text };
  } else if (bridge.isLoginRefused) {
    yield {
      kind: 'error',
      message: "the other site refuses this site's password or certificate, so no data is replicated",
      fix: "Give both sites the same password, or correct 'standbyOf.password' and 'standbyOf.tls'",
    };
  } else if (!bridge.peer) {
    yield {
      kind: 'degraded',
      message: 'the other site cannot be reached',
      fix: `check 'standbyOf' and the network with ${fix}. If one site is no longer needed, see docs/disaster-recovery.md#remove-a-standby`,
    };
  } else if (bridge.state !== 'active' && !bridge.peer.hasMaster) {
    yield { kind: 'degraded', message: 'the active site has no master', fix: "Run 'cdkrs status' on the other site" };
  } else if (bridge.state !== 'active' && !(Number(bridge.lagSeconds) <= MAX_HEALTHY_LAG_SECONDS)) {
    yield { kind: 'degraded', message: 'the standby is not in sync', fix };
  }
}
