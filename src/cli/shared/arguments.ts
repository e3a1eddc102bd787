import { nearest } from '../../constructs/schema/nearest.js';
import { type Call, COMMON_OPTIONS, type Command, type Option, UsageError } from './command.js';

export interface ParsedArguments {
  readonly command: Command;
  readonly call: Call;
}

/** Maps options such as `--help` to the commands that they stand for. Applies only to the first argument. */
const COMMAND_OPTIONS: Readonly<Record<string, string>> = {
  '-h': 'help',
  '--help': 'help',
  '-v': 'version',
  '--version': 'version',
};

/** The commands to suggest for the names that other tools use. */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  'status --all': ['list', 'ls', 'get'],
  status: ['describe', 'health', 'info', 'show'],
  switchover: ['failover'],
  cli: ['connect', 'exec', 'shell', 'redis-cli', 'valkey-cli'],
  diff: ['plan'],
  synth: ['build', 'generate', 'render', 'template'],
  validate: ['check', 'lint'],
  init: ['create', 'new'],
};

/**
 * Parses the command line into a command and its arguments.
 * @throws UsageError if the command line is invalid
 */
export function parseArguments(
  words: readonly string[],
  commands: readonly Command[],
  byDefault: Command,
): ParsedArguments {
  const find = (name: string) => commands.find((command) => command.name === name);
  const [first = 'help', ...others] = words;
  const named = find(COMMAND_OPTIONS[first] ?? first);
  if (named) return parseCall(named, others, commands);
  // If the first word is an option or a path, run the default command. Any other word is probably a mistyped command.
  if (first.startsWith('-') || /[./]/.test(first)) return parseCall(byDefault, words, commands);
  const meant = Object.keys(SYNONYMS).find((command) => SYNONYMS[command]?.includes(first));
  if (meant) throw new UsageError(`Unknown command '${first}', did you mean '${meant}'?`);
  const names = commands.map(({ name }) => name);
  throw new UsageError(`Unknown command '${first}'${suggest(first, names) || '.'} Commands: ${names.join(', ')}.`);
}

function parseCall(command: Command, words: readonly string[], commands: readonly Command[]): ParsedArguments {
  const values = new Map<string, string[]>();
  const operands: string[] = [];
  const options = [...command.options, ...COMMON_OPTIONS];
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? '';
    if (word === '--') {
      operands.push(...words.slice(i + 1));
      break;
    }
    if (word === '') throw new UsageError('An argument is empty.');
    if (word === '-' || !word.startsWith('-')) {
      operands.push(word);
      continue;
    }
    const [, name = word, attached] = /^(--[^=]*)=(.*)$/s.exec(word) ?? [];
    const option = options.find((each) => each.name === name || each.short === name);
    if (!option) throw new UsageError(unknownOption(command, name, options, commands));
    if (values.has(option.name) && !option.repeatable) throw new UsageError(`${name} can be used only once.`);
    if (option.value === undefined) {
      if (attached !== undefined) throw new UsageError(`${name} takes no value, got '${attached}'`);
      values.set(option.name, ['']);
    } else {
      const value = optionValue(option, name, attached, () => words[++i]);
      values.set(option.name, [...(values.get(option.name) ?? []), value]);
    }
  }
  const json = values.has('--json');
  const help = commands.find(({ name }) => name === 'help');
  if (values.has('--help') && help) return { command: help, call: callOf([command.name], new Map(), json) };
  checkOperands(command, operands);
  return { command, call: callOf(operands, values, json) };
}

function optionValue(
  option: Option,
  typed: string,
  attached: string | undefined,
  next: () => string | undefined,
): string {
  const value = attached ?? next();
  const { value: what = '', example = option.choices?.[0] ?? what, choices } = option;
  if (!value || (attached === undefined && value.startsWith('-'))) {
    throw new UsageError(`${typed} needs a value (${what}), for example ${typed} ${example}`);
  }
  if (choices && !choices.includes(value)) {
    throw new UsageError(`${typed} must be one of ${choices.join(', ')}, got '${value}'${suggest(value, choices)}`);
  }
  return value;
}

function checkOperands(
  { name, usage, operands: { kind, min, max, choices } }: Command,
  provided: readonly string[],
): void {
  const how = `usage: ${name}${usage === '' ? '' : ` ${usage}`}`;
  if (provided.length > max) {
    const takes = max === 0 ? 'takes no arguments' : max === 1 ? `takes one ${kind}` : `takes at most ${max}`;
    throw new UsageError(`${name} ${takes}, got ${provided.join(' ')}; ${how}`);
  }
  if (provided.length < min) throw new UsageError(`${name} needs a ${kind}; ${how}`);
  const wrong = choices && provided.find((word) => !choices.includes(word));
  if (wrong !== undefined && choices) {
    throw new UsageError(`${name} accepts ${choices.join(', ')}, got '${wrong}'${suggest(wrong, choices)}`);
  }
}

function callOf(operands: readonly string[], provided: ReadonlyMap<string, readonly string[]>, json: boolean): Call {
  return {
    operands,
    json,
    value: (name) => provided.get(name)?.at(-1),
    values: (name) => provided.get(name) ?? [],
    has: (name) => provided.has(name),
  };
}

function unknownOption(
  { name: command }: Command,
  typed: string,
  options: readonly Option[],
  commands: readonly Command[],
): string {
  const names = options.flatMap(({ short, name }) => (short ? [short, name] : [name]));
  const suggestion = suggest(typed, [...names, ...Object.keys(COMMAND_OPTIONS)]);
  const others = commands.filter((each) => each.options.some(({ name, short }) => typed === name || typed === short));
  const elsewhere =
    suggestion === '' && others.length > 0 ? ` It belongs to ${others.map(({ name }) => name).join(', ')}.` : '';
  return `Unknown option '${typed}'${suggestion || '.'}${elsewhere} Options of ${command}: ${names.join(', ')}.`;
}

/** Returns `, did you mean '…'?` if a known word is close to the typed one, and otherwise an empty string. */
export function suggest(typed: string, known: readonly string[]): string {
  const suggestion = nearest(typed, known);
  return suggestion ? `, did you mean '${suggestion}'?` : '';
}
