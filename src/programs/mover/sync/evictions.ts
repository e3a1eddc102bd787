import type { ByteClient } from '../byte-client.js';
import type { EvictionCount } from '../decide/sync-plan.js';

export async function evictionCount(client: ByteClient): Promise<EvictionCount> {
  const [server, stats] = await Promise.all([client.info('server'), client.info('stats')]);
  return { runId: server.get('run_id') ?? '', keys: Number(stats.get('evicted_keys') ?? 0) };
}
