import type { Construct } from 'constructs';
import type { ProxyRole } from '../../access/haproxy.js';
import { Proxies } from '../../access/proxies.js';
import {
  addClientService,
  ExternalServices,
  PodServices,
  SERVICE_PORTS,
  serverServicePorts,
} from '../../access/services.js';
import { addServiceAccount, metadata } from '../../kube/objects.js';
import { SentinelSet, ServerSet } from '../../server/member-sets.js';
import { serverPortsOf } from '../../server/profile.js';
import { agentFacts, mayReceive, sentinelPods, serverPods } from '../members.js';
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

/**
 * Adds a Service for each server and Sentinel, one for all Sentinels, and the Services for external clients.
 * @returns The Service for all Sentinels.
 */
export function addMemberServices({ scope, settings, names, part }: TopologyContext): Construct {
  const { hasSeparateSentinels, profile, access } = settings;
  new PodServices(scope, 'ServerServices', {
    ...part,
    component: 'server',
    pods: serverPods(settings),
    headless: names.serversHeadless,
    ports: serverServicePorts(profile, hasSeparateSentinels),
  });
  if (hasSeparateSentinels) {
    new PodServices(scope, 'SentinelServices', {
      ...part,
      component: 'sentinel',
      pods: sentinelPods(settings),
      headless: names.sentinelsHeadless,
      ports: ['sentinel', 'agent'],
    });
  }
  const sentinelService = addClientService(scope, 'SentinelService', {
    ...part,
    name: names.sentinels,
    component: 'sentinel',
    pods: hasSeparateSentinels ? 'sentinel' : 'server',
    service: access.sentinel,
    port: profile.values.fence ? SERVICE_PORTS.front : SERVICE_PORTS.sentinel,
  });
  if (access.external) {
    new ExternalServices(scope, 'ExternalServices', {
      ...part,
      external: access.external,
      servers: serverPods(settings),
      sentinels: sentinelPods(settings),
      holdsReplies: profile.values.holdsReplies,
    });
  }
  return sentinelService;
}

export function addProxyService(
  { scope, settings, names, part }: TopologyContext,
  role: ProxyRole,
): Construct | undefined {
  const service = settings.access[role];
  const id = role === 'master' ? 'MasterService' : 'ReadService';
  const port = { ...SERVICE_PORTS.redis, targetPort: role };
  return service && addClientService(scope, id, { ...part, name: names[role], service, port, component: 'proxy' });
}
