import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { allKeys, explain } from '../../../src/cli/explain/run.js';
import { topologyText } from '../../../src/cli/init/run.js';
import { ReadContext } from '../../../src/constructs/schema/read-context.js';
import { topologyKeys } from '../../../src/constructs/topology/props.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { contents, folderWith, HOME, MAIN, run } from './command.js';

const ONE = 'memory: 1Gi\nname: one\n';

function runWithInput(words: readonly string[], input: string, cwd = folderWith()) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [MAIN, ...words], {
    cwd,
    input,
    encoding: 'utf8',
  });
  return { status, stdout, stderr, cwd };
}

test('synth - reads standard input and gives the same output as for a file', () => {
  const { status, cwd } = runWithInput(['synth', '-'], ONE);
  expect(status).toBe(0);
  const file = folderWith({ 'one.yaml': ONE });
  run(['synth', 'one.yaml'], { cwd: file });
  expect(contents(join(cwd, 'dist'))).toEqual(contents(join(file, 'dist')));
});

test.each<[string, string, RegExp]>([
  ['without a name', 'memory: 1Gi\n', /^<stdin>:1:1: 'name' must be set if the topology is read from standard input/],
  ['with a validation error', 'name: one\nserverz: 3\n', /^<stdin>:2:1: 'serverz' is unknown here/],
  [
    'that is too large',
    `# ${'x'.repeat(70_000)}`,
    /^<stdin>: a topology must be at most 64 KiB, but standard input is larger\n$/,
  ],
])('standard input %s is rejected', (_, input, message) => {
  for (const command of ['synth', 'validate']) {
    const { status, stderr, cwd } = runWithInput([command, '-'], input);
    expect(stderr).toMatch(message);
    expect(status).toBe(1);
    expect(contents(cwd)).toEqual({});
  }
});

test('synth --stdout prints all objects as one stream and writes no files', () => {
  const cwd = folderWith({ 'charts/one.yaml': ONE, 'charts/two.yaml': 'profile: cache\n' });
  const { status, stdout } = run(['synth', '--stdout'], { cwd });
  expect(status).toBe(0);
  expect(Object.keys(contents(cwd))).toEqual(['charts/one.yaml', 'charts/two.yaml']);
  run(['synth'], { cwd });
  const of = (text: string) => parseAllDocuments(text, { version: '1.1' }).map((document) => document.toJS());
  const inAnyOrder = (objects: readonly unknown[]) => objects.map((object) => JSON.stringify(object)).sort();
  const written = inAnyOrder(Object.values(contents(join(cwd, 'dist'))).flatMap(of));
  expect(inAnyOrder(of(stdout))).toEqual(written);
  const { kind, items } = JSON.parse(run(['synth', '--stdout', '--json'], { cwd }).stdout);
  expect({ kind, items: inAnyOrder(items) }).toEqual({ kind: 'List', items: written });
});

test('synth --json reports the change to each topology', () => {
  const cwd = folderWith({ 'one.yaml': ONE });
  const { files } = JSON.parse(run(['synth', 'one.yaml', '--json'], { cwd }).stdout);
  expect(files).toEqual([{ name: 'one', path: 'dist/one', change: 'new' }]);
});

test('validate accepts a valid topology and writes no files', () => {
  const cwd = folderWith({ 'charts/one.yaml': ONE });
  expect(run(['validate'], { cwd })).toEqual({ status: 0, stdout: "charts/one.yaml: 'one' is valid\n", stderr: '' });
  expect(Object.keys(contents(cwd))).toEqual(['charts/one.yaml']);
});

test('validate reports the same errors as synth', () => {
  const cwd = folderWith({ 'x.yaml': 'servers: 2\nprofile: strickt\n', 'y.yaml': 'memory: 1\n' });
  const validated = run(['validate', 'x.yaml', 'y.yaml'], { cwd });
  expect(validated).toEqual(run(['synth', 'x.yaml', 'y.yaml'], { cwd }));
  expect(validated.status).toBe(1);
  const { status, stdout, stderr } = run(['validate', 'x.yaml', '--json'], { cwd });
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
  const { valid, problems } = JSON.parse(stdout);
  expect(valid).toBe(false);
  expect(problems[0]).toMatchObject({ file: 'x.yaml', position: { line: 1, column: 10 } });
});

test('init writes a valid topology with a schema reference for editors', () => {
  const cwd = folderWith({ 'charts/.keep': '' });
  expect(run(['init'], { cwd }).stdout).toMatch(/^charts\/topology\.yaml new\n/);
  expect(run(['validate'], { cwd })).toMatchObject({ status: 0, stderr: '' });
  const [schema] = readFileSync(join(cwd, 'charts/topology.yaml'), 'utf8').split('\n');
  expect(schema).toBe('# yaml-language-server: $schema=../node_modules/cdk8s-redis-sentinel/docs/topology.schema.json');
  expect(topologyText(join(HOME, 'charts/x.yaml'), HOME)).toMatch(
    /^# yaml-language-server: \$schema=\.\.\/docs\/topology\.schema\.json\n/,
  );
});

test.each([
  ['shop', {}, 'shop.yaml'],
  ['shop', { 'charts/.keep': '' }, 'charts/shop.yaml'],
  ['shop.yaml', { 'charts/.keep': '' }, 'shop.yaml'],
  ['caches/shop.yml', {}, 'caches/shop.yml'],
])('init %s with the files %j writes %s', (given, files, written) => {
  const cwd = folderWith(files);
  expect(run(['init', given], { cwd })).toMatchObject({ status: 0, stderr: '' });
  expect(Object.keys(contents(cwd))).toEqual([...Object.keys(files), written].sort());
});

test.each([
  ['charts/shop.yaml', ['charts/_base.yaml'], ['extends: _base.yaml']],
  ['charts/prod/shop.yaml', ['charts/_base.yaml'], ['extends: ../_base.yaml']],
  ['charts/prod/shop.yaml', ['charts/_base.yaml', 'charts/prod/_env.yaml'], ['extends: _env.yaml']],
])('init %s extends the nearest of %j, and overrides nothing', (file, bases, expected) => {
  const cwd = folderWith(Object.fromEntries(bases.map((base) => [base, 'profile: durable\n'])));
  expect(run(['init', file], { cwd })).toMatchObject({ status: 0, stderr: '' });
  expect(readFileSync(join(cwd, file), 'utf8').match(/^\w.*/gm)).toEqual(expected);
});

test("init pins the engine's version", () => {
  expect(topologyText('x.yaml', HOME)).toMatch(/^engine: \{ redis: "\d+\.\d+\.\d+" \}$/m);
});

test('init lists several base files as comments', () => {
  const cwd = folderWith({ 'charts/_large.yaml': 'memory: 2Gi\n', 'charts/_small.yaml': 'memory: 256Mi\n' });
  run(['init', 'shop'], { cwd });
  expect(readFileSync(join(cwd, 'charts/shop.yaml'), 'utf8')).toContain('#extends: _large.yaml\n#extends: _small.yaml');
});

test('init rejects an invalid topology name', () => {
  const cwd = folderWith();
  const { status, stderr } = run(['init', 'My_Shop'], { cwd });
  expect({ status, stderr }).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/^My_Shop\.yaml:\d+:\d+: 'name' must/),
  });
  expect(contents(cwd)).toEqual({});
});

test('a folder argument selects the topologies in it', () => {
  const cwd = folderWith({ 'charts/one.yaml': ONE, 'more/two.yaml': 'memory: 1Gi\n', 'more/notes.md': '' });
  expect(run(['validate', 'charts', 'more'], { cwd }).stdout).toBe(
    "charts/one.yaml: 'one' is valid\nmore/two.yaml: 'two' is valid\n",
  );
  run(['synth'], { cwd });
  expect(run(['synth', 'more'], { cwd }).stdout).toBe('dist/two new\n');
  // Passing charts/ is the same as passing no argument, so obsolete folders are removed.
  expect(run(['synth', './charts/'], { cwd }).stdout).toContain('dist/two removed\n');
});

test('client finds a topology in charts/ by name, regardless of the file name', () => {
  const cwd = folderWith({ 'charts/caches.yaml': ONE, 'charts/wrong.yaml': 'a: b' });
  const { status, stdout } = run(['client', 'one'], { cwd });
  expect(status).toBe(0);
  expect(stdout).toBe(run(['client', 'charts/caches.yaml'], { cwd }).stdout);
});

test('init overwrites a file only with --force', () => {
  const cwd = folderWith({ 'shop.yaml': 'mine' });
  const { status, stderr } = run(['init', 'shop.yaml'], { cwd });
  expect({ status, stderr }).toEqual({
    status: 1,
    stderr: 'error: shop.yaml already exists. Choose another file, or use --force to overwrite it.\n',
  });
  expect(contents(cwd)).toEqual({ 'shop.yaml': 'mine' });
  expect(run(['init', 'shop.yaml', '--force'], { cwd }).status).toBe(0);
  expect(run(['validate', 'shop.yaml'], { cwd }).status).toBe(0);
});

const comments = topologyText('x.yaml', HOME)
  .split('\n')
  .filter((line) => /^#\w/.test(line));

test.each(comments)('the line %s from init is valid when uncommented', (comment) => {
  const line = comment.slice(1);
  const word = line.slice(0, line.indexOf(':'));
  const text = topologyText('x.yaml', HOME)
    .split('\n')
    .filter((each) => !each.startsWith(`${word}:`))
    .map((each) => (each === comment ? line : each))
    .join('\n');
  expect(parseTopology('x.yaml', text).props).toHaveProperty(word);
});

test.each(allKeys())('the example of explain %s is valid', (key) => {
  const [document] = parseAllDocuments(explain(key).example);
  const reading = ReadContext.begin();
  topologyKeys.read((document as { toJS(): unknown }).toJS(), reading);
  expect(reading.errors).toEqual([]);
});

test("explain prints a key's type, default, description, example and nested keys", () => {
  const { stdout } = run(['explain', 'failover.downAfter']);
  expect(stdout).toBe(`failover.downAfter: The time without a reply after which a Sentinel considers a server down.

  type     a duration: a whole number of ms, s, m or h
  default  3s (\`1s\` with the cache profile)
  example  failover: { downAfter: 3s }
`);
  const { keys, required } = JSON.parse(run(['explain', 'persistence', '--json']).stdout);
  expect(required).toBe(false);
  expect(keys).toContainEqual({
    key: 'persistence.appendOnly',
    meaning: 'Logs every write to an append-only file (AOF).',
  });
});

test('explain covers the keys of list items', () => {
  const { keys, type } = JSON.parse(run(['explain', 'auth.users', '--json']).stdout);
  expect(keys).toContainEqual({ key: 'auth.users.keys', meaning: expect.any(String) });
  expect(type).toBe('a list, each with nested keys');
  expect(run(['explain', 'auth.users.keys']).stdout).toContain('users: [{ name: shop, keys: ');
});

test('explain without a key lists all top-level keys', () => {
  const { stdout } = run(['explain']);
  for (const word of Object.keys(topologyKeys.entries)) expect(stdout).toMatch(new RegExp(`^  ${word} `, 'm'));
});

test('Ctrl-C during synth leaves no partial output', async () => {
  const cwd = folderWith();
  const files = Array.from({ length: 30 }, (_, i) => `t${i}.yaml`);
  for (const file of files) writeFileSync(join(cwd, file), 'memory: 1Gi\n');
  const child = spawn(process.execPath, [MAIN, 'synth', ...files], { cwd, stdio: 'ignore' });
  const ended = once(child, 'exit');
  // Wait until synth has started to write, so that the signal interrupts it.
  while (!readdirSync(cwd).includes('dist') || readdirSync(join(cwd, 'dist')).length === 0) {
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
  child.kill('SIGINT');
  await ended;
  const left = readdirSync(join(cwd, 'dist'));
  expect(left.filter((name) => name.startsWith('.'))).toEqual([]);
  expect([0, 30]).toContain(left.length);
});
