import type { Construct } from 'constructs';
import { Proxies } from '../../access/proxies.js';
import { addServiceAccount, metadata } from '../../kube/objects.js';
import { SentinelSet } from '../../sentinel/sentinel-set.js';
import { serverPortsOf } from '../../server/ports.js';
import { ServerSet } from '../../server/server-set.js';
import { agentFacts, mayReceive, serverPods } from '../members.js';
import type { Mounts, TopologyContext } from './context.js';

export function addPodAccount({ scope, settings, names, part }: TopologyContext): void {
  if (settings.pod.serviceAccountName !== undefined) return;
  const account = metadata(part, names.serviceAccount);
  addServiceAccount(scope, 'ServiceAccount', account);
}

export function addServers(context: TopologyContext, mounts: Mounts): Construct {
  const { servers, stopped, storage, hasSeparateSentinels } = context.settings;
  return new ServerSet(context.scope, 'Servers', {
    ...memberSetProps(context, mounts),
    replicas: stopped ? 0 : servers,
    storage,
    withSentinels: !hasSeparateSentinels,
  });
}

export function addSentinels(context: TopologyContext, mounts: Mounts): Construct | undefined {
  const { sentinels, stopped, sentinelStorage, hasSeparateSentinels } = context.settings;
  if (!hasSeparateSentinels) return undefined;
  return new SentinelSet(context.scope, 'Sentinels', {
    ...memberSetProps(context, mounts),
    replicas: stopped ? 0 : sentinels,
    storage: sentinelStorage,
  });
}

export function addProxies({ scope, settings, names, part, proxyRoles }: TopologyContext): Construct | undefined {
  const { access, images, resources, spread, grace, downAfter, pod, clusterDomain } = settings;
  if (proxyRoles.length === 0) return undefined;
  return new Proxies(scope, 'Proxies', {
    ...part,
    servers: serverPods(settings),
    ports: serverPortsOf(settings),
    clusterDomain,
    roles: proxyRoles,
    replicas: access.proxies,
    downAfterMs: downAfter.toMilliseconds(),
    mayReceive: mayReceive(settings) || settings.backup !== undefined,
    grace,
    image: images.haproxy,
    resources: resources.proxy,
    serviceAccount: pod.serviceAccountName ?? names.serviceAccount,
    spread,
  });
}

function memberSetProps({ settings, names, part }: TopologyContext, mounts: Mounts) {
  const { images, spread, resources, pod, metrics, tls, access } = settings;
  return {
    ...part,
    images,
    spread,
    resources,
    config: mounts.configMapNames,
    secrets: mounts.secrets,
    tls: mounts.tlsSecret,
    facts: agentFacts(settings),
    external: access.external,
    exporter: metrics.exporter && {
      ...metrics.exporter,
      image: images.exporter,
      resources: resources.exporter,
      tls: tls?.isInUse ? { clients: tls.clients } : undefined,
    },
    serviceAccount: pod.serviceAccountName ?? names.serviceAccount,
  };
}
