// Serves the client connections of a pod that cannot go directly to its server or Sentinel. It is a separate process
// from the agent, so that client load never delays a failover.

import { join } from 'node:path';
import { GATEWAY_PORT, MEMBER_REDIS_PORT, REDIS_PORT, RELAY_READ_PORT } from '../../contract/ports.js';
import {
  DRAIN_PATH,
  GATEWAY_HEARTBEAT_MS,
  GATEWAY_HEARTBEAT_PATH,
  REFUSAL_HEARTBEAT,
  RELAY_ACCESS_FILE,
  SERVER_SOCKET_FILE,
} from '../../contract/relay.js';
import { type HttpExchange, type HttpHandler, metricsReply, probeReply, serveHttp } from '../runtime/http.js';
import { createLogger } from '../runtime/log.js';
import { renderMetrics } from '../runtime/metrics.js';
import { terminatorOptions } from './certificate.js';
import { frontMetrics, refusedBy, startFronts } from './front/fronts.js';
import { type RelaySettings, startRelay } from './relay/start.js';
import { type GatewaySettings, readSettings } from './settings.js';

async function main(): Promise<void> {
  // The first process of a container ignores SIGTERM unless it has a handler.
  process.once('SIGTERM', () => process.exit(0));
  const settings = readSettings(process.env);
  const fronts = await startFronts(settings);
  const relay = settings.holdsReplies ? await startRelay(relaySettings(settings), createLogger('gateway')) : undefined;
  const metrics = () => [...frontMetrics(fronts), ...(relay?.metrics() ?? [])];
  const post: HttpHandler = (exchange) => {
    if (relay && exchange.path === DRAIN_PATH) return relay.drain().then(() => ({ status: 200, body: 'drained' }));
    if (relay && exchange.path === GATEWAY_HEARTBEAT_PATH)
      return sendHeartbeats(exchange, () => relay.refused() + refusedBy(fronts));
    return { status: 404, body: 'not found' };
  };
  await serveHttp({
    port: GATEWAY_PORT,
    host: settings.bind,
    get: {
      '/livez': () => probeReply(),
      '/metrics': () => metricsReply(renderMetrics('redis_sentinel_gateway_', metrics())),
    },
    post,
  });
}

function sendHeartbeats({ response }: HttpExchange, refused: () => number): undefined {
  let reported = refused();
  const timer = setInterval(() => {
    response.write(refused() > reported ? REFUSAL_HEARTBEAT : '.');
    reported = refused();
  }, GATEWAY_HEARTBEAT_MS);
  response.once('close', () => clearInterval(timer)).write('.');
}

function relaySettings(settings: GatewaySettings): RelaySettings {
  const { bind, runDir, bufferBytes, relayConnections, tls } = settings;
  return {
    serverSocket: join(runDir, SERVER_SOCKET_FILE),
    host: bind,
    ports: { master: REDIS_PORT, read: RELAY_READ_PORT, member: MEMBER_REDIS_PORT },
    accessFile: join(runDir, RELAY_ACCESS_FILE),
    bufferBytes,
    maxConnections: relayConnections,
    tls: tls && terminatorOptions(tls, runDir),
  };
}

main().catch((error: Error) => {
  console.error(error.message);
  process.exit(2);
});
