import { Command, InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { alignColumns } from '../../contract/table.js';
import { EXIT_MEANINGS, PROGRAM } from '../shared/command.js';
import { colored } from '../shared/terminal.js';

interface SubcommandProps {
  /** A one-line description. */
  readonly summary: string;
  /** The synopsis that follows the command's name. */
  readonly usage: string;
  /** Additional paragraphs for the help. */
  readonly notes: readonly string[];
  readonly examples: readonly { readonly command: string; readonly meaning: string }[];
  /** The exit code if the command throws. @default EXIT.failed */
  readonly failure?: number;
}

/** The longest duration that an option accepts: longer than any sensible wait, and far below the limit of `setTimeout`. */
const MAX_SECONDS = 86_400;

export const JSON_OPTION = new Option('--json', 'print the result, or the error, as JSON');
export const HELP_OPTION = new Option('-h, --help', 'show this help');
export const YES = new Option('-y, --yes', 'do not ask for confirmation; required if standard input is not a terminal');

/** The help paragraph that explains the `MANIFESTS` argument. */
export const MANIFESTS_NOTE =
  'MANIFESTS is the output of a cdk8s app or of synth: a file, or a folder such as dist/. If it holds several topologies, select one with dist/:NAME or dist/:NAMESPACE/NAME.';

/** A command's syntax and documentation. The help, the shell completions and docs/cli.md are generated from it. */
export class Subcommand extends Command {
  constructor(
    name: string,
    readonly props: SubcommandProps,
  ) {
    super(name);
    this.summary(props.summary).usage(props.usage);
    this.description([props.summary, ...props.notes].join('\n\n'));
  }

  override helpInformation(): string {
    if (this.getOptionValue('json')) return JSON.stringify(describeCommands([this]), undefined, 2);
    const examples = this.props.examples.map(({ command, meaning }) => `  # ${meaning}\n  ${PROGRAM} ${command}\n`);
    const section = examples.length > 0 ? `${colored('bold', 'Examples:')}\n${examples.join('')}\n` : '';
    return `${super.helpInformation()}\n${section}${exitStatusHelp()}`;
  }
}

export function exitStatusHelp(): string {
  const rows = EXIT_MEANINGS.map(([status, meaning]) => ['', String(status), meaning]);
  return [colored('bold', 'Exit status:'), ...alignColumns(rows)].join('\n');
}

/** Returns the output of `help --json`. */
export function describeCommands(commands: readonly Subcommand[]) {
  return {
    commands: commands.map((command) => {
      const { failure: _, ...docs } = command.props;
      const options = command.options.filter((option) => option !== JSON_OPTION).map(describeOption);
      const operands = command.registeredArguments.map((one) => ({ name: one.name(), choices: one.argChoices }));
      return { name: command.name(), ...docs, operands, options };
    }),
    commonOptions: [JSON_OPTION, HELP_OPTION].map(describeOption),
    exit: EXIT_MEANINGS.map(([status, meaning]) => ({ status, meaning })),
  };
}

export type CommandDescriptions = ReturnType<typeof describeCommands>;

function describeOption({ long = '', short, flags, argChoices, description }: Option) {
  return { name: long, short, value: /<(.*)>/.exec(flags)?.[1], choices: argChoices, meaning: description };
}

/** Creates a command that can access a cluster. */
export function clusterCommand(name: string, props: SubcommandProps) {
  return new Subcommand(name, props)
    .option(
      '-n, --namespace <NAMESPACE>',
      "default: the namespace in the topology's file, else that of the current context",
    )
    .option('--context <CONTEXT>', 'the kubectl context; default: the current context');
}

/** Creates a command that acts on one running topology. */
export function topologyCommand(name: string, props: SubcommandProps) {
  return clusterCommand(name, props).argument('<topology>');
}

export function requestTimeout() {
  const description = 'the timeout of each request to the cluster; raise it for a busy node';
  return new Option('--timeout <TIME>', description).argParser(parseDuration);
}

/** Parses `30`, `30s` or `2m` into milliseconds. */
export function parseDuration(text: string): number {
  const [, amount, unit] = /^(\d+)([sm]?)$/.exec(text) ?? [];
  const seconds = Number(amount) * (unit === 'm' ? 60 : 1);
  if (seconds > 0 && seconds <= MAX_SECONDS) return seconds * 1000;
  throw new InvalidArgumentError('Use a duration between 1s and a day, such as 30s or 2m.');
}

/** Collects the values of an option that can be repeated. */
export function collect(value: string, previous: string[] = []): string[] {
  return [...previous, value];
}
