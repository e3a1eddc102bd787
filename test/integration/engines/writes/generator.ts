// Generates calls of a command from the engine's own description of its arguments.

import type { Random } from '../../../../simulator/model/random.js';
import { type Argument, tokensOf, type WriteCommand } from './command-table.js';

/** The values that depend on the servers under test. */
export interface Surroundings {
  /** The keys that have the command's kind of data, or that may get it. */
  readonly keys: readonly string[];
  /** Replies to DUMP and FUNCTION DUMP. */
  readonly dumps: { readonly value: string; readonly functions: string };
  /** The port of another server on 127.0.0.1, to which MIGRATE moves keys. */
  readonly sparePort: number;
  /** Whether deadlines may pass before the files are loaded. */
  readonly hasShortTtls: boolean;
  /** The last key, member or ID, by the list that it came from. Bugs need several commands on the same one. */
  readonly recent: Map<readonly string[], string>;
}

export const SHORT_TTL_MS = 400;
export const LIBRARY = "#!lua name=library\nredis.register_function('one', function() return 1 end)";
/** A key of this type makes most commands fail. */
export const FOREIGN_KEY = 'foreign';
export const MISSING_KEY = 'new';
/** Every collection starts with some of these members. */
export const MEMBERS = ['a', 'b', 'c', 'd', 'e', 'f'];

const STREAM_IDS = ['0', '1-0', '2-0', '3-0', '4-0', '5-0', '9-0'];
const TEXTS = ['a', 'b', '1', '2.5', '', 'x'.repeat(80)];
const INTEGERS = ['0', '1', '1', '2', '3', '-1', '100'];
const WRONG_WORDS = ['x', '', '-1', '0', '99999'];
/** Matches the arguments that count the items of the next repeated argument. */
const COUNTER = /^num-?(keys|fields|ids|members|ranges)$/;

/** The values of an argument, by a pattern of `group:name`. The first match applies. */
const VALUES: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^stream:(id|start|last-?id|max-deleted-id|stream-id)$/, STREAM_IDS],
  [/^stream:threshold$/, ['0', '1', '2', '3', '4', '5']],
  [/^stream:(min-idle-time|milliseconds)$/, ['0', '0', '99999']],
  [/:group(name)?$/, ['readers', 'readers', 'readers', 'others']],
  [/:consumer(name)?$/, ['one', 'two', 'three']],
  [/:encoding$/, ['u4', 'i8', 'u1', 'i2']],
  [/^bitmap:offset$/, ['0', '7', '100', '900']],
  [/:(longitude|latitude)$/, ['5', '5.1', '6']],
  [/:(radius|width|height)$/, ['1', '99999']],
  [/^sorted.set:(score-)?(min|max)$/, ['0', '1', '(3', '-1', '+inf', '-', '+', '[c']],
  [/:(member|field|element|pivot|path)$/, MEMBERS],
  [/:(destination-db|db|index1|index2)$/, ['0', '1']],
  [/:(lower|upper)bound$/, ['0', '5', '100']],
  [/:if(n?eq|ne)-value$/, ['1', 'a']],
  [/-digest$/, ['0123456789abcdef']],
  [/:(by-|get-)?pattern$/, ['#', 'nosort', 'missing:*']],
  [/:library-name$/, ['library']],
  [/:function-code$/, [LIBRARY, LIBRARY.replace('return 1', 'return 2')]],
  [/:fieldset-name$/, ['fields']],
];

type Form = (generator: Generator, random: Random) => string[];

/** The commands whose description is missing, or does not show how their arguments depend on each other. */
const FORMS: Readonly<Record<string, Form>> = {
  PFDEBUG: (generator, random) => [random.pick(['TODENSE', 'GETREG', 'DECODE']), generator.key()],
  VADD: (generator, random) => [
    ...[generator.key(), 'VALUES', '2', random.pick(INTEGERS), random.pick(INTEGERS), random.pick(MEMBERS)],
    ...random.pick([[], [], ['CAS'], ['NOQUANT'], ['BIN'], ['Q8'], ['SETATTR', '{"a":1}'], ['EF', '9'], ['M', '16']]),
  ],
  VREM: (generator, random) => [generator.key(), random.pick(MEMBERS)],
  VSETATTR: (generator, random) => [generator.key(), random.pick(MEMBERS), random.pick(['{"b":2}', ''])],
};

/** An argument is chosen the more often, the more options it contains. */
function weightOf(argument: Argument): number {
  return Math.max(1, tokensOf([argument]).length);
}

export class Generator {
  /** The number of items of the next repeated argument, if an earlier argument has announced it. */
  private announced?: number;

  constructor(
    private readonly command: WriteCommand,
    private readonly surroundings: Surroundings,
    private readonly random: Random,
  ) {}

  /** Returns a call. One in six has a mistake, such as a wrong, missing or repeated word. */
  call(): string[] {
    const { command, random } = this;
    const words = FORMS[command.name]?.(this, random) ?? command.arguments.flatMap((one) => this.wordsOf(one));
    // A mistake must never change the address to which MIGRATE connects.
    const isMistaken = random.below(6) === 0 && command.name !== 'MIGRATE';
    return [...command.name.split(' '), ...(isMistaken ? this.withMistake(words) : words)];
  }

  /** Returns mostly a key of the right type, and sometimes one that is missing, has another type, or looks like an option. */
  key(): string {
    const { random, command, surroundings } = this;
    const keywords = tokensOf(command.arguments).filter((token) => /^\w+$/.test(token));
    const others = [MISSING_KEY, MISSING_KEY, FOREIGN_KEY, random.pick([MISSING_KEY, ...keywords]).toLowerCase()];
    return random.chance(0.25) ? random.pick(others) : this.pick(surroundings.keys);
  }

  private pick(choices: readonly string[]): string {
    const { recent, keys } = this.surroundings;
    if (![keys, MEMBERS, STREAM_IDS].includes(choices)) return this.random.pick(choices);
    const choice = (this.random.chance(0.6) && recent.get(choices)) || this.random.pick(choices);
    recent.set(choices, choice);
    return choice;
  }

  private withMistake(words: readonly string[]): string[] {
    const { random } = this;
    const at = random.below(words.length + 1);
    return random.pick([
      words.toSpliced(at, 1),
      words.toSpliced(at, 1, random.pick(WRONG_WORDS)),
      words.toSpliced(at, 0, ...words.slice(at, at + 2)),
      [...words, ...words.slice(-2)],
    ]);
  }

  private wordsOf(argument: Argument): string[] {
    const { random, command } = this;
    const { flags, token, name } = argument;
    if (flags.includes('optional') && random.below(1 + weightOf(argument)) === 0) return [];
    const isRepeated = flags.includes('multiple');
    const count = isRepeated ? (this.announced ?? random.pick([1, 1, 2, 3])) : 1;
    // XREADGROUP has as many IDs as keys.
    if (isRepeated) this.announced = command.name === 'XREADGROUP' && name === 'key' ? count : undefined;
    return Array.from({ length: count }).flatMap((_, index) => {
      const hasToken = token !== undefined && (index === 0 || flags.includes('multiple_token'));
      return [...(hasToken ? [token] : []), ...this.valueOf(argument)];
    });
  }

  private valueOf({ name, type, children }: Argument): string[] {
    if (type === 'pure-token') return [];
    if (type === 'oneof')
      return this.wordsOf(this.random.pick(children.flatMap((child) => Array(weightOf(child)).fill(child))));
    if (type === 'block') return children.flatMap((child) => this.wordsOf(child));
    if (type === 'key') return [this.key()];
    if (!COUNTER.test(name)) return [this.pick(this.choicesFor(name, type))];
    this.announced = this.random.pick([1, 1, 2]);
    return [String(this.announced)];
  }

  private choicesFor(name: string, type: string): readonly string[] {
    const { command, surroundings } = this;
    const { dumps, sparePort, hasShortTtls } = surroundings;
    if (name === 'host') return ['127.0.0.1'];
    if (name === 'port') return [String(sparePort)];
    if (name === 'timeout') return ['5000'];
    if (name === 'serialized-value') return [command.name.startsWith('FUNCTION') ? dumps.functions : dumps.value];
    if (command.name === 'XREADGROUP' && name === 'id') return ['>', '>', '0'];
    if (command.name.endsWith('BYLEX') && type === 'string')
      return name === 'min' ? ['-', '[b', '(c'] : ['+', '[c', '(b'];
    const listed = VALUES.find(([pattern]) => pattern.test(`${command.group}:${name}`));
    if (listed) return listed[1];
    const short = hasShortTtls ? [SHORT_TTL_MS, SHORT_TTL_MS] : [9_000_000, 8_000_000];
    if (name === 'seconds') return ['9000', '8000', '7000', '0', '-1'];
    if (name === 'milliseconds' || name === 'ttl') return [...short, 7_000_000, 0].map(String);
    if (name === 'unix-time-seconds') return ['9000000000', '8000000000', '1'];
    if (name === 'unix-time-milliseconds') return ['9000000000000', '8000000000000', '1'];
    if (type === 'integer') return INTEGERS;
    return type === 'double' ? ['0', '1', '0.1', '-2.5', '3', '1e17'] : TEXTS;
  }
}
