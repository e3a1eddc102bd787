import { parseInfo } from '../../../redis/info.js';
import type { ClientLimit, ClientsDisconnected } from '../decide/observed-state.js';

/**
 * Maps each client limit to the `INFO stats` field that counts the clients disconnected or rejected because of that
 * limit. Redis reports `client_output_buffer_limit_disconnections` since 7.4.
 */
const COUNTERS: Readonly<Record<ClientLimit, string>> = {
  'maxmemory-clients': 'evicted_clients',
  'client-output-buffer-limit': 'client_output_buffer_limit_disconnections',
  maxclients: 'rejected_connections',
};

/**
 * Parses the disconnect counters from `INFO stats`, and records when each one last increased. The first reading only
 * sets the baseline.
 */
export function clientsDisconnected(text: string, now: number, before?: ClientsDisconnected): ClientsDisconnected {
  const info = parseInfo(text);
  const of = (limit: ClientLimit) => {
    const count = Number(info.get(COUNTERS[limit]) ?? 0);
    const last = before?.[limit];
    // A restarted server counts from 0 again.
    const grows = last !== undefined && count > (count < last.count ? 0 : last.count);
    return { count, at: grows ? now : last?.at };
  };
  return {
    'maxmemory-clients': of('maxmemory-clients'),
    'client-output-buffer-limit': of('client-output-buffer-limit'),
    maxclients: of('maxclients'),
  };
}
