import type { HostConnections } from '../../../contract/evidence.js';
import { CLIENTS_PATH } from '../../../contract/relay.js';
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
  { local: host, gatewayPort: port }: AgentSettings,
): Promise<HostConnections[]> {
  const direct = clients.filter((client) => !isRelayed(client)).map(connectionOf);
  if (port === undefined) return busiestHosts(direct);
  const options = { host, port, path: CLIENTS_PATH, method: 'POST', agent: false, timeout: GATEWAY_TIMEOUT_MS };
  const relayed = await fetchText(options)
    .then((text): HostConnections[] => JSON.parse(text))
    .catch(() => []);
  return busiestHosts([...direct, ...relayed]);
}
