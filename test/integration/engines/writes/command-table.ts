import type { Reply } from '../../../../src/redis/outcome.js';
import { type BinaryClient, pairs } from '../../../support/binary-client.js';

/** An argument of a command, as `COMMAND DOCS` describes it. */
export interface Argument {
  readonly name: string;
  readonly type: string;
  readonly token?: string;
  readonly flags: readonly string[];
  readonly children: readonly Argument[];
}

export interface WriteCommand {
  /** The command's name in upper case, with a space before a subcommand. */
  readonly name: string;
  /** The kind of data, such as `stream`. */
  readonly group: string;
  readonly mayBlock: boolean;
  readonly arguments: readonly Argument[];
}

/** A read that stores a cache in its key, and so is replicated. */
const OTHER_WRITES = ['pfcount'];

/** Returns every command that the server itself flags as a write, sorted by name. */
export async function writeCommandsOf(client: BinaryClient): Promise<WriteCommand[]> {
  const table = await client.ask<Reply[][]>('COMMAND');
  const rows = table.flatMap((row) => [row, ...(row[9] as Reply[][])]) as [string, number, string[]][];
  const writes = rows.filter(([name, , flags]) => flags.includes('write') || OTHER_WRITES.includes(name));
  const commands = writes.map(async ([name, , flags]): Promise<WriteCommand> => {
    const [, flat = []] = await client.ask<[string, Reply[]]>('COMMAND', 'DOCS', name);
    const docs = new Map(pairs(flat));
    return {
      name: name.toUpperCase().replace('|', ' '),
      group: String(docs.get('module') ?? docs.get('group')),
      mayBlock: flags.includes('blocking'),
      arguments: argumentsIn(docs),
    };
  });
  return (await Promise.all(commands)).sort((one, other) => one.name.localeCompare(other.name, 'en'));
}

/** Returns the keywords of a command's options. */
export function tokensOf(args: readonly Argument[]): string[] {
  return args.flatMap(({ token, children }) => [...(token ? [token] : []), ...tokensOf(children)]);
}

function argumentsIn(docs: ReadonlyMap<Reply, Reply>): Argument[] {
  return ((docs.get('arguments') ?? []) as Reply[][]).map((flat) => {
    const fields = new Map(pairs(flat));
    return {
      name: String(fields.get('name')).toLowerCase(),
      type: String(fields.get('type')),
      token: fields.get('token') as string | undefined,
      flags: (fields.get('flags') ?? []) as string[],
      children: argumentsIn(fields),
    };
  });
}
