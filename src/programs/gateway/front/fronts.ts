import { EXTERNAL_FRONT_PORT, SENTINEL_PORT } from '../../../contract/ports.js';
import { readSavedAddresses } from '../../runtime/member-addresses.js';
import { counter, gauge, type MetricFamily, type MetricSample } from '../../runtime/metrics.js';
import { certificateReader } from '../certificate.js';
import type { GatewaySettings } from '../settings.js';
import { Front } from './front.js';
import { toExternal, toRelay } from './reply-rewriter.js';

/**
 * The proxies in front of a pod's Sentinel: one for in-cluster clients, and one for external clients. Either may be
 * absent.
 */
export type Fronts = ReadonlyMap<'internal' | 'external', Front>;

/**
 * Starts the proxies in front of the pod's Sentinel. The `durable` profile needs one for in-cluster clients, and
 * `access.external` needs one for external clients.
 */
export async function startFronts(settings: GatewaySettings): Promise<Fronts> {
  const { front, bind: host, local, runDir, holdsReplies } = settings;
  const fronts = new Map<'internal' | 'external', Front>();
  if (!front) return fronts;
  const { external, members } = front;
  const common = {
    host,
    sentinel: { host: local, port: front.sentinelPort },
    tls: settings.tls && {
      certificate: certificateReader(runDir),
      requiresClientCertificate: settings.tls.clients === 'required',
      acceptsPlainText: settings.tls.transition !== undefined,
    },
  };
  if (holdsReplies) {
    const { maxConnections } = front;
    fronts.set('internal', new Front({ ...common, port: SENTINEL_PORT, maxConnections, addressMap: () => toRelay }));
  }
  if (external) {
    const addressMap = () => {
      const resolved = readSavedAddresses({ ...members, runDir });
      if (!resolved) throw new Error('The agent has not yet resolved the addresses of the members.');
      return toExternal({ ...external, hasReadPorts: holdsReplies }, [members, resolved]);
    };
    const { maxConnections } = external;
    fronts.set('external', new Front({ ...common, port: EXTERNAL_FRONT_PORT, maxConnections, addressMap }));
  }
  await Promise.all([...fronts.values()].map((one) => one.listen()));
  return fronts;
}

export function frontMetrics(fronts: Fronts): MetricFamily[] {
  const connections = [...fronts].map(([clients, front]): MetricSample => [{ clients }, front.connections]);
  const dropped = [...fronts].flatMap(([clients, front]) =>
    Object.entries(front.dropped).map(([reason, count]): MetricSample => [{ clients, reason }, count]),
  );
  return [
    gauge(
      'front_connections',
      "Open client connections to Sentinel through the front (the gateway's Sentinel proxy).",
      connections,
    ),
    counter(
      'front_dropped_connections_total',
      "Client connections that the front (the gateway's Sentinel proxy) has closed, by reason.",
      dropped,
    ),
  ];
}
