import type { HostConnections } from '../../../contract/evidence.js';
import { CLIENTS_PATH, DENIALS_PATH, type DeniedClient } from '../../../contract/relay.js';
import { busiestHosts, connectionOf, isRelayed, type ListedClient } from '../../../redis/client-list.js';
import { fetchText } from '../../runtime/http.js';
import type { AgentSettings } from '../config/agent-settings.js';

const GATEWAY_TIMEOUT_MS = 1500;

/**
 * Returns the addresses with the most connections to the pod's server. Only the gateway has the addresses of the relay's
 * clients, so they are missing if it does not reply.
 */
export async function clientHosts(
  clients: readonly ListedClient[],
  settings: AgentSettings,
): Promise<HostConnections[]> {
  const direct = clients.filter((client) => !isRelayed(client)).map(connectionOf);
  return busiestHosts([...direct, ...(await askGateway<HostConnections>(settings, CLIENTS_PATH))]);
}

/** Returns the relay's clients that the server has denied, the most recent one last. */
export function deniedClients(settings: AgentSettings): Promise<DeniedClient[]> {
  return askGateway(settings, DENIALS_PATH);
}

async function askGateway<T>({ local: host, gatewayPort: port }: AgentSettings, path: string): Promise<T[]> {
  if (port === undefined) return [];
  return fetchText({ host, port, path, method: 'POST', agent: false, timeout: GATEWAY_TIMEOUT_MS })
    .then((text): T[] => JSON.parse(text))
    .catch(() => []);
}
