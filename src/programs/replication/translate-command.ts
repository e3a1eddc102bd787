import { encodeCommands } from '../../redis/encode.js';
import { type RunningEngine, Untranslatable } from './engine.js';
import type { Frame } from './framer.js';
import { quoteKey } from './rdb/refusals.js';
import { REWRITES } from './rewrites.js';

/**
 * Overwrites the channel name of a PUBLISH or SPUBLISH with dashes. This keeps messages of the source's Sentinels and
 * agents from reaching this topology's Sentinels and agents. The name keeps its length, so the replication offsets do
 * not change.
 */
export function silencePublish(frame: Frame): void {
  if (frame.name === 'PUBLISH' || frame.name === 'SPUBLISH') frame.args[1]?.fill('-');
}

/** Rewrites the commands that one engine replicates into commands that another engine runs. */
export class CommandTranslator {
  /** @param known the target's commands, from `commandTable` */
  constructor(
    private readonly target: RunningEngine,
    private readonly known: ReadonlySet<string>,
  ) {}

  /**
   * Translates a command, or a part of a large command. The returned bytes can hold zero, one or several commands.
   * @throws Untranslatable - if the target has no equivalent of the command
   */
  translate(frame: Frame): Buffer {
    const { name, bytes, isFirst, isLast } = frame;
    const { target, known } = this;
    if (!isFirst || name === '') return bytes;
    const result = REWRITES[name]?.(frame.args, { target, known, isWhole: isLast }) ?? 'unchanged';
    if (result === 'unchanged' && known.has(name)) return bytes;
    if (typeof result === 'string') throw this.refusal(frame);
    const encoded = encodeCommands(result);
    if (isLast) return encoded;
    // The rewrite saw only the leading arguments, so the count must include those that are still to come.
    const count = Number.parseInt(bytes.toString('latin1', 1, 24), 10) - frame.args.length + (result[0]?.length ?? 0);
    return Buffer.concat([Buffer.from(`*${count}`), encoded.subarray(encoded.indexOf('\r\n')), frame.remainder]);
  }

  private refusal({ name, args }: Frame): Untranslatable {
    const key = args[name === 'BITOP' || name === 'MSETEX' ? 2 : 1];
    const subject = key ? `${name} on the key ${quoteKey(key)}` : name;
    return new Untranslatable(`${this.target.name} has no equivalent of the command ${subject}.`, key);
  }
}
