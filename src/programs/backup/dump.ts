import { randomInt } from 'node:crypto';
import { queryInfo } from '../../redis/client.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { type Info, keyCounts, positionIn, totalKeys } from '../../redis/info.js';
import { engineOf } from '../replication/engine.js';
import { dataMemory } from '../replication/preflight.js';
import { SourceLink } from '../replication/source-link.js';
import { scannedDump } from './scanned-dump.js';
import type { BackupSource } from './source.js';
import type { Dump, DumpSource } from './take.js';

/** Takes dumps from a replica over the replication protocol, or key by key from a site that has lost its link. */
export function replicaDumps(source: BackupSource): DumpSource {
  return { incarnation: () => source.incarnation(), dump: () => openDump(source) };
}

/**
 * Returns the server to take a dump from: a replica that is in sync, or the head of a read-only site that has no link.
 * @throws Error if there is neither
 */
export async function serverToDump(source: BackupSource): Promise<{ server: Endpoint; isLinked: boolean }> {
  try {
    const replicas = await source.replicas();
    // A random choice lets the next attempt succeed if one replica cannot fork.
    return { server: replicas[randomInt(replicas.length)] ?? replicas[0], isLinked: true };
  } catch (error) {
    const server = await source.master();
    const info = await queryInfo(server);
    if (info.get('master_link_status') !== 'down' || info.get('loading') !== '0') throw error;
    return { server, isLinked: false };
  }
}

async function openDump(source: BackupSource): Promise<Dump> {
  const { server, isLinked } = await serverToDump(source);
  const info = await queryInfo(server);
  const position = positionIn(info);
  if (!isLinked) {
    const content = scannedDump(server, info);
    // INFO also counts expired keys, which the scan leaves out.
    return { facts: { ...factsOf(info), ...position, exactKeys: false }, content, close: () => void content.return(0) };
  }
  const link = await SourceLink.open(server, { dumpOnly: true });
  const { replicationId, offset } = link.position;
  // The key count is exact only if no write happened between INFO and the dump. A server without a backlog never
  // advances its offset, so comparing offsets is not enough. Such a server gets a new replication ID for the dump, so
  // the IDs are compared too.
  const exactKeys = position.replicationId === replicationId && position.offset === offset;
  return {
    facts: { ...factsOf(info), replicationId, offset, exactKeys },
    content: link.dump(),
    close: () => link.close(),
  };
}

function factsOf(info: Info) {
  const { name: engine, modules } = engineOf(info);
  const databases = Math.max(-1, ...keyCounts(info).keys()) + 1;
  return { engine, modules, keys: totalKeys(info), databases, usedMemory: Math.max(0, dataMemory(info)) };
}
