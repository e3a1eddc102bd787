import { Size } from 'cdk8s';
import { SENTINEL_PORT } from '../../../contract/ports.js';
import type { ProxyRole } from '../../access/haproxy.js';
import { Proxies } from '../../access/proxies.js';
import {
  ClientService,
  ExternalServices,
  PodServices,
  SERVICE_PORTS,
  serverServicePorts,
} from '../../access/services.js';
import { agentContainer, engineContainer } from '../../agent/containers.js';
import type { PodProcesses } from '../../agent/environment.js';
import { gatewayContainers } from '../../gateway/gateway-container.js';
import { addServiceAccount, metadata } from '../../kube/objects.js';
import { PodSet } from '../../kube/pod-set.js';
import { type ExporterProps, exporterParts } from '../../metrics/exporter-container.js';
import { serverPortOf } from '../../server/profile.js';
import { agentFacts, mayReceive, sentinelPods, serverPods } from '../members.js';
import type { TopologySettings } from '../settings.js';
import type { Mounts, TopologyContext } from './context.js';

export function addPodAccount({ scope, settings, names, part }: TopologyContext): void {
  if (settings.pod.serviceAccountName !== undefined) return;
  const account = metadata(part, names.serviceAccount);
  addServiceAccount(scope, 'ServiceAccount', account);
}

/**
 * Adds the StatefulSet of the servers. Each pod also has an agent. It has a Sentinel too, unless the Sentinels run in
 * their own pods.
 */
export function addServers(context: TopologyContext, mounts: Mounts): PodSet {
  const { scope, settings, names } = context;
  return new PodSet(scope, 'Servers', {
    ...memberPod(context, mounts, settings.hasSeparateSentinels ? 'server' : 'server sentinel'),
    name: names.servers,
    budget: names.serverBudget,
    component: 'server',
    headless: names.serversHeadless,
    replicas: settings.stopped ? 0 : settings.servers,
    storage: settings.storage,
    // Even without persistence, a replica writes the dump of a full sync to disk.
    emptyDirSize: settings.memory,
  });
}

/**
 * Adds the StatefulSet of Sentinels that run in their own pods, each with an agent.
 *
 * A Sentinel stores its vote and the master's address on its volume. If the Sentinels have no volumes, a recreated pod
 * gets the master's address from the other Sentinels.
 */
export function addSentinels(context: TopologyContext, mounts: Mounts): PodSet | undefined {
  const { scope, settings, names } = context;
  if (!settings.hasSeparateSentinels) return undefined;
  return new PodSet(scope, 'Sentinels', {
    ...memberPod(context, mounts, 'sentinel'),
    name: names.sentinels,
    budget: names.sentinels,
    component: 'sentinel',
    headless: names.sentinelsHeadless,
    replicas: settings.stopped ? 0 : settings.sentinels,
    storage: settings.sentinelStorage,
    emptyDirSize: Size.mebibytes(100),
  });
}

/** Returns the containers, mounts and placement of a pod that runs a server, a Sentinel or both. */
function memberPod({ settings, names, part }: TopologyContext, mounts: Mounts, parts: PodProcesses) {
  const { images, spread, grace, resources, pod, access } = settings;
  const props = { images, resources, facts: agentFacts(settings), external: access.external };
  const exporter = exporterOf(settings, parts);
  return {
    ...part,
    spread,
    grace,
    config: mounts.configMapNames,
    secrets: mounts.secrets,
    tls: mounts.tlsSecret,
    serviceAccount: pod.serviceAccountName ?? names.serviceAccount,
    container: engineContainer(parts === 'sentinel' ? 'sentinel' : 'redis', props),
    // The agent and the Sentinel start before the server, because the agent decides when the server starts and in which
    // role. They stop after the server, because the switchover at shutdown needs both of them.
    sidecars: [
      agentContainer(props, { parts, writesExporterPasswords: exporter !== undefined }),
      ...gatewayContainers(props, parts),
      ...(parts === 'server sentinel' ? [engineContainer('sentinel', props)] : []),
    ],
    ...(exporter && exporterParts(exporter)),
  };
}

/** Returns the settings of a pod's exporter, or undefined if no process in the pod is scraped. */
function exporterOf(settings: TopologySettings, parts: PodProcesses): ExporterProps | undefined {
  const { metrics, images, resources, tls } = settings;
  const scrapesServer = parts !== 'sentinel' && metrics.exporter !== undefined;
  const scrapesSentinel = parts !== 'server' && metrics.exporter?.sentinels === true;
  if (!scrapesServer && !scrapesSentinel) return undefined;
  return {
    image: images.exporter,
    resources: resources.exporter,
    tls: tls?.isInUse ? tls : undefined,
    port: scrapesServer ? serverPortOf(settings) : SENTINEL_PORT,
    withSentinel: scrapesServer && scrapesSentinel,
  };
}

export function addProxies({ scope, settings, names, part, proxyRoles }: TopologyContext): Proxies | undefined {
  const { access, images, resources, spread, proxyGrace, pod, clusterDomain } = settings;
  if (proxyRoles.length === 0) return undefined;
  return new Proxies(scope, 'Proxies', {
    ...part,
    servers: serverPods(settings),
    clusterDomain,
    roles: proxyRoles,
    replicas: access.proxies,
    mayReceive: mayReceive(settings) || settings.backup !== undefined,
    grace: proxyGrace,
    image: images.haproxy,
    resources: resources.proxy,
    serviceAccount: pod.serviceAccountName ?? names.serviceAccount,
    spread,
  });
}

/**
 * Adds a Service for each server and Sentinel, one for all Sentinels, and the Services for external clients.
 * @returns The Service for all Sentinels.
 */
export function addMemberServices({ scope, settings, names, part }: TopologyContext): ClientService {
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
      ports: [SERVICE_PORTS.sentinel, SERVICE_PORTS.agent],
    });
  }
  const sentinelService = new ClientService(scope, 'SentinelService', {
    ...part,
    name: names.sentinels,
    component: 'sentinel',
    pods: hasSeparateSentinels ? 'sentinel' : 'server',
    service: access.sentinel,
    port: SERVICE_PORTS.sentinel,
  });
  if (access.external) {
    new ExternalServices(scope, 'ExternalServices', {
      ...part,
      external: access.external,
      servers: serverPods(settings),
      sentinels: sentinelPods(settings),
      isDurable: profile.values.isDurable,
    });
  }
  return sentinelService;
}

export function addProxyService(
  { scope, settings, names, part }: TopologyContext,
  role: ProxyRole,
): ClientService | undefined {
  const service = settings.access[role];
  const id = role === 'master' ? 'MasterService' : 'ReadService';
  const port = { ...SERVICE_PORTS.redis, targetPort: role };
  return service && new ClientService(scope, id, { ...part, name: names[role], service, port, component: 'proxy' });
}
