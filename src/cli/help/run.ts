import { COMMON_OPTIONS, type Command, type Option, PROGRAM, SHORT } from '../shared/command.js';
import { EXIT_MEANINGS } from '../shared/exit-codes.js';
import { wrapped } from '../shared/print.js';
import { colored } from '../shared/terminal.js';

/** The maximum line width of the help, in characters. */
export const WIDTH = 100;

export function overviewHelp(commands: readonly Command[]): string {
  const rows = commands.map(({ name, summary }) => [name, summary] as const);
  return [
    `${PROGRAM}: Redis or Valkey with Sentinel, as Kubernetes manifests`,
    '',
    `${heading('Usage:')} ${PROGRAM} [COMMAND] [ARGUMENTS]`,
    `       ${PROGRAM} COMMAND --help`,
    '',
    ...columns(rows),
    '',
    `${SHORT} is short for ${PROGRAM}. The default command is synth. Every command accepts --json.`,
    '',
    heading('Exit status:'),
    ...exitStatus(),
  ].join('\n');
}

export function helpOf(command: Command): string {
  const { name, summary, usage, notes, options, examples } = command;
  return [
    `${summary}`,
    '',
    `${heading('Usage:')} ${PROGRAM} ${[name, usage].filter((part) => part !== '').join(' ')}`,
    ...notes.flatMap((note) => ['', ...wrapped(note, WIDTH)]),
    '',
    heading('Options:'),
    ...columns([...options, ...COMMON_OPTIONS].map((option) => [optionText(option), option.meaning] as const)),
    ...(examples.length === 0 ? [] : ['', heading('Examples:')]),
    ...examples.flatMap(({ command: line, meaning }) => [`  # ${meaning}`, `  ${PROGRAM} ${line}`]),
    '',
    heading('Exit status:'),
    ...exitStatus(),
  ].join('\n');
}

function heading(text: string): string {
  return colored('bold', text);
}

/** Formats an option as `-n, --namespace NAMESPACE`. */
function optionText({ name, short, value }: Option): string {
  return `${short ? `${short}, ` : ''}${name}${value ? ` ${value}` : ''}`;
}

function exitStatus(): string[] {
  return columns(EXIT_MEANINGS.map(([code, meaning]) => [String(code), meaning] as const));
}

function columns(rows: readonly (readonly [string, string])[]): string[] {
  const width = Math.max(...rows.map(([left]) => left.length));
  return rows.flatMap(([left, right]) => {
    const [first = '', ...rest] = wrapped(right, WIDTH - width - 4);
    return [`  ${left.padEnd(width)}  ${first}`, ...rest.map((line) => `${' '.repeat(width + 4)}${line}`)];
  });
}
