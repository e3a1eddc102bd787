import { query } from '../../../redis/client.js';
import type { Endpoint } from '../../../redis/endpoint.js';

/**
 * The longest time that the head delays its fork while it waits for all its replicas to request a full sync. Replicas
 * reconnect once a second, so the wait is shorter unless a replica is down.
 */
const MAX_DELAY_SECONDS = 5;

/**
 * Runs `load` while the head delays full syncs, so that one fork serves all its replicas. Without the delay
 * (`repl-diskless-sync-delay`), the second replica would wait until the first has received the whole dump.
 * @param servers the head, followed by its replicas
 * @throws Error - if the delay cannot be removed afterwards. It must not stay set once the head is the master.
 */
export async function withSharedFork<T>(servers: readonly Endpoint[], load: () => Promise<T>): Promise<T> {
  const [head, ...replicas] = servers;
  if (!head || replicas.length < 2) return load();
  await setSyncDelay(head, MAX_DELAY_SECONDS, replicas.length);
  const result = await load().catch(async (error: Error) => {
    // The load's error is the one to report, and the next attempt removes the delay.
    await setSyncDelay(head, 0, 0).catch(() => {});
    throw error;
  });
  await setSyncDelay(head, 0, 0);
  return result;
}

function setSyncDelay(head: Endpoint, seconds: number, replicas: number) {
  const settings = ['repl-diskless-sync-delay', `${seconds}`, 'repl-diskless-sync-max-replicas', `${replicas}`];
  return query(head, 'CONFIG', 'SET', ...settings);
}
