import type { Info } from '../../redis/info.js';
import { MARKER_KEY } from './marker.js';
import type { ServerConnection } from './side.js';
import { hashesWithFieldTtls } from './sync/start-command-sync.js';

/**
 * Checks that both servers have the same number of keys in each database, and returns the total. Throws if they differ.
 * Keys with a TTL are not counted, because each master expires them at its own time.
 */
export async function assertSameKeyCounts(writer: ServerConnection, follower: ServerConnection): Promise<number> {
  const [atWriter, atFollower] = await Promise.all([countKeys(writer), countKeys(follower)]);
  // A hash without a TTL can still expire, if all its fields have TTLs.
  const tolerance = Math.max(hashesWithFieldTtls(atWriter.info), hashesWithFieldTtls(atFollower.info));
  for (const database of new Set([...atWriter.counts.keys(), ...atFollower.counts.keys()])) {
    const [expected, found] = [atWriter.counts.get(database) ?? 0, atFollower.counts.get(database) ?? 0];
    if (Math.abs(expected - found) <= tolerance) continue;
    throw new Error(
      `In ${database}, the copy has ${found} keys without a TTL, but should have ${expected}. Run 'cdkrs cutover --check --compare all' to find the keys that differ.`,
    );
  }
  return [...atWriter.counts.values()].reduce((sum, count) => sum + count, 0);
}

async function countKeys(server: ServerConnection): Promise<{ info: Info; counts: Map<string, number> }> {
  const [info, markerTtl] = await Promise.all([server.info('keyspace'), server.ask('TTL', MARKER_KEY)]);
  const counts = new Map<string, number>();
  for (const [database, value] of info) {
    const [, keys = 0, expiring = 0] = /^keys=(\d+),expires=(\d+)/.exec(value) ?? [];
    counts.set(database, Number(keys) - Number(expiring) - (database === 'db0' && markerTtl === -1 ? 1 : 0));
  }
  return { info, counts };
}
