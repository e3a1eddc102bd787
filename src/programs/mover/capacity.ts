import { query, queryInfo } from '../../redis/client.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { type Info, keyCounts } from '../../redis/info.js';
import { checkCapacity, dataMemory, memoryProblem } from '../replication/preflight.js';
import type { Roles } from './roles.js';

/**
 * Throws if the server that receives the copy has too little memory or too few databases for the data. The message
 * includes the fix.
 * @param writer the `INFO` of the side that accepts writes
 */
export async function assertCapacity(roles: Roles, writer: Info, follower: Endpoint): Promise<void> {
  const needs = { usedMemory: dataMemory(writer), databases: Math.max(0, ...keyCounts(writer).keys()) + 1 };
  const problems = await (roles.ownership.isReceiving
    ? checkCapacity(needs, follower)
    : externalProblems(roles.followerName, needs, follower));
  if (problems.length > 0) throw new Error(problems.join(' '));
}

export function assertNotCluster(name: string, info: Info): void {
  if (info.get('cluster_enabled') !== '1') return;
  throw new Error(
    `The ${name} is a node of a Redis Cluster, which holds only some of the keys. Use a standalone Redis, or one with Sentinels. A tool such as RedisShake can copy the shards of a Cluster.`,
  );
}

/**
 * Returns the reasons why an external Redis cannot hold the data. It replaces `checkCapacity` for such a server, which
 * may refuse `CONFIG` and is not configured through the topology file.
 */
async function externalProblems(name: string, needs: { usedMemory: number; databases: number }, server: Endpoint) {
  const { usedMemory, databases } = needs;
  const info = await queryInfo(server);
  const problems: string[] = [];
  if (memoryProblem(usedMemory, info)) {
    problems.push(`The data needs ${Math.ceil(usedMemory / 2 ** 20)}Mi. Raise maxmemory on the ${name}.`);
  }
  await query(server, 'SELECT', String(databases - 1)).catch((error: Error) => {
    if (!error.message.includes('out of range')) throw error;
    problems.push(`The data uses database ${databases - 1}. Set databases on the ${name} to at least ${databases}.`);
  });
  return problems;
}
