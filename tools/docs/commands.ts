import type { CommandDescriptions } from '../../src/cli/commands/subcommand.js';

const PROGRAM = 'cdk8s-redis-sentinel';
const CLUSTER_OPTIONS = ['--namespace', '--context'];
const MARKED = /<!-- commands -->[\s\S]*?<!-- end -->/;

type Option = CommandDescriptions['commonOptions'][number];

/** Returns the page with its command reference regenerated. */
export function withCommands(page: string, described: CommandDescriptions): string {
  if (!MARKED.test(page)) throw new Error('the page has no marks <!-- commands --> and <!-- end -->');
  return page.replace(MARKED, () => `<!-- commands -->\n\n${commandsText(described)}\n\n<!-- end -->`);
}

function commandsText({ commands, commonOptions, exit }: CommandDescriptions): string {
  const cluster =
    commands.find(({ name }) => name === 'status')?.options.filter(({ name }) => CLUSTER_OPTIONS.includes(name)) ?? [];
  const isCluster = (option: Option) =>
    cluster.some((one) => one.name === option.name && one.meaning === option.meaning);
  return [
    table(
      ['command', 'what it does'],
      commands.map(({ name, summary }) => [`[\`${name}\`](#${name})`, summary]),
    ),
    'Every command takes:',
    optionTable(commonOptions),
    'The commands that use the cluster also take:',
    optionTable(cluster),
    table(
      ['exit status', 'meaning'],
      exit.map(({ status, meaning }) => [String(status), meaning]),
    ),
    ...commands.flatMap(({ name, usage, notes, options, examples }) => [
      `### ${name}`,
      fence('text', [[PROGRAM, name, usage].filter((part) => part !== '').join(' ')]),
      ...notes,
      ...(options.every(isCluster) ? [] : [optionTable(options.filter((option) => !isCluster(option)))]),
      ...(examples.length > 0
        ? [
            fence(
              'sh',
              examples.map(({ command, meaning }) => `${PROGRAM} ${command}   # ${meaning}`),
            ),
          ]
        : []),
    ]),
  ].join('\n\n');
}

function optionTable(options: readonly Option[]): string {
  const rows = options.map(({ name, short, value, meaning }) => {
    const spelled = [...(short ? [short] : []), `${name}${value ? ` ${value}` : ''}`];
    return [spelled.map((each) => `\`${each}\``).join(', '), meaning];
  });
  return table(['option', 'meaning'], rows);
}

function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(heads), `|${heads.map(() => '---').join('|')}|`, ...rows.map(line)].join('\n');
}

function fence(language: string, lines: readonly string[]): string {
  return ['```'.concat(language), ...lines, '```'].join('\n');
}
