import type { Construct } from 'constructs';
import { clientLabels } from '../../../contract/labels.js';
import { Names } from '../../../contract/names.js';
import { SENTINEL_PORT } from '../../../contract/ports.js';
import type { ProxyRole } from '../../access/haproxy.js';
import type { PartProps } from '../../kube/objects.js';
import type { Secrets } from '../../kube/pod-set.js';
import type { TlsSecret } from '../../kube/tls-volume.js';
import { sentinelPortOf } from '../../server/profile.js';
import { clientFacts } from '../client-settings.js';
import { serverPods } from '../members.js';
import type { TopologySettings } from '../settings.js';

/** The input of every function that adds a part of a topology. */
export interface TopologyContext {
  readonly scope: Construct;
  readonly settings: TopologySettings;
  readonly names: Names;
  readonly part: PartProps;
  /** The proxy Services that are enabled: `master`, `read`, both or neither. */
  readonly proxyRoles: readonly ProxyRole[];
}

/** The ConfigMaps and Secrets that the pods mount. */
export interface Mounts {
  readonly configMapNames: readonly [config: string, ...programs: string[]];
  readonly secrets: Secrets;
  readonly tlsSecret?: TlsSecret;
}

export function contextOf(scope: Construct, settings: TopologySettings): TopologyContext {
  const { name: topology, namespace, labels, annotations, pod, podTemplate, defaultCpuLimit, images } = settings;
  return {
    scope,
    settings,
    names: new Names(topology),
    part: { topology, namespace, labels, annotations, pod, podTemplate, defaultCpuLimit, runtime: images },
    proxyRoles: (['master', 'read'] as const).filter((role) => settings.access[role] !== undefined),
  };
}

/** The props with which the topology's own Jobs and Deployments connect to its servers. */
export function connectionProps({ settings, part }: TopologyContext, { secrets, tlsSecret }: Mounts) {
  const { name, masterName, tls } = settings;
  const port = sentinelPortOf(settings);
  return {
    ...part,
    masterName,
    // These programs replicate from servers or pause them, so they bypass the gateway.
    sentinelAddresses: sentinelAddresses(settings).map((address) => address.replace(`:${SENTINEL_PORT}`, `:${port}`)),
    secrets,
    tls: tls?.isInUse && tlsSecret ? { secret: tlsSecret, clients: tls.clients } : undefined,
    clientLabels: clientLabels(name),
  };
}

/**
 * Returns the `host:port` of each Sentinel, for the topology's own pods. With TLS, the hosts are always fully
 * qualified, for certificate verification. If the namespace is unknown at synth time, the qualified hosts contain
 * `$(NAMESPACE)`, which Kubernetes expands in the pod.
 */
export function sentinelAddresses(settings: TopologySettings): readonly string[] {
  const { namespace, clusterDomain, tls } = settings;
  const { sentinels } = clientFacts(settings);
  if (!tls?.isInUse || namespace !== undefined) return sentinels;
  return sentinels.map((address) => address.replace(':', `.$(NAMESPACE).svc.${clusterDomain}:`));
}

/**
 * Returns the host name of each server's Service. The names are fully qualified if the namespace is known or TLS is
 * used, as in `sentinelAddresses()`.
 */
export function serverHosts(settings: TopologySettings): readonly string[] {
  const { namespace, clusterDomain, tls } = settings;
  if (!tls?.isInUse && namespace === undefined) return serverPods(settings);
  return serverPods(settings).map((pod) => `${pod}.${namespace ?? '$(NAMESPACE)'}.svc.${clusterDomain}`);
}
