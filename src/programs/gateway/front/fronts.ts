import { join } from 'node:path';
import type { LogEvent } from '../../../contract/log.js';
import { SENTINEL_SOCKET_FILE } from '../../../contract/paths.js';
import { EXTERNAL_FRONT_PORT, SENTINEL_PORT } from '../../../contract/ports.js';
import { createLogger, type Logger } from '../../runtime/log.js';
import { readSavedAddresses } from '../../runtime/member-addresses.js';
import { counter, gauge, type MetricFamily, type MetricSample } from '../../runtime/metrics.js';
import { terminatorOptions } from '../net/certificate.js';
import type { GatewaySettings } from '../settings.js';
import { Front, type FrontOptions, type LimitReason } from './front.js';
import { toExternal, toRelay, toRelayByName } from './reply-rewriter.js';

type Clients = 'internal' | 'external';

const LOG_INTERVAL_MS = 1000;

/**
 * The proxies in front of a pod's Sentinel: one for in-cluster clients, and one for external clients. Either may be
 * absent.
 */
export type Fronts = ReadonlyMap<Clients, Front>;

/**
 * Starts the proxies in front of the pod's Sentinel. The `durable` profile needs one for in-cluster clients, and
 * `access.external` needs one for external clients.
 */
export async function startFronts(
  settings: GatewaySettings,
  log: Logger<LogEvent> = createLogger('gateway'),
): Promise<Fronts> {
  const { front, bind: host, runDir, isDurable } = settings;
  const fronts = new Map<Clients, Front>();
  if (!front) return fronts;
  const { external, members } = front;
  const common = {
    host,
    sentinel: { path: join(runDir, SENTINEL_SOCKET_FILE) },
    tls: settings.tls && terminatorOptions(settings.tls, runDir),
  };
  const resolved = () => {
    const addresses = readSavedAddresses({ ...members, runDir });
    if (!addresses) throw new Error('The agent has not yet resolved the addresses of the members.');
    return addresses;
  };
  const add = (clients: Clients, port: number, maxConnections: number, addressMap: FrontOptions['addressMap']) => {
    const onLimit = limitLogger(log, clients, maxConnections);
    fronts.set(clients, new Front({ ...common, port, maxConnections, addressMap, onLimit }));
  };
  if (isDurable) {
    add('internal', SENTINEL_PORT, front.maxConnections, (isTls) =>
      isTls && settings.tls?.transition ? toRelayByName(members, resolved()) : toRelay,
    );
  }
  if (external) {
    add('external', EXTERNAL_FRONT_PORT, external.maxConnections, () =>
      toExternal({ ...external, hasReadPorts: isDurable }, [members, resolved()]),
    );
  }
  await Promise.all([...fronts.values()].map((one) => one.listen()));
  return fronts;
}

/** Returns a function that logs each kind of limit at most once a second. */
function limitLogger(log: Logger<LogEvent>, clients: Clients, maxConnections: number): (reason: LimitReason) => void {
  const messages = {
    'connection-limit': `Refused an ${clients} client of Sentinel, because ${maxConnections} are connected. Raise the memory in resources.gateway and resources.sentinel.`,
    'buffer-limit': `Closed an ${clients} client of Sentinel, because its unread data has filled the buffers.`,
  };
  const loggedAt = new Map<LimitReason, number>();
  return (reason) => {
    const now = performance.now();
    if (now - (loggedAt.get(reason) ?? -Infinity) < LOG_INTERVAL_MS) return;
    loggedAt.set(reason, now);
    log({ event: `sentinel-${reason}`, message: messages[reason] });
  };
}

/** Returns the number of clients that the connection limits have refused. */
export function refusedBy(fronts: Fronts): number {
  return [...fronts.values()].reduce((sum, { dropped }) => sum + dropped['connection-limit'], 0);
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
