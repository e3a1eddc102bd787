import { type Replacement, whyNotReplace } from '../../contract/replacement.js';
import { queryInfo } from '../../redis/client.js';
import { totalKeys } from '../../redis/info.js';
import { SourceLink } from '../replication/source-link.js';
import { MARKER_KEY } from './marker.js';
import type { Roles } from './roles.js';
import type { ServerConnection, SideConnection } from './side.js';

/**
 * Counts the keys of both sides for `cutover --discard`.
 * @param lastWrite the time up to which the copy has received writes
 * @throws Error if the copy would be replaced with nothing
 */
export async function checkDiscard(roles: Roles, lastWrite?: string): Promise<Replacement> {
  const [writerKeys, keys] = await Promise.all([
    roles.writer.onMaster(applicationKeys),
    roles.ownership.isReceiving ? topologyKeys(roles) : roles.follower.onMaster(applicationKeys),
  ]);
  const replacement = {
    kept: { name: `the ${roles.writerName}`, keys: writerKeys, lastWrite: 'now' },
    destroyed: { name: `the ${roles.followerName}`, keys, lastWrite },
  };
  const refusal = whyNotReplace(replacement);
  if (refusal) throw new Error(`${refusal} Nothing was changed.`);
  return replacement;
}

/** Yields a dump of the external Redis. The mover has no volume, so the CLI stores it. */
export async function* externalDump(external: SideConnection): AsyncGenerator<Buffer> {
  // Sentinels would register a client of the master as a replica, so the master is the last choice.
  const server = await external.source().catch(() => external.masterEndpoint());
  const link = await SourceLink.open(server, { dumpOnly: true });
  try {
    yield* link.dump();
  } finally {
    link.close();
  }
}

async function applicationKeys(master: ServerConnection): Promise<number> {
  const hasMarker = Number(await master.ask('EXISTS', MARKER_KEY));
  return totalKeys(await master.info('keyspace')) - hasMarker;
}

async function topologyKeys({ options }: Roles): Promise<number | undefined> {
  const infos = await Promise.all(options.topology.servers.map((server) => queryInfo(server).catch(() => undefined)));
  const counts = infos.flatMap((info) => (info?.get('loading') === '0' ? totalKeys(info) : []));
  return counts.length > 0 ? Math.max(...counts) : undefined;
}
