import { request } from 'node:http';
import { networkInterfaces } from 'node:os';
import { REVOKE_PATH, type RevokedLogin } from '../../../contract/relay.js';
import { clientsIn } from '../../../redis/client-list.js';
import { ask } from '../../../redis/connection.js';
import { formatAddress } from '../../../redis/endpoint.js';
import { internalLogin } from '../../../redis/internal-users.js';
import { sendRequest } from '../../runtime/http.js';
import type { AgentContext } from '../agent-context.js';
import { AGENT_LIMITS, REQUEST_TIMEOUT_MS } from '../connections/link.js';
import type { PasswordProcess } from '../state/observed-state.js';

/**
 * Closes the connections that may have logged in with these passwords. An engine does not record which password a client
 * has used, so it closes all connections of the user. The relay does, so its other clients stay connected.
 * @throws Error if a connection may still be open
 */
export async function closeConnections(
  { settings }: AgentContext,
  part: PasswordProcess,
  revoked: readonly RevokedLogin[],
  send: (command: readonly string[]) => Promise<unknown>,
): Promise<void> {
  if (revoked.length === 0) return;
  const { local, gatewayPort, serverPort } = settings;
  const kills = [...new Set(revoked.map(({ name }) => name))].map((name) => ['CLIENT', 'KILL', 'USER', name]);
  if (part === 'sentinel' || gatewayPort === undefined) {
    await Promise.all(kills.map(send));
    return;
  }
  const hosts = [local, ...Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address))];
  const direct = hosts.map((host) => ['LADDR', formatAddress({ host, port: serverPort })]);
  await Promise.all(kills.flatMap((kill) => direct.map((filter) => send([...kill, ...filter]))));
  const options = { host: local, port: gatewayPort, path: REVOKE_PATH, method: 'POST', agent: false };
  try {
    const response = await sendRequest(request({ ...options, timeout: REQUEST_TIMEOUT_MS }), JSON.stringify(revoked));
    response.resume();
    if (response.statusCode !== 200) throw new Error(`the gateway replied with status ${response.statusCode}`);
  } catch (error) {
    // A gateway that is down has no clients.
    if ((error as NodeJS.ErrnoException).code !== 'ECONNREFUSED') throw error;
  }
}

/** Whether a client may be using the default user on the pod's server. */
export async function hasDefaultClients({ settings, endpointOf, passwords }: AgentContext): Promise<boolean> {
  const endpoint = { ...endpointOf(settings.local, settings.serverPort), ...internalLogin('agent', passwords.used) };
  const outcome = await ask(endpoint, ['CLIENT', 'LIST'], REQUEST_TIMEOUT_MS, AGENT_LIMITS);
  if (outcome.kind !== 'reply') return !(outcome.kind === 'refused' && outcome.isNotListening);
  // A connection that has not logged in yet is listed with the default user too.
  return clientsIn(String(outcome.reply)).some(
    ({ field }) => field('user') === 'default' && field('cmd') !== 'NULL' && !/[MS]/.test(field('flags')),
  );
}
