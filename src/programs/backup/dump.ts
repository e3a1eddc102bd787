import { randomInt } from 'node:crypto';
import { engineOf } from '../replication/engine.js';
import { dataMemory } from '../replication/preflight.js';
import { keyCounts, queryInfo, totalKeys } from '../replication/query.js';
import { SourceLink } from '../replication/source-link.js';
import type { BackupSource } from './source.js';
import type { Dump, DumpSource } from './take.js';

/** Takes dumps from a replica over the replication protocol. */
export function replicaDumps(source: BackupSource): DumpSource {
  return { incarnation: () => source.incarnation(), dump: () => openDump(source) };
}

async function openDump(source: BackupSource): Promise<Dump> {
  const replicas = await source.replicas();
  // A random choice lets the next attempt succeed if one replica cannot fork.
  const replica = replicas[randomInt(replicas.length)] ?? replicas[0];
  const info = await queryInfo(replica);
  const { name: engine, modules } = engineOf(info);
  const link = await SourceLink.open(replica, { dumpOnly: true });
  const { replicationId, offset } = link.position;
  // The key count is exact only if no write happened between INFO and the dump. A server without a backlog never
  // advances its offset, so comparing offsets is not enough. Such a server gets a new replication ID for the dump, so
  // the IDs are compared too.
  const exactKeys = info.get('master_replid') === replicationId && Number(info.get('master_repl_offset')) === offset;
  const databases = Math.max(-1, ...keyCounts(info).keys()) + 1;
  const usedMemory = Math.max(0, dataMemory(info));
  return {
    facts: { engine, modules, keys: totalKeys(info), exactKeys, databases, usedMemory, replicationId, offset },
    content: link.dump(),
    close: () => link.close(),
  };
}
