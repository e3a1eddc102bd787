// Derives the keys of a read from the server's own description of its commands.
// @see https://redis.io/docs/latest/develop/reference/key-specs/

import { isList, type Reply } from '../../../redis/outcome.js';
import type { Request } from './request.js';

/** These show the consumer groups of a stream, whose changes the server does not report. */
const UNREPORTED = ['dump', 'xpending'];
/**
 * The modules whose reads depend only on the keys that they declare. Others may declare less: `FT.SEARCH` names an index,
 * and `TS.GET` can read the source of a compaction.
 */
const SELF_CONTAINED_MODULES = /^(json|bf|cf|cms|topk|tdigest)\./;
/** In Redis 8.6 to 8.10, the JSON module declares only the first of this command's keys. */
const MISDECLARED = 'json.mget';
const CERTAIN_FLAGS = ['RO', 'access'];

/** The positions of some keys among the arguments of a command. The command's name has the position 0. */
export interface KeySpec {
  readonly first: number;
  readonly step: number;
  /** The position of the last key. A negative one counts from the end. Unused with `countAt`. */
  readonly last: number;
  /** The position of the argument that gives the number of keys. */
  readonly countAt?: number;
}

/** A command that has no effect and never blocks. */
export interface ReadCommand {
  readonly name: string;
  /** Undefined unless the reply certainly depends on nothing but the values and TTLs of these keys. */
  readonly keys?: readonly KeySpec[];
}

/** Returns the reads in a reply to `COMMAND`, in RESP2. Commands with subcommands have no flags, and so are left out. */
export function readCommandsIn(reply: Reply): ReadCommand[] {
  return listOf(reply).flatMap((command) => {
    const [fullName, , flagList, , , , , , specs] = listOf(command);
    const name = String(fullName).toLowerCase();
    const flags = listOf(flagList);
    if (!flags.includes('readonly') || flags.includes('blocking')) return [];
    const keys = listOf(specs).map(keySpecOf);
    // A script can read keys that it has not declared. All commands that run one are in this group.
    const isScript = /^(eval|fcall)/.test(name);
    const isForeign = flags.includes('module') && !SELF_CONTAINED_MODULES.test(name);
    const isExempt = UNREPORTED.includes(name) || name === MISDECLARED;
    const isCertain = keys.length > 0 && !isScript && !isForeign && !isExempt;
    return [{ name, keys: isCertain && keys.every((spec) => spec !== undefined) ? keys : undefined }];
  });
}

/** Returns the keys of a request, with one character for each byte. The server refuses a request that lacks some. */
export function keysIn(request: Request, specs: readonly KeySpec[]): string[] {
  const keys: string[] = [];
  for (const { first, step, last, countAt } of specs) {
    const fixed = last < 0 ? request.count + last : last;
    const end = countAt === undefined ? fixed : first + (Number(request.text(countAt)) - 1) * step;
    for (let at = first; at <= end && at < request.count; at += step) keys.push(request.text(at));
  }
  return keys;
}

function keySpecOf(reply: Reply): KeySpec | undefined {
  const spec = fieldsOf(reply);
  const flags = listOf(spec.flags).map(String);
  const [begin, find] = [fieldsOf(spec.begin_search), fieldsOf(spec.find_keys)];
  if (!flags.includes('RO') || !flags.every((flag) => CERTAIN_FLAGS.includes(flag))) return undefined;
  const start = Number(fieldsOf(begin.spec).index);
  const { lastkey, keystep, limit, keynumidx, firstkey } = fieldsOf(find.spec);
  const [step, last] = [Number(keystep), Number(lastkey)];
  if (begin.type !== 'index' || !(start >= 1 && step >= 1)) return undefined;
  if (find.type === 'keynum')
    return { first: start + Number(firstkey), step, last: 0, countAt: start + Number(keynumidx) };
  if (find.type !== 'range' || limit !== 0) return undefined;
  return { first: start, step, last: last < 0 ? last : start + last, countAt: undefined };
}

function listOf(reply: Reply | undefined): readonly Reply[] {
  return reply !== undefined && isList(reply) ? reply : [];
}

function fieldsOf(reply: Reply | undefined): Readonly<Record<string, Reply | undefined>> {
  const list = listOf(reply);
  return Object.fromEntries(list.flatMap((name, at) => (at % 2 === 0 ? [[name, list[at + 1]]] : [])));
}
