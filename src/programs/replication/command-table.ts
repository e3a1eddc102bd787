import { query } from '../../redis/client.js';
import type { Endpoint } from '../../redis/endpoint.js';

/** The commands of a server, including those of its modules, in upper case. */
export interface CommandTable {
  readonly known: ReadonlySet<string>;
  /**
   * The write commands that a master can replicate. Administrative and blocking commands and `MIGRATE` are excluded.
   */
  readonly writes: ReadonlySet<string>;
}

export async function commandTable(server: Endpoint): Promise<CommandTable> {
  const commands = (await query(server, 'COMMAND')) as [name: string, arity: number, flags: string[]][];
  const known = new Set<string>();
  // PFCOUNT is flagged as read-only, but it caches its result in the value and is replicated.
  // XGROUP has no flags of its own, only its subcommands do.
  const writes = new Set(['PFCOUNT', 'XGROUP']);
  for (const [name, , flags] of commands) {
    known.add(name.toUpperCase());
    if (flags.includes('write') && !flags.includes('admin') && !flags.includes('blocking'))
      writes.add(name.toUpperCase());
  }
  // MIGRATE connects to another host. A master replicates it as DEL.
  writes.delete('MIGRATE');
  return { known, writes };
}
