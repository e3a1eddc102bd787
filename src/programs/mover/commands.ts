import type { Reply } from '../../redis/outcome.js';

/** An entry in the reply to `COMMAND`. */
export interface CommandSpec {
  /** The command's name in lower case. A subcommand is named `xgroup|create`. */
  readonly name: string;
  readonly flags: readonly string[];
  /** The indexes of the first and the last key among the arguments, and the distance between keys. */
  readonly keyRange: readonly [first: number, last: number, step: number];
  readonly categories: readonly string[];
  readonly subcommands: readonly CommandSpec[];
}

type Entry = [string, number, string[], number, number, number, string[]?, Reply?, Reply?, Reply?];

export function parseCommandSpecs(reply: Reply): CommandSpec[] {
  return (reply as Entry[]).map(([name, , flags, first, last, step, categories = [], , , subcommands = []]) => ({
    name: name.toLowerCase(),
    flags,
    keyRange: [first, last, step],
    categories,
    subcommands: parseCommandSpecs(subcommands),
  }));
}

/** Whether an error means that a command is unavailable: renamed, forbidden, or omitted by a managed service. */
export function isCommandUnavailable({ message }: Error): boolean {
  return /unknown (sub)?command|NOPERM|not allowed|not supported|unsupported|is disabled/i.test(message);
}

/** A `catch()` handler that turns an unavailable command into null, and rethrows every other error. */
export function nullIfUnavailable(error: Error): null {
  if (isCommandUnavailable(error)) return null;
  throw error;
}
