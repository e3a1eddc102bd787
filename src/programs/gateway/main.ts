// Serves the client connections of a pod that cannot go directly to its server or Sentinel. It is a separate process
// from the agent, so that client load never delays a failover.

import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { GATEWAY_PORT, MEMBER_REDIS_PORT, REDIS_PORT, RELAY_READ_PORT } from '../../contract/ports.js';
import {
  CLIENTS_PATH,
  DENIALS_PATH,
  DRAIN_PATH,
  FSYNC_HEARTBEAT,
  GATEWAY_HEARTBEAT_MS,
  GATEWAY_HEARTBEAT_PATH,
  REFUSAL_HEARTBEAT,
  RELAY_ACCESS_FILE,
  REVOKE_PATH,
  type RevokedLogin,
  SERVER_SOCKET_FILE,
  TERM_FILE,
} from '../../contract/relay.js';
import { AOF_DIR } from '../../redis/aof-manifest.js';
import {
  type HttpExchange,
  type HttpHandler,
  jsonReply,
  metricsReply,
  probeReply,
  serveHttp,
} from '../runtime/http.js';
import { createLogger } from '../runtime/log.js';
import { addressesByName, readSavedAddresses } from '../runtime/member-addresses.js';
import { renderMetrics } from '../runtime/metrics.js';
import { frontMetrics, refusedBy, startFronts } from './front/fronts.js';
import { terminatorOptions } from './net/certificate.js';
import { type GatewaySettings, readSettings } from './settings.js';
import { type RelaySettings, type RunningRelay, startRelay } from './start-relay.js';

async function main(): Promise<void> {
  // The first process of a container ignores SIGTERM unless it has a handler.
  process.once('SIGTERM', () => process.exit(0));
  const settings = readSettings(process.env);
  const fronts = await startFronts(settings);
  const relay = settings.isDurable ? await startRelay(relaySettings(settings), createLogger('gateway')) : undefined;
  const metrics = () => [...frontMetrics(fronts), ...(relay?.metrics() ?? [])];
  const post: HttpHandler = (exchange) => {
    if (relay && exchange.path === DRAIN_PATH) return relay.drain().then(() => ({ status: 200, body: 'drained' }));
    if (relay && exchange.path === CLIENTS_PATH) return jsonReply(relay.hosts());
    if (relay && exchange.path === DENIALS_PATH) return jsonReply(relay.denials());
    if (relay && exchange.path === REVOKE_PATH) {
      return json(exchange.request)
        .then((logins) => relay.revoke(logins as RevokedLogin[]))
        .then(
          () => ({ status: 200, body: 'closed' }),
          () => ({ status: 400, body: 'the body must be a list of logins' }),
        );
    }
    if (relay && exchange.path === GATEWAY_HEARTBEAT_PATH)
      return sendHeartbeats(exchange, relay, () => relay.refused() + refusedBy(fronts));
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

function sendHeartbeats({ response }: HttpExchange, relay: RunningRelay, refused: () => number): undefined {
  let reported = refused();
  const send = () => {
    response.write(`${refused() > reported ? REFUSAL_HEARTBEAT : ''}${relay.fsyncs() ? FSYNC_HEARTBEAT : '.'}`);
    reported = refused();
  };
  const timer = setInterval(send, GATEWAY_HEARTBEAT_MS);
  relay.fsyncEvents.on('change', send);
  response.once('close', () => {
    clearInterval(timer);
    relay.fsyncEvents.off('change', send);
  });
  send();
}

function relaySettings(settings: GatewaySettings): RelaySettings {
  const { bind, runDir, dataDir, engine, maxStaleMs, hasIoThreads, bufferBytes, relayConnections, tls } = settings;
  const members = settings.front?.members;
  return {
    serverSocket: join(runDir, SERVER_SOCKET_FILE),
    host: bind,
    ports: { master: REDIS_PORT, read: RELAY_READ_PORT, member: MEMBER_REDIS_PORT },
    accessFile: join(runDir, RELAY_ACCESS_FILE),
    termFile: join(runDir, TERM_FILE),
    aofDir: join(dataDir, 'redis', AOF_DIR),
    engine,
    maxStaleMs,
    hasIoThreads,
    ipOf: (peer) => {
      const saved = members && readSavedAddresses({ ...members, runDir });
      return saved && addressesByName(members, saved).get(peer);
    },
    bufferBytes,
    maxConnections: relayConnections,
    tls: tls && terminatorOptions(tls, runDir),
  };
}

main().catch((error: Error) => {
  console.error(error.message);
  process.exit(2);
});
