import type { CommandDescriptions } from '../commands/subcommand.js';
import { PROGRAM, SHORT } from '../shared/command.js';
import { shellQuote } from '../shared/kubectl.js';

export type Shell = 'bash' | 'zsh' | 'fish';
type Command = CommandDescriptions['commands'][number];

/** Generates a shell's completion script from the command definitions. The script is static and never runs the CLI. */
export function completionScript(shell: Shell, { commands, commonOptions }: CommandDescriptions): string {
  const complete = commands.map((command) => ({ ...command, options: [...command.options, ...commonOptions] }));
  return { bash, zsh, fish }[shell](complete);
}

/** Returns the words to complete after a command: its options, and the allowed values of its arguments. */
function wordsOf({ options, operands }: Command): string[] {
  const names = options.flatMap(({ short, name }) => (short ? [short, name] : [name]));
  return [...names, ...(operands[0]?.choices ?? [])];
}

function takesFiles({ operands }: Command): boolean {
  return operands.some(({ name, choices }) => !choices && name !== 'key');
}

function bash(commands: readonly Command[]): string {
  const cases = commands.map((command) => `    ${command.name}) words="${wordsOf(command).join(' ')}" ;;`);
  const values = commands.flatMap(({ name, options }) =>
    options.flatMap((option) =>
      option.choices ? [`    "${name} ${option.name}") words="${option.choices.join(' ')}" ;;`] : [],
    ),
  );
  const files = commands.filter(takesFiles).map(({ name }) => name);
  return `# bash completion of ${PROGRAM}
_cdk8s_redis_sentinel() {
  local current=\${COMP_WORDS[COMP_CWORD]} before=\${COMP_WORDS[COMP_CWORD-1]} words=""
  if [ "$COMP_CWORD" -eq 1 ]; then
    COMPREPLY=($(compgen -W "${commands.map(({ name }) => name).join(' ')}" -- "$current") $(compgen -f -- "$current"))
    return
  fi
  case "\${COMP_WORDS[1]}" in
${cases.join('\n')}
  esac
  case "\${COMP_WORDS[1]} $before" in
${values.join('\n')}
  esac
  COMPREPLY=($(compgen -W "$words" -- "$current"))
  case " ${files.join(' ')} " in
    *" \${COMP_WORDS[1]} "*) COMPREPLY+=($(compgen -f -- "$current")) ;;
  esac
}
complete -o filenames -F _cdk8s_redis_sentinel ${PROGRAM} ${SHORT}
`;
}

function zsh(commands: readonly Command[]): string {
  const described = commands.map(
    ({ name, summary }) => `    ${shellQuote(`${name}:${summary.replaceAll(':', '\\:')}`)}`,
  );
  const cases = commands.map((command) => {
    const specs = command.options.map(({ name, short, value, choices, meaning }) => {
      const names = short ? `{${short},${name}}` : name;
      const valueSpec = value ? `:${value}:${choices ? `(${choices.join(' ')})` : '_files'}` : '';
      return `${names}${shellQuote(`[${meaning.replaceAll(/[[\]]/g, '')}]${valueSpec}`)}`;
    });
    const choices = command.operands[0]?.choices;
    const rest = choices
      ? [shellQuote(`*:word:(${choices.join(' ')})`)]
      : takesFiles(command)
        ? [shellQuote('*:file:_files')]
        : [];
    return `    ${command.name}) _arguments ${[...specs, ...rest].join(' ')} ;;`;
  });
  return `#compdef ${PROGRAM} ${SHORT}
_cdk8s_redis_sentinel() {
  local -a commands
  commands=(
${described.join('\n')}
  )
  if (( CURRENT == 2 )); then
    _describe command commands
    _files
    return
  fi
  local command=$words[2]
  shift words
  (( CURRENT-- ))
  case $command in
${cases.join('\n')}
  esac
}
compdef _cdk8s_redis_sentinel ${PROGRAM} ${SHORT}
`;
}

function fish(commands: readonly Command[]): string {
  const lines = commands.flatMap((command) => {
    const { name, summary, options, operands } = command;
    const when = `-n ${shellQuote(`__fish_seen_subcommand_from ${name}`)}`;
    return [
      `complete -c ${PROGRAM} -n __fish_use_subcommand -a ${name} -d ${shellQuote(summary)}`,
      ...options.map((option) => {
        const short = option.short ? ` -s ${option.short.slice(1)}` : '';
        const value = option.choices ? ` -x -a ${shellQuote(option.choices.join(' '))}` : option.value ? ' -r' : '';
        return `complete -c ${PROGRAM} ${when} -l ${option.name.slice(2)}${short}${value} -d ${shellQuote(option.meaning)}`;
      }),
      ...(operands[0]?.choices
        ? [`complete -c ${PROGRAM} ${when} -f -a ${shellQuote(operands[0].choices.join(' '))}`]
        : []),
    ];
  });
  return `# fish completion of ${PROGRAM}\n${lines.join('\n')}\ncomplete -c ${SHORT} -w ${PROGRAM}\n`;
}
