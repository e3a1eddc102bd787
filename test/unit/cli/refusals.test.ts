import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { contents, folderWith, run } from './command.js';

const VALID = { 'charts/one.yaml': 'memory: 1Gi\n' };
const USAGE = /\nTry: cdk8s-redis-sentinel help\n$/;

/** Each case adds invalid files and also changes a valid topology, which must not be written either. */
test.each<[string, Record<string, string | Buffer>, RegExp]>([
  [
    'an unknown key',
    { 'charts/two.yaml': 'serverz: 3\n' },
    /^charts\/two\.yaml:1:1: 'serverz' is unknown here; did you mean 'servers'\?\n$/,
  ],
  [
    'an invalid value',
    { 'charts/two.yaml': 'memory: 1Gi\nservers: 4\n' },
    /^charts\/two\.yaml:2:10: 'servers' must be .*got 4.*\n$/,
  ],
  ['an empty file', { 'charts/two.yaml': '' }, /^charts\/two\.yaml:1:1: the file is empty/],
  [
    'two documents',
    { 'charts/two.yaml': 'memory: 1Gi\n---\nmemory: 1Gi\n' },
    /^charts\/two\.yaml:2:1: a file can contain only one topology/,
  ],
  [
    'UTF-16',
    { 'charts/two.yaml': Buffer.from('\ufeffmemory: 1Gi\n', 'utf16le') },
    /^charts\/two\.yaml: this is not UTF-8 text; save the file as UTF-8\n$/,
  ],
  [
    'Latin-1',
    { 'charts/two.yaml': Buffer.from('# é\nmemory: 1Gi\n', 'latin1') },
    /^charts\/two\.yaml: this is not UTF-8 text/,
  ],
  [
    'a huge file',
    { 'charts/two.yaml': `# ${'x'.repeat(70_000)}\n` },
    /^charts\/two\.yaml: a topology file must be at most 64 KiB, got 69 KiB\. This command does not accept manifests\n$/,
  ],
  ['a folder named like a topology file', { 'charts/two.yaml/x': '' }, /^charts\/two\.yaml: this is a folder/],
  [
    'a duplicate name',
    { 'charts/two.yaml': 'memory: 1Gi\nname: one\n' },
    /^charts\/two\.yaml:2:7: 'name' is 'one' both here and in charts\/one\.yaml:1:1, so both would be written to the folder one\. Rename one of them\.\n$/,
  ],
  [
    'the same name with two extensions',
    { 'charts/one.yml': 'memory: 1Gi\n' },
    /^charts\/one\.yml:1:1: 'name' is 'one' both here and in charts\/one\.yaml:1:1/,
  ],
  [
    'a set of files with several errors',
    { 'charts/three.yaml': 'servers: x\nquorum: y\n', 'charts/two.yaml': 'a: b\n' },
    /^charts\/three\.yaml:1:10: .*\ncharts\/three\.yaml:2:9: .*\ncharts\/two\.yaml:1:1: .*\n$/,
  ],
])('%s is rejected, and dist/ is unchanged', (_, files, message) => {
  const cwd = folderWith(VALID);
  expect(run(['synth'], { cwd }).status).toBe(0);
  writeFileSync(join(cwd, 'dist/extra.txt'), 'mine');
  const before = contents(join(cwd, 'dist'));
  for (const [name, content] of Object.entries(files)) {
    execFileSync('mkdir', ['-p', join(cwd, name, '..')]);
    writeFileSync(join(cwd, name), content);
  }
  writeFileSync(join(cwd, 'charts/one.yaml'), 'memory: 2Gi\n');
  const { status, stdout, stderr } = run(['synth'], { cwd });
  expect(stderr).toMatch(message);
  expect({ status, stdout }).toEqual({ status: 1, stdout: '' });
  expect(contents(join(cwd, 'dist'))).toEqual(before);
});

test.each<[string[], RegExp]>([
  [['synht'], /^Unknown command 'synht'\. Did you mean synth\?\n/],
  [['list'], /^Unknown command 'list'\. Did you mean status --all-namespaces\?\n/],
  [['failover'], /^Unknown command 'failover'\. Did you mean switchover\?\n/],
  [['deploy'], /^Unknown command 'deploy'\n/],
  [['help', 'stats'], /'stats' is invalid for argument 'command'\. Allowed choices are init, .*, version\.\n/],
  [['--ouput', 'x'], /^Unknown option '--ouput'\. Did you mean --output\?\n/],
  [['-n', 'shop', 'status', 'a'], /^Put the command 'status' before its options\.\n/],
  [['synth', '-o=out'], /argument '=out' is invalid\. Write '-o out'\.\n/],
  [['synth', '-x'], /^Unknown option '-x'\n/],
  [['synth', '--watch'], /^Unknown option '--watch'\n/],
  [['--verison'], /^Unknown option '--verison'\n/],
  [['synth', '-o'], /^Option '-o, --output <FOLDER>' argument missing\n/],
  [['synth', '--output='], /^Option '-o, --output <FOLDER>' argument '' is invalid\. The option needs a value\.\n/],
  [['synth', '-o', '--stdout'], /argument '--stdout' is invalid\. The option needs a value\.\n/],
  [['synth', '-o', 'a', '-o', 'b'], /argument 'b' is invalid\. The option can be used only once\.\n/],
  [['synth', '--stdout=yes'], /^Unknown option '--stdout=yes'\n/],
  [['synth', '--stdout', '-o', 'x'], /^Option '--stdout' cannot be used with option '-o, --output <FOLDER>'\n/],
  [['synth', ''], /^An argument is empty\.\n/],
  [
    ['rehearse', '--keep', 'a.yaml', 'b.yaml'],
    /^Too many arguments for 'rehearse'\. Expected 1 argument but got 2: a\.yaml, b\.yaml\.\n/,
  ],
  [['client'], /^Missing required argument 'topology'\n/],
  [['client', 'shop'], /^Unknown topology 'shop'\. Pass a file or one of: one\.\n/],
  [
    ['client', 'charts/one.yaml', '--format', 'vaules'],
    /^Option '--format <FORMAT>' argument 'vaules' is invalid\. Allowed choices are env, json, values, sidecar\.\n/,
  ],
  [
    ['client', 'charts/one.yaml', '--prefix', 'my-cache'],
    /^--prefix must be capital letters, digits and underscores, got 'my-cache'\n/,
  ],
  [['completion', 'fis'], /'fis' is invalid for argument 'shell'\. Allowed choices are bash, zsh, fish\.\n/],
  [
    ['explain', 'persistence.appendonly'],
    /^'persistence\.appendonly' is unknown; did you mean 'persistence\.appendOnly'\?\n/,
  ],
  [['explain', 'replicas'], /^'replicas' is unknown/],
  [
    ['explain', 'persistence.snapshots.size'],
    /^'persistence\.snapshots\.size' is unknown; did you mean 'persistence\.size'\?/,
  ],
  [['explain', 'memory.limit'], /^'memory' has no nested keys, got 'limit'\n/],
])('%j is rejected', (words, message) => {
  const cwd = folderWith(VALID);
  const { status, stdout, stderr } = run(words, { cwd });
  expect(stderr).toMatch(message);
  expect(stderr).toMatch(USAGE);
  expect({ status, stdout }).toEqual({ status: 64, stdout: '' });
  expect(Object.keys(contents(cwd))).toEqual(['charts/one.yaml']);
});

test.each<[string, string[], RegExp]>([
  ['a missing file', ['synth', 'charts/nine.yaml'], /^charts\/nine\.yaml: there is no such file\n$/],
  ['a folder', ['client', 'charts/'], /^charts\/: this is a folder\. Pass the files in it: charts\/\*\.yaml\n$/],
  ['a device', ['synth', '/dev/zero'], /^\/dev\/zero: this is not a regular file\n$/],
  [
    'an output folder that is a file',
    ['synth', '-o', 'charts/one.yaml'],
    /^error: Cannot write the manifests to the folder charts\/one\.yaml: a file with that name exists\n$/,
  ],
  ['a rehearsal of a missing file', ['rehearse', 'nine.yaml'], /^nine\.yaml: there is no such file\n$/],
])('%s is rejected', (_, words, message) => {
  const cwd = folderWith(VALID);
  const { status, stderr } = run(words, { cwd });
  expect(stderr).toMatch(message);
  expect(status).toBe(1);
  expect(Object.keys(contents(cwd))).toEqual(['charts/one.yaml']);
});

test('suggests the output folder in a cdk8s app, and not cdk8s.yaml as a topology file', () => {
  const { status, stderr } = run(['validate'], { cwd: folderWith({ 'cdk8s.yaml': 'app: node main.js\n' }) });
  expect(stderr).toContain("This folder is a cdk8s app. Run 'cdk8s synth', then pass its output folder");
  expect(status).toBe(1);
});

test('reports a missing or empty charts/ folder', () => {
  expect(run(['synth'], { cwd: folderWith() }).stderr).toMatch(
    /^error: The folder charts\/ does not exist\. Pass the topology files/,
  );
  expect(run(['synth'], { cwd: folderWith({ 'charts/readme.md': '' }) }).stderr).toMatch(
    /^error: charts\/ contains no topology/,
  );
});
