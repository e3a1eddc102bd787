import VERSION from 'package:version';
import {
  Argument,
  Command,
  type CommandUnknownOpts,
  InvalidArgumentError,
  type OptionValues,
} from '@commander-js/extra-typings';
import * as local from './commands/local.js';
import * as operations from './commands/operations.js';
import * as recovery from './commands/recovery.js';
import { describeCommands, exitStatusHelp, HELP_OPTION, JSON_OPTION, Subcommand } from './commands/subcommand.js';
import { completionScript, type Shell } from './completion/run.js';
import { type JsonOption, PROGRAM, SHORT, UsageError } from './shared/command.js';
import { colored, print, printResult, WIDTH } from './shared/terminal.js';

/** Maps options such as `--help` to the commands that they stand for. Applies only to the first argument. */
const COMMAND_OPTIONS: Readonly<Record<string, string>> = {
  '-h': 'help',
  '--help': 'help',
  '-v': 'version',
  '--version': 'version',
};

/** The commands to suggest for the names that other tools use. */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  'status --all-namespaces': ['list', 'ls', 'get'],
  status: ['describe', 'health', 'info', 'show'],
  switchover: ['failover'],
  cli: ['connect', 'exec', 'shell', 'redis-cli', 'valkey-cli'],
  diff: ['plan'],
  synth: ['build', 'generate', 'render', 'template'],
  validate: ['check', 'lint'],
  init: ['create', 'new'],
};

/** The root command. Parsing a command line with it runs the selected subcommand, which sets `process.exitCode`. */
export const program = new Command(PROGRAM)
  .description('Redis or Valkey with Sentinel, as Kubernetes manifests')
  .usage('[COMMAND] [ARGUMENTS]')
  .enablePositionalOptions()
  .addHelpOption(HELP_OPTION)
  .exitOverride()
  // main.ts prints the errors, because they may have to be JSON.
  .configureOutput({ writeOut: print, outputError: () => {}, getOutHasColors: () => true })
  .configureHelp({
    helpWidth: WIDTH,
    styleTitle: (title) => colored('bold', title),
    subcommandTerm: (command) => command.name(),
    optionDescription: ({ description }) => description,
  });

/** All commands, in the order in which the help lists them. */
export const COMMANDS = program.commands as readonly Subcommand[];

program.commandsGroup('Everyday commands:');
add(local.initCommand, () => import('./init/run.js'));
add(local.synthCommand, () => import('./synth/run.js'));
add(local.diffCommand, () => import('./diff/run.js'));
add(operations.verifyCommand, () => import('./verify/run.js'));
add(operations.statusCommand, () => import('./status/run.js'));
add(local.clientCommand, () => import('./client/run.js'));
add(operations.cliCommand, () => import('./cli/run.js'));

program.commandsGroup('Topology files:');
add(local.explainCommand, () => import('./explain/run.js'));
add(local.validateCommand, () => import('./validate/run.js'));
add(local.convertCommand, () => import('./convert/run.js'));
add(local.rehearseCommand, () => import('./rehearse/run.js'));

program.commandsGroup('Maintenance:');
add(operations.switchoverCommand, () => import('./switchover/run.js'));
add(operations.resizeCommand, () => import('./resize/run.js'));
add(operations.rotateCommand, () => import('./rotate/run.js'));
add(operations.revokeCommand, () => import('./revoke/run.js'));
add(operations.pruneCommand, () => import('./prune/run.js'));

program.commandsGroup('Troubleshooting and backups:');
add(operations.diagnoseCommand, () => import('./diagnose/run.js'));
add(recovery.recoverCommand, () => import('./recover/run.js'));
add(recovery.backupCommand, () => import('./backup/run.js'));
add(recovery.backupsCommand, () => import('./backups/run.js'));
add(recovery.restoreCommand, () => import('./restore/run.js'));

program.commandsGroup('Migration and standby sites:');
add(recovery.cutoverCommand, () => import('./cutover/run.js'));
add(recovery.promoteCommand, () => import('./promote/run.js'));
add(recovery.followCommand, () => import('./follow/run.js'));

program.commandsGroup('Other commands:');
add(local.monitoringCommand, () => import('./monitoring/run.js'));
add(local.exportProgramsCommand, () => import('./programs/export.js'));
add(operations.verifyProgramsCommand, () => import('./programs/verify.js'));

const completion = new Subcommand('completion', {
  summary: 'Prints a shell completion script',
  usage: 'bash|zsh|fish',
  notes: [],
  examples: [
    { command: 'completion bash > ~/.local/share/bash-completion/completions/cdk8s-redis-sentinel', meaning: 'bash' },
    { command: 'completion zsh > ~/.zfunc/_cdk8s-redis-sentinel', meaning: 'zsh' },
    { command: 'completion fish > ~/.config/fish/completions/cdk8s-redis-sentinel.fish', meaning: 'fish' },
  ],
}).addArgument(new Argument('<shell>').choices(['bash', 'zsh', 'fish']));
add(completion, async () => ({ run: printCompletion }));

const helpTopic = new Argument('[command]');
const help = new Subcommand('help', {
  summary: 'Shows how to use a command',
  usage: '[COMMAND]',
  notes: [],
  examples: [{ command: 'help status', meaning: 'the same as status --help' }],
}).addArgument(helpTopic);
add(help, async () => ({ run: printHelp }));

const version = new Subcommand('version', {
  summary: 'Prints the version',
  usage: '[--json]',
  notes: ['Also: --version, -v.'],
  examples: [],
});
add(version, async () => ({ run: printVersion }));
helpTopic.choices(COMMANDS.map((command) => command.name()));

/**
 * Returns the command line with the command's name as its first word. If the first word is an option or a path, the
 * command is `synth`.
 * @throws UsageError if an argument is empty, an option precedes the command, or the command has another tool's name
 */
export function withCommandName(words: readonly string[]): string[] {
  const [first = 'help', ...others] = words;
  // The arguments after `--` belong to redis-cli, which accepts empty strings.
  if (words.find((word) => word === '' || word === '--') === '') throw new UsageError('An argument is empty.');
  const meant = Object.keys(SYNONYMS).find((command) => SYNONYMS[command]?.includes(first));
  if (meant) throw new UsageError(`Unknown command '${first}'. Did you mean ${meant}?`);
  if (!/^-|[./]/.test(first)) return [first, ...others];
  const name = COMMAND_OPTIONS[first];
  if (name) return [name, ...others];
  const late = others.find((word) => COMMANDS.some((command) => command.name() === word));
  if (late && first.startsWith('-')) throw new UsageError(`Put the command '${late}' before its options.`);
  return ['synth', ...words];
}

/** The module that implements a command. If `run` returns a number, that number is the exit code. */
interface Implementation<Args extends unknown[], Options> {
  readonly run: (...args: [...Args, Options & JsonOption]) => unknown;
}

/** Registers a command. Its implementation is loaded only when the command runs, to keep the CLI's startup fast. */
function add<Args extends unknown[], Options extends OptionValues>(
  command: Command<Args, Options>,
  load: () => NoInfer<Promise<Implementation<Args, Options>>>,
): void {
  command.copyInheritedSettings(program).addOption(JSON_OPTION);
  refuseDoubtfulValues(command);
  command.action(async () => {
    const { run }: Implementation<Args, Options> = await load();
    const status = await run(...command.processedArgs, command.opts());
    if (typeof status === 'number') process.exitCode = status;
  });
  program.addCommand(command);
}

/**
 * Makes a command refuse option values that are empty, repeated, or look like another option. Commander accepts them,
 * so `--context=$UNSET` would select the current cluster, and `--output $UNSET --stdout` would write files.
 */
function refuseDoubtfulValues(command: CommandUnknownOpts): void {
  for (const option of command.options.filter(({ required }) => required)) {
    const { parseArg } = option;
    option.argParser((value, previous: unknown) => {
      if (value === '' || value.startsWith('-')) throw new InvalidArgumentError('The option needs a value.');
      // kubectl reads `-n=shop` as `-n shop`, but Commander keeps the equals sign.
      if (option.short && value.startsWith('='))
        throw new InvalidArgumentError(`Write '${option.short} ${value.slice(1)}'.`);
      const isRepeated = command.getOptionValueSource(option.attributeName()) === 'cli';
      if (isRepeated && !Array.isArray(previous)) throw new InvalidArgumentError('The option can be used only once.');
      return parseArg ? parseArg(value, previous) : value;
    });
  }
}

function printCompletion(shell: Shell, { json }: JsonOption): void {
  const script = completionScript(shell, describeCommands(COMMANDS));
  printResult(json, { shell, script }, script.trimEnd());
}

function printHelp(name: string | undefined, { json }: JsonOption): void {
  const command = COMMANDS.find((each) => each.name() === name);
  const note = `${SHORT} is short for ${PROGRAM}. The default command is synth. Every command accepts --json.`;
  const text = command?.helpInformation() ?? `${program.helpInformation()}\n${note}\n\n${exitStatusHelp()}`;
  printResult(json, describeCommands(command ? [command] : COMMANDS), text);
}

function printVersion({ json }: JsonOption): void {
  printResult(json, { version: VERSION, node: process.version }, VERSION);
}
