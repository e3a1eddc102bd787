import { parseInfo } from '../../../redis/info.js';
import type { ClientLimit, ClientsDisconnected } from '../decide/known.js';

/** As `INFO stats` names them; Redis tells of the second since 7.4. */
const COUNTERS: Readonly<Record<ClientLimit, string>> = {
  'maxmemory-clients': 'evicted_clients',
  'client-output-buffer-limit': 'client_output_buffer_limit_disconnections',
  maxclients: 'rejected_connections',
};

/** What `INFO stats` says of it. @param before what it said last; what is there at the first look may be of long ago */
export function clientsDisconnected(text: string, now: number, before?: ClientsDisconnected): ClientsDisconnected {
  const info = parseInfo(text);
  const of = (limit: ClientLimit) => {
    const count = Number(info.get(COUNTERS[limit]) ?? 0);
    const last = before?.[limit];
    // A server that was restarted counts from 0.
    const grows = last !== undefined && count > (count < last.count ? 0 : last.count);
    return { count, at: grows ? now : last?.at };
  };
  return {
    'maxmemory-clients': of('maxmemory-clients'),
    'client-output-buffer-limit': of('client-output-buffer-limit'),
    maxclients: of('maxclients'),
  };
}
