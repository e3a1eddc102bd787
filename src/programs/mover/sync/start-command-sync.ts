import { queryInfo } from '../../../redis/client.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import type { Info } from '../../../redis/info.js';
import { commandTable } from '../../replication/command-table.js';
import { engineOf } from '../../replication/engine.js';
import type { SourceLink } from '../../replication/source-link.js';
import { CommandTranslator } from '../../replication/translate-command.js';
import { ByteClient } from '../byte-client.js';
import type { Checkpoint } from '../decide/sync-plan.js';
import type { Roles } from '../roles.js';
import { CommandSync, type CommandSyncOptions } from './command-sync.js';
import { KeyFinder } from './key-finder.js';
import { KeyReader } from './key-reader.js';

type StreamOptions = Pick<CommandSyncOptions, 'link' | 'checkpoint' | 'sink' | 'task'>;

/**
 * Starts forwarding commands to `follower`, the server that holds the copy. Also connects to the master that accepts
 * writes. If a command cannot be replayed, its keys are read from that master instead.
 */
export async function startCommandSync(roles: Roles, follower: Endpoint, options: StreamOptions): Promise<CommandSync> {
  const writer = options.task.own(new ByteClient(await roles.writer.masterEndpoint()));
  const engine = engineOf(await queryInfo(follower));
  const [{ known }, finder, reader] = await Promise.all([
    commandTable(follower),
    KeyFinder.at(writer),
    KeyReader.between(writer, engine),
  ]);
  return new CommandSync({ ...options, translator: new CommandTranslator(engine, known), finder, reader });
}

/**
 * Returns the position from which copying continues after a dump has been loaded. The selected database comes from the
 * dump's header field `repl-stream-db`.
 */
export function checkpointOfDump(link: SourceLink, aux: ReadonlyMap<string, string>): Checkpoint {
  const position = { ...link.position, database: Math.max(0, Number(aux.get('repl-stream-db') ?? 0)) };
  return { applied: position, clean: position };
}

/** The number of hashes that have fields with a TTL. Redis and Valkey name that count differently. */
export function hashesWithFieldTtls(info: Info): number {
  const counts = [...info.values()].map((value) => /,(?:subexpiry|keys_with_volatile_items)=(\d+)/.exec(value)?.[1]);
  return counts.reduce((sum, count) => sum + Number(count ?? 0), 0);
}
