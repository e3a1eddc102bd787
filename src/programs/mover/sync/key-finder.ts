import type { Frame } from '../../replication/framer.js';
import { type ByteClient, type Bytes, bufferOf } from '../byte-client.js';
import { type CommandSpec, parseCommandSpecs } from '../commands.js';
import type { KeyRef } from './keys.js';

/**
 * Finds the keys among a command's arguments, using `COMMAND` and `COMMAND GETKEYS` on the server that sent the
 * command.
 */
export class KeyFinder {
  private readonly specs: ReadonlyMap<string, CommandSpec>;

  static async at(server: ByteClient): Promise<KeyFinder> {
    return new KeyFinder(server, parseCommandSpecs(await server.ask('COMMAND')));
  }

  private constructor(
    private readonly server: ByteClient,
    specs: readonly CommandSpec[],
  ) {
    this.specs = new Map(specs.map((spec) => [spec.name.toUpperCase(), spec]));
  }

  async keysOf(frame: Frame, database: number): Promise<KeyRef[]> {
    const keys = this.fixedKeys(frame) ?? (await this.askForKeys(frame));
    const other = otherDatabase(frame);
    const databases = other === undefined ? [database] : [database, other];
    return databases.flatMap((index) => keys.map((key) => ({ database: index, key })));
  }

  private fixedKeys({ name, args }: Frame): Buffer[] | undefined {
    const spec = this.specs.get(name);
    if (!spec || spec.flags.includes('movablekeys') || spec.subcommands.length > 0) return undefined;
    const [first, last, step] = spec.keyRange;
    if (first === 0) return [];
    return args.slice(first, (last < 0 ? args.length + last : last) + 1).filter((_, index) => index % step === 0);
  }

  private async askForKeys({ args }: Frame): Promise<Buffer[]> {
    const keys = await this.server.ask<Bytes[]>('COMMAND', 'GETKEYS', ...args).catch((error: Error) => {
      if (/no key arguments/.test(error.message)) return [];
      throw error;
    });
    return keys.map(bufferOf);
  }
}

function otherDatabase({ name, args }: Frame): number | undefined {
  if (name === 'MOVE') return Number(args[2]);
  const option = name === 'COPY' ? args.findIndex((arg, index) => index > 2 && /^DB$/i.test(String(arg))) : -1;
  return option < 0 ? undefined : Number(args[option + 1]);
}
