import type { Endpoint } from '../../../redis/endpoint.js';
import { query } from '../../replication/query.js';

/** Replicas reconnect once a second, so this delay only runs out if one of them is down. */
const MAX_DELAY_SECONDS = 5;

/**
 * Makes the head serve all its replicas with one fork while `load` runs. A topology has no `repl-diskless-sync-delay`,
 * so the second replica would otherwise wait until the first one has received the whole dump.
 * @param servers the head, followed by its replicas
 * @throws Error - if the delay cannot be removed afterwards, because a master must start a full sync at once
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
