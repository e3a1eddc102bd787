import { randomInt } from 'node:crypto';
import { parseInfo } from '../../redis/info.js';
import { SourceLink } from '../replication/source-link.js';
import { type BackupSource, infoText } from './source.js';
import type { Dump, DumpSource } from './take.js';

/** Takes dumps from a replica over the replication protocol. */
export function replicaDumps(source: BackupSource): DumpSource {
  return { incarnation: () => source.incarnation(), dump: () => openDump(source) };
}

async function openDump(source: BackupSource): Promise<Dump> {
  const replicas = await source.replicas();
  // A random choice lets the next attempt succeed if one replica cannot fork.
  const replica = replicas[randomInt(replicas.length)] ?? replicas[0];
  const text = await infoText(replica);
  const info = parseInfo(text);
  const link = await SourceLink.open(replica, { dumpOnly: true });
  const databases = [...text.matchAll(/^db(\d+):keys=(\d+)/gm)];
  const valkeyVersion = info.get('valkey_version');
  return {
    facts: {
      engine: valkeyVersion === undefined ? `Redis ${info.get('redis_version')}` : `Valkey ${valkeyVersion}`,
      keys: databases.reduce((sum, [, , keys]) => sum + Number(keys), 0),
      exactKeys: Number(info.get('master_repl_offset')) === link.position.offset,
      databases: Math.max(0, ...databases.map(([, index]) => Number(index) + 1)),
      modules: [...text.matchAll(/^module:name=([^,]+)/gm)].map(([, name]) => name as string),
      usedMemory: Math.max(0, Number(info.get('used_memory')) - Number(info.get('mem_not_counted_for_evict'))),
      replicationId: link.position.replicationId,
      offset: link.position.offset,
    },
    content: link.dump(),
    close: () => link.close(),
  };
}
