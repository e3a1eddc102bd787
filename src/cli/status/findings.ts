import { outdatedImages } from '../../contract/versions/outdated.js';
import type { AgentView } from './agent-views.js';
import type { Finding } from './evaluation.js';
import type { Observation } from './observation.js';

/**
 * Matches the Kubernetes versions with the bug kubernetes#136910: after a restart, the kubelet loses track of running
 * sidecars that have a startup probe.
 */
const AFFECTED_KUBERNETES_VERSIONS = /^v1\.35\.[0-3](?!\d)/;

/** Reports a Kubernetes version with the sidecar bug kubernetes#136910, which affects only topologies with TLS. */
export function* versionFindings({ kubernetes = '', pods }: Observation): Generator<Finding> {
  if (!AFFECTED_KUBERNETES_VERSIONS.test(kubernetes) || !pods.some(({ agent }) => agent?.certificate)) return;
  yield {
    kind: 'error',
    message: `Kubernetes ${kubernetes} has a bug: once a kubelet has restarted, it no longer restarts a server that crashes.`,
    fix: 'Upgrade the nodes to 1.35.4 or newer. Until then, delete any pod whose server does not restart.',
  };
}

const RENEWAL_PAGE = 'docs/day-2.md#renew-the-certificate';

/**
 * Reports servers and Sentinels whose TLS certificate is rejected by agents in other pods. Only those agents can detect
 * the problem, because an agent does not verify the certificate of its own pod.
 */
export function* trustFindings(
  agents: readonly AgentView[],
  podOf: (address: string, kind: 'server' | 'sentinel') => string,
): Generator<Finding> {
  const plan = agents[0]?.known.plan;
  for (const kind of ['server', 'sentinel'] as const) {
    for (const address of (kind === 'server' ? plan?.servers : plan?.sentinels) ?? []) {
      const by = agents.filter(({ known }) => known[`${kind}s`][address]?.contact === 'untrusted');
      if (by.length === 0) continue;
      const whose = `The ${kind === 'server' ? 'server' : 'Sentinel'} of ${podOf(address, kind)}`;
      const who = by.map(({ pod }) => pod.name).join(', ');
      yield {
        kind: 'error',
        message: `${whose} and the agent${by.length > 1 ? 's' : ''} of ${who} reject each other's certificates.`,
        fix: `A renewed certificate takes up to two minutes to reach all pods. If the error lasts longer, see ${RENEWAL_PAGE}`,
      };
    }
  }
}

/** Reports outdated images. These are only warnings, because an outdated image still works. */
export function imageFindings({ images, day }: Observation): Finding[] {
  return outdatedImages(images, day).map(({ message, remedy }) => ({
    kind: 'warning',
    message,
    fix: `${remedy} ("engine" or "images")`,
  }));
}
