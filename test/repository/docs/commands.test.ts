import { spawnSync } from 'node:child_process';
import { Command } from '@commander-js/extra-typings';
import { transformSync } from 'esbuild';
import { assert, expect, it } from 'vitest';
import { COMMANDS, withCommandName } from '../../../src/cli/program.js';
import { withCommands } from '../../../tools/docs/commands.js';
import { run } from '../../unit/cli/command.js';
import { BLOCKS, PAGES, RECORDS, read } from './support/pages.js';

const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> };

/** Built-in npm commands that the documentation may mention. */
const OF_NPM = ['audit', 'init', 'ci', 'install', 'pack', 'publish', 'version', 'i'];
/** Scripts that npm runs without `run`. */
const SHORT = ['start', 'test'];

it.each([...PAGES, ...RECORDS])('%s names only npm commands that exist', (page) => {
  const named = [...read(page).matchAll(/\bnpm\s+(?:run\s+(?:-s\s+)?)?([\w:.*…-]+)/g)];
  const unknown = named.filter(([all, name = '']) => {
    const runs = /\bnpm\s+run/.test(all) || SHORT.includes(name);
    return runs ? scripts[name] === undefined : !OF_NPM.includes(name) && name !== '…';
  });
  expect(unknown.map(([all]) => all)).toEqual([]);
});

it.each(BLOCKS.filter(({ language }) => language === 'sh').map((block) => [block.place, block.text]))(
  'the shell commands in %s parse',
  (_, text) => {
    const { status, stderr } = spawnSync('sh', ['-n'], { input: text, encoding: 'utf8' });
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  },
);

it.each(BLOCKS.filter(({ language }) => language === 'js').map((block) => [block.place, block.text]))(
  'the JavaScript of %s parses',
  (_, text) => {
    expect(() => transformSync(text, { loader: 'js', format: 'esm', logLevel: 'silent' })).not.toThrow();
  },
);

it('every code block has a known language', () => {
  const known = [
    'yaml',
    'json',
    'toml',
    'ts',
    'js',
    'sh',
    'text',
    'mermaid',
    'go',
    'python',
    'java',
    'properties',
    'csharp',
    'ruby',
    'php',
  ];
  expect(BLOCKS.filter(({ language }) => !known.includes(language)).map(({ place }) => place)).toEqual([]);
});

/** Every CLI invocation in a shell block, with its arguments. */
const CALLS = BLOCKS.filter(({ language }) => language === 'sh').flatMap(({ place, text }) =>
  [...text.matchAll(/(?<![/_])(?:cdk8s-redis-sentinel|cdkrs|node build\/main\.js) +([^\n<>|&;#]*)/g)].map(
    ([, words = '']) => ({
      place,
      words: words.trim(),
    }),
  ),
);

it.each(CALLS)('$place: cdk8s-redis-sentinel $words has valid arguments', ({ words }) => {
  const [name, ...args] = withCommandName(words.split(/ +/));
  const definition = COMMANDS.find((command) => command.name() === name);
  assert(definition, `There is no command '${name}'.`);
  // Parse with a copy that has no action, so that the command does not run.
  const copy = new Command(name).exitOverride().helpOption(false).option('-h, --help');
  for (const option of definition.options) copy.addOption(option);
  for (const argument of definition.registeredArguments) copy.addArgument(argument);
  expect(() => copy.parse(args, { from: 'user' })).not.toThrow();
});

/** The instance label alone also matches other applications, such as a Helm release of the same name. */
it('destructive commands select only the objects of one topology', () => {
  const calls = PAGES.flatMap((page) => read(page).match(/kubectl (delete|apply[^`\n]* --prune)[^`\n]*/g) ?? []);
  const selecting = calls.filter((call) => / (-l|--selector|--all)\b/.test(call));
  expect(selecting.length).toBeGreaterThan(3);
  const ours = /cdk8s-redis-sentinel\/topology=|name=redis-sentinel,app\.kubernetes\.io\/instance=/;
  expect(selecting.filter((call) => !ours.test(call))).toEqual([]);
});

it('commands that show logs select only the pods of one topology', () => {
  const calls = PAGES.flatMap((page) => read(page).match(/kubectl logs[^`\n]* -l [^`\n]*/g) ?? []);
  expect(calls.length).toBeGreaterThan(3);
  expect(calls.filter((call) => !call.includes('cdk8s-redis-sentinel/topology='))).toEqual([]);
});

it('no page passes the short name to npx, which would download another package', () => {
  expect(PAGES.filter((page) => /npx (-\S+ )*cdkrs/.test(read(page)))).toEqual([]);
});

it('the pages contain CLI commands to check', () => {
  expect(CALLS.length).toBeGreaterThan(10);
});

it('the CLI reference matches the help output', () => {
  const page = read('docs/cli.md');
  const described = JSON.parse(run(['help', '--json']).stdout);
  expect(page, 'run: npm run docs').toBe(withCommands(page, described));
});

/** The kubectl commands that must not select the verification pod, which has no agent and remains after it finishes. */
const OF_ALL_PODS = PAGES.flatMap((page) =>
  [...read(page).matchAll(/kubectl (?:logs [^`\n]*-c agent|wait --for=delete pod)[^`\n]*/g)].map(([call]) => ({
    page,
    call,
  })),
).filter(({ call }) => call.includes('cdk8s-redis-sentinel/topology='));

it.each(OF_ALL_PODS)('$page: $call selects only server and Sentinel pods', ({ call }) => {
  expect(call).toContain('app.kubernetes.io/component in (server,sentinel)');
});

it('the pages contain kubectl commands to check', () => {
  expect(OF_ALL_PODS.length).toBeGreaterThan(3);
});
