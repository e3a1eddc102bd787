import type { Component } from '../../contract/labels.js';
import {
  AGENT_PORT,
  ARCHIVE_PORT,
  BRIDGE_STATUS_PORT,
  EXPORTER_PORT,
  GATEWAY_PORT,
  MOVER_PORT,
  PROXY_STATUS_PORT,
} from '../../contract/ports.js';
import { EXPORTER } from '../kube/container.js';
import { exporterTarget } from './exporter-container.js';

/** An HTTP endpoint that Prometheus scrapes. */
export interface ScrapeEndpoint {
  /**
   * The process that the metrics describe, such as `agent` or `redis`. It becomes the label `endpoint`, which
   * distinguishes the series of two URL paths on the same port.
   */
  readonly of: string;
  /** The name of the container's port. */
  readonly port: string;
  readonly number: number;
  readonly path: string;
  readonly params?: Readonly<Record<string, readonly string[]>>;
}

/** The metrics endpoints of one component's pods. */
export interface ScrapeTarget {
  readonly component: Component;
  readonly endpoints: readonly ScrapeEndpoint[];
}

const AGENT_ENDPOINT: ScrapeEndpoint = { of: 'agent', port: 'agent', number: AGENT_PORT, path: '/metrics' };
const GATEWAY_ENDPOINT: ScrapeEndpoint = { of: 'gateway', port: 'gateway', number: GATEWAY_PORT, path: '/metrics' };

export const PROXY_TARGET: ScrapeTarget = {
  component: 'proxy',
  endpoints: [{ of: 'haproxy', port: 'status', number: PROXY_STATUS_PORT, path: '/metrics' }],
};

/** The metrics of the mover, the pod that copies data during a migration. */
export const MOVER_TARGET: ScrapeTarget = {
  component: 'mover',
  endpoints: [{ of: 'mover', port: 'mover', number: MOVER_PORT, path: '/metrics' }],
};

/** The metrics of the bridge, the pod that connects the two sites of an active-standby pair. */
export const BRIDGE_TARGET: ScrapeTarget = {
  component: 'bridge',
  endpoints: [{ of: 'bridge', port: 'bridge', number: BRIDGE_STATUS_PORT, path: '/metrics' }],
};

/** The metrics of the archiver, the pod that uploads writes for point-in-time recovery. */
export const ARCHIVE_TARGET: ScrapeTarget = {
  component: 'archive',
  endpoints: [{ of: 'archive', port: 'archive', number: ARCHIVE_PORT, path: '/metrics' }],
};

const EXPORTER_ENDPOINT = { port: EXPORTER, number: EXPORTER_PORT };
const SERVER_ENDPOINT: ScrapeEndpoint = { ...EXPORTER_ENDPOINT, of: 'redis', path: '/metrics' };
/** The metrics of a Sentinel that runs in its own pod, with its own exporter. */
const SENTINEL_ENDPOINT: ScrapeEndpoint = { ...EXPORTER_ENDPOINT, of: 'sentinel', path: '/metrics' };
/** Returns the metrics endpoint for a Sentinel that shares a server's pod. The server's exporter serves it. */
function colocatedSentinelEndpoint({ sentinelPort, tls }: MembersProps): ScrapeEndpoint {
  return {
    ...EXPORTER_ENDPOINT,
    of: 'sentinel',
    path: '/scrape',
    params: { target: [exporterTarget(sentinelPort, tls)] },
  };
}

export interface MembersProps {
  readonly hasSeparateSentinels: boolean;
  /** The exporters' settings. Undefined if there are no exporters. */
  readonly exporter?: { readonly sentinels: boolean };
  readonly tls: boolean;
  readonly sentinelPort: number;
  /** Whether each Sentinel's pod has the gateway sidecar, which serves external clients and the `durable` profile. */
  readonly hasGateway: boolean;
}

export function memberTargets(props: MembersProps): ScrapeTarget[] {
  const { hasSeparateSentinels, exporter, hasGateway } = props;
  const serverEndpoints = exporter ? [SERVER_ENDPOINT] : [];
  const gatewayEndpoints = hasGateway ? [GATEWAY_ENDPOINT] : [];
  if (!hasSeparateSentinels) {
    const sentinelEndpoints = exporter?.sentinels ? [colocatedSentinelEndpoint(props)] : [];
    return [
      {
        component: 'server',
        endpoints: [AGENT_ENDPOINT, ...serverEndpoints, ...gatewayEndpoints, ...sentinelEndpoints],
      },
    ];
  }
  const sentinelEndpoints = exporter?.sentinels ? [SENTINEL_ENDPOINT] : [];
  return [
    { component: 'server', endpoints: [AGENT_ENDPOINT, ...serverEndpoints] },
    { component: 'sentinel', endpoints: [AGENT_ENDPOINT, ...gatewayEndpoints, ...sentinelEndpoints] },
  ];
}
