import { isIP } from 'node:net';
import { EXTERNAL_PORTS_PER_POD } from '../../../contract/external-ports.js';
import type { ExternalAccessOptions } from '../../access/external-services.js';
import { isDnsSubdomain, type Violation } from '../../schema/violation.js';
import type { MemberSettings } from './members.js';
import type { NetworkSettings } from './network.js';

/** Kubernetes' default `--service-node-port-range`. */
export const NODE_PORTS = { min: 30_000, max: 32_767 } as const;
const TCP_PORTS = { min: 1, max: 65_535 } as const;

/** The fix that validation suggests if the user tries to expose the Service `<name>-sentinel` outside the cluster. */
export const USE_EXTERNAL_ACCESS =
  "Sentinel would return in-cluster addresses, which external clients cannot reach. Use 'access: { external: { host: redis.example.com, firstPort: 30000 } }' instead.";

const PATH = ['access', 'external'];

/**
 * Validates `access.external`.
 * @param nodePorts The node ports that other Services already use, keyed by their name under `access`.
 */
export function* externalAccessRules(
  { host, firstPort, type = 'NodePort' }: ExternalAccessOptions,
  { servers, sentinels, network }: MemberSettings & NetworkSettings,
  nodePorts: Readonly<Record<string, number | undefined>>,
): Generator<Violation> {
  // Several clients split addresses at the first colon, so they cannot use an IPv6 address.
  const isName = isDnsSubdomain(host) && !/(^|\.)\d+$/.test(host);
  if (!isName && isIP(host) !== 4) {
    yield {
      path: [...PATH, 'host'],
      message: `'access.external.host' must be a lower-case DNS name or an IPv4 address, got '${host}'. Write it without a scheme or a port, such as redis.example.com.`,
    };
  }
  const count = EXTERNAL_PORTS_PER_POD * Math.max(servers, sentinels);
  const lastPort = firstPort + count - 1;
  const { min, max } = type === 'NodePort' ? NODE_PORTS : TCP_PORTS;
  if (!Number.isInteger(firstPort) || firstPort < min || lastPort > max) {
    yield {
      path: [...PATH, 'firstPort'],
      message: `'access.external.firstPort' must be from ${min} to ${max - count + 1}, got ${firstPort}. The topology needs ${count} consecutive ports, and a ${type} Service allows ${min} to ${max}.`,
    };
  }
  for (const [name, port] of Object.entries(type === 'NodePort' ? nodePorts : {})) {
    if (port === undefined || port < firstPort || port > lastPort) continue;
    yield {
      path: ['access', name, 'nodePort'],
      message: `'access.${name}.nodePort' is ${port}, but 'access.external' reserves ${firstPort} to ${lastPort}. Choose a port outside this range.`,
    };
  }
  // ClusterIP Services are reached through a TCP gateway, whose pods can have the client label.
  if (type !== 'ClusterIP' && network.mode === 'clients' && !network.from.some(({ ipBlock }) => ipBlock)) {
    yield {
      path: PATH,
      message:
        "The NetworkPolicy would block all clients of 'access.external'. Allow the address ranges of the clients and of the nodes, for example with 'network: { from: [{ ipBlock: { cidr: 10.0.0.0/8 } }] }'.",
    };
  }
}
