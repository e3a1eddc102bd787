import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { describeCommands } from '../../../src/cli/commands/subcommand.js';
import { COMMANDS as DEFINITIONS } from '../../../src/cli/program.js';
import { PROGRAM, SHORT } from '../../../src/cli/shared/command.js';
import { folderWith, run as runAgain } from './command.js';

const answers = new Map<string, ReturnType<typeof runAgain>>();

/** Runs the CLI. Results are cached unless a working directory is given. */
function run(words: readonly string[], options?: { cwd: string }) {
  if (options) return runAgain(words, options);
  const key = words.join(' ');
  const answer = answers.get(key) ?? runAgain(words);
  answers.set(key, answer);
  return answer;
}

const COMMANDS = describeCommands(DEFINITIONS).commands;
const NAMES = COMMANDS.map(({ name }) => name);

test.each([[], ['help'], ['--help'], ['-h']])('%j lists every command with its summary', (...words) => {
  const { status, stdout, stderr } = run(words);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  for (const { name, summary } of COMMANDS) expect(stdout).toMatch(new RegExp(`^  ${name} +${summary}$`, 'm'));
});

test.each(NAMES)('%s --help prints the usage, options, examples and exit codes', (name) => {
  const command = COMMANDS.find((each) => each.name === name);
  const { status, stdout, stderr } = run([name, '--help']);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(stdout).toContain(`Usage: cdk8s-redis-sentinel ${name}${command?.usage ? ` ${command.usage}` : ''}\n`);
  for (const option of command?.options ?? []) expect(stdout).toContain(option.name);
  for (const example of command?.examples ?? []) expect(stdout).toContain(`cdk8s-redis-sentinel ${example.command}`);
  expect(stdout).toMatch(/Exit status:\n {2}0 /);
  expect(stdout.match(/Exit status/g)).toHaveLength(1);
  expect(run(['help', name]).stdout).toBe(stdout);
});

test('the help lists the everyday commands first, in a group of their own', () => {
  const group = run(['help']).stdout.split('\n\n')[3];
  expect(group).toMatch(/^Everyday commands:\n {2}init .*\n {2}status /s);
  expect(group).not.toContain('cutover');
});

test('all help output fits in 120 columns', () => {
  const lines = ['', ...NAMES].flatMap((name) =>
    run([name, '--help'].filter((word) => word !== '')).stdout.split('\n'),
  );
  expect(lines.filter((line) => line.length > 120)).toEqual([]);
});

test('help --json lists every command and the exit codes', () => {
  const { commands, exit } = JSON.parse(run(['help', '--json']).stdout);
  expect(commands.map(({ name }: { name: string }) => name)).toEqual(NAMES);
  expect(exit).toContainEqual({ status: 64, meaning: 'invalid command line' });
});

test('COMMAND --help --json describes only that command', () => {
  expect(JSON.parse(run(['backup', '--help', '--json']).stdout).commands).toMatchObject([{ name: 'backup' }]);
});

test('every command has a summary, and all except version have an example', () => {
  expect(COMMANDS.filter(({ summary }) => summary === '')).toEqual([]);
  expect(COMMANDS.filter(({ examples }) => examples.length === 0).map(({ name }) => name)).toEqual(['version']);
});

test('the package installs the short command name that help mentions', async () => {
  const { default: manifest } = await import('../../../package.json', { with: { type: 'json' } });
  expect(manifest.bin).toEqual({ [PROGRAM]: 'build/main.js', [SHORT]: 'build/main.js' });
  expect(run(['help']).stdout).toContain(`${SHORT} is short for ${PROGRAM}`);
});

test('prints the version', async () => {
  const { default: manifest } = await import('../../../package.json', { with: { type: 'json' } });
  expect(run(['--version'])).toEqual({ status: 0, stderr: '', stdout: `${manifest.version}\n` });
  expect(JSON.parse(run(['version', '--json']).stdout)).toEqual({ version: manifest.version, node: process.version });
});

test.each(['help', 'version'])('%s loads no package, so that it starts quickly', (name) => {
  const cwd = folderWith({
    'list.cjs': "process.on('exit', () => console.error(Object.keys(require.cache).join('\\n')));",
  });
  const { stderr } = runAgain([name], { cwd, env: { NODE_OPTIONS: '--require ./list.cjs' } });
  expect(stderr).toContain('build/cli.js');
  expect(stderr).not.toContain('node_modules');
});

test('a usage error is printed as JSON with --json', () => {
  const { status, stdout, stderr } = run(['synth', '--jsn', '--json']);
  expect({ status, stderr }).toEqual({ status: 64, stderr: '' });
  expect(JSON.parse(stdout).error.message).toMatch(/^Unknown option '--jsn'\. Did you mean --json\?/);
});

const completion = (shell: string) => run(['completion', shell]).stdout;

/** Returns the completions that bash offers for these words. */
function offered(...words: string[]): string[] {
  const script = `${completion('bash')}
COMP_WORDS=(cdk8s-redis-sentinel "$@"); COMP_CWORD=$#; _cdk8s_redis_sentinel; printf '%s\\n' "\${COMPREPLY[@]}"`;
  const { stdout, stderr } = spawnSync('bash', ['-c', script, 'bash', ...words], {
    cwd: folderWith({ 'cache.yaml': '' }),
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  return stdout.split('\n').filter((word) => word !== '');
}

test.each<[string[], string[]]>([
  [['st'], ['status']],
  [['ca'], ['cache.yaml']],
  [['synth', '--o'], ['--output']],
  [['synth', 'ca'], ['cache.yaml']],
  [['client', '--format', 'v'], ['values']],
  [['completion', 'f'], ['fish']],
  [['help', 'val'], ['validate']],
])('bash completes %j', (words, expected) => {
  expect(offered(...words)).toEqual(expected);
});

test.each(['zsh', 'fish'])('the %s completion includes every command and option', (shell) => {
  const script = completion(shell);
  for (const { name, options } of COMMANDS) {
    expect(script).toMatch(new RegExp(`\\b${name}\\b`));
    for (const option of options) expect(script).toContain(option.name.slice(2));
  }
});

const JSON_CALLS = [
  ['init', '-'],
  ['init', 'x.yaml'],
  ['validate', 'one.yaml'],
  ['synth', 'one.yaml', '-o', 'out'],
  ['synth', 'one.yaml', '--stdout'],
  ['diff', 'one.yaml'],
  ['explain'],
  ['explain', 'memory'],
  ['client', 'one.yaml'],
  ['convert', 'values.yaml'],
  ['completion', 'fish'],
  ['help'],
  ['version'],
  ['verify', 'no-such.yaml'],
  ['status', 'no-such.yaml'],
  ['diagnose', 'no-such.yaml'],
  ['cutover', 'no-such.yaml'],
  ['backup', 'no-such.yaml'],
  ['backups', 'no-such.yaml'],
  ['restore', 'no-such.yaml'],
  ['resize', 'no-such.yaml'],
  ['revoke', 'no-such.yaml'],
  ['rotate', 'no-such.yaml'],
  ['prune', 'no-such.yaml'],
  ['cli', 'no-such.yaml'],
  ['switchover', 'no-such.yaml'],
  ['promote', 'no-such.yaml'],
  ['follow', 'no-such.yaml'],
  ['recover', 'no-such.yaml'],
  ['verify-programs', 'no-such.yaml'],
  ['export-programs', 'programs'],
  ['monitoring'],
  ['rehearse', 'no-such.yaml'],
];

test.each(JSON_CALLS.map((words) => [words]))('%j --json prints exactly one JSON document', (words) => {
  const cwd = folderWith({ 'one.yaml': 'memory: 1Gi\n', 'values.yaml': 'architecture: replication\n' });
  const { stdout, stderr } = run([...words, '--json'], { cwd });
  expect(stderr).toBe('');
  expect(JSON.parse(stdout)).toBeTypeOf('object');
});

test('the JSON output of every command is tested', () => {
  expect(new Set(JSON_CALLS.map(([name]) => name))).toEqual(new Set(NAMES));
});
