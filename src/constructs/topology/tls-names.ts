import { isIP } from 'node:net';
import { Names } from '../../contract/names.js';
import { sentinelPods, serverPods } from './members.js';
import type { TopologySettings } from './settings.js';

/**
 * Returns the DNS names that the certificate must include: every Service in its short and qualified forms, every pod
 * under its headless Service, and the external host.
 */
export function tlsNames(settings: TopologySettings): string[] {
  const { name, namespace, clusterDomain, access, hasSeparateSentinels } = settings;
  const names = new Names(name);
  const servers = serverPods(settings);
  const sentinels = hasSeparateSentinels ? sentinelPods(settings) : [];
  const services = [
    ...servers,
    ...sentinels,
    names.serversHeadless,
    ...(hasSeparateSentinels ? [names.sentinelsHeadless] : []),
    names.sentinels,
    ...(access.master ? [names.master] : []),
    ...(access.read ? [names.read] : []),
    ...(settings.standbyOf ? [names.bridge] : []),
  ];
  const full = (service: string) => `${service}.${namespace}.svc.${clusterDomain}`;
  return [
    ...services.flatMap((service) => [
      service,
      `${service}.${namespace}`,
      `${service}.${namespace}.svc`,
      full(service),
    ]),
    ...servers.map((pod) => full(`${pod}.${names.serversHeadless}`)),
    ...sentinels.map((pod) => full(`${pod}.${names.sentinelsHeadless}`)),
    ...(access.external && isIP(access.external.host) === 0 ? [access.external.host] : []),
  ];
}

/**
 * Returns the IP addresses that the certificate must include, or undefined if there are none. They are 127.0.0.1 if
 * exporters are enabled, and the external host if it is an IP address.
 */
export function tlsAddresses({ metrics, access: { external } }: TopologySettings): string[] | undefined {
  const addresses = [
    ...(metrics.exporter ? ['127.0.0.1'] : []),
    ...(external && isIP(external.host) !== 0 ? [external.host] : []),
  ];
  return addresses.length > 0 ? addresses : undefined;
}
