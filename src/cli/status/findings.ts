import { outdatedImages } from '../../contract/versions/outdated.js';
import type { AgentView } from './agent-views.js';
import type { Finding } from './evaluation.js';
import type { Observation, ObservedPod } from './observe.js';

/** How long `status` keeps reporting that a server disconnected clients. Equal to the Prometheus alert's window. */
const DISCONNECT_REPORT_MS = 900_000;

export function* clientFindings(agents: readonly AgentView[]): Generator<Finding> {
  for (const { pod, known } of agents) {
    for (const [limit, { at }] of Object.entries(known.clientsDisconnected ?? {})) {
      if (at === undefined || known.now - at > DISCONNECT_REPORT_MS) continue;
      const minutes = Math.ceil((known.now - at) / 60_000);
      yield {
        kind: 'error',
        message: `The server of ${pod.name} has disconnected or rejected clients in the last ${minutes} min because of ${limit}.`,
        fix: 'See docs/runbooks.md#redissentinelclientsdisconnected',
      };
    }
  }
}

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

export function* memoryFindings(pods: readonly ObservedPod[]): Generator<Finding> {
  for (const { name, agent } of pods) {
    const { memoryLimit } = agent ?? {};
    if (!memoryLimit?.isLowered) continue;
    const [limit, planned] = [memoryLimit.limit, memoryLimit.planned].map(
      (bytes) => `${Math.round(bytes / 2 ** 20)}Mi`,
    );
    yield {
      kind: 'error',
      message: `The memory limit of ${name} was lowered from ${planned} to ${limit}, so its next fork may be OOM-killed.`,
      fix: `Stop autoscalers from changing the pod's memory limit (docs/configuration.md#autoscalers), then run kubectl delete pod ${name}`,
    };
  }
}

/**
 * The smallest clock offset between servers that `status` reports. The agents measure offsets to within about 250 ms,
 * and NTP normally keeps clocks within milliseconds of each other.
 */
const MAX_CLOCK_OFFSET_MS = 1000;

export function* clockFindings(pods: readonly ObservedPod[]): Generator<Finding> {
  for (const { name, node, agent } of pods) {
    const { clockAheadMs = 0 } = agent ?? {};
    if (Math.abs(clockAheadMs) < MAX_CLOCK_OFFSET_MS) continue;
    const seconds = Math.abs(clockAheadMs / 1000).toFixed(1);
    yield {
      kind: 'error',
      message: `The clock of ${name} is ${seconds} s ${clockAheadMs > 0 ? 'ahead of' : 'behind'} the other servers.`,
      fix: `Enable NTP on node ${node}. Otherwise keys expire too ${clockAheadMs > 0 ? 'early' : 'late'} after a failover.`,
    };
  }
}

/**
 * `status` reports a certificate that expires in fewer than this many days. Automatic renewal should have replaced the
 * certificate by then.
 */
const MIN_VALIDITY_DAYS = 14;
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

/** Reports expired, expiring or invalid TLS certificates. Pods with the same problem are listed together. */
export function* certificateFindings(pods: readonly ObservedPod[]): Generator<Finding> {
  const found = new Map<string, string[]>();
  const note = (text: string, pod: string) => found.set(text, [...(found.get(text) ?? []), pod]);
  for (const { name, agent } of pods) {
    const { certificate } = agent ?? {};
    if (!certificate) continue;
    const { days, expires, ignored } = certificate;
    if (days < 0) note(`expired on ${expires.slice(0, 10)}`, name);
    else if (days < MIN_VALIDITY_DAYS) note(`expires in ${days} days, on ${expires.slice(0, 10)}`, name);
    if (ignored !== undefined) note(`was not replaced, because the new one in the Secret is invalid: ${ignored}`, name);
  }
  for (const [text, names] of found) {
    yield {
      kind: 'error',
      message: `The certificate of ${names.join(', ')} ${text}.`,
      fix: `Put a valid certificate into its Secret. See ${RENEWAL_PAGE}`,
    };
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
