import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { encode } from '../../../src/cli/shared/yaml.js';

/** Strings that a YAML parser could read as another type or with different content. */
const MISREAD = [
  ...['', ' ', '~', 'null', 'y', 'No', 'yes', 'on', 'OFF', 'true', 'False'],
  ...['0', '1', '-1', '1.5', '.5', '1.', '1e3', '1E5', '0x1F', '017', '0o17', '0b11', '1_000', '12:30', '12:30:45'],
  // Go parses these as numbers.
  ...['9e_1', '9E0_', '+_1', '0o_7'],
  ...['2026-01-01', '.inf', '.nan', '-', '- a', '? b', ': c', 'a: b', 'a:', 'a #b', '#b', '*x', '&x', '!x', '%x', '@x'],
  ...[
    '`x`',
    '{a}',
    '[a]',
    '| x',
    '> x',
    '{"a":"it\'s"}',
    `both ' and "`,
    'a\\b',
    'a\tb',
    '\ta',
    'a ',
    ' a',
    '---',
    '...',
  ],
  ...['a\n', 'a\nb', '\na\n', 'a\n\n', ' a\nb\n', 'a \nb\n', 'a\r\nb\r\n', 'a\n---\nb\n', '# comment\nx\n'],
  ...['é\nb\n', '😀', '\u0001', 'a'.repeat(500), `${'a b '.repeat(100)}c`, `${'a b '.repeat(100)}\nc\n`],
];

const data = Object.fromEntries(MISREAD.map((text, i) => [`k${i}`, text]));
const CONFIG_MAP = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'texts' }, data };

test('a YAML 1.1 parser reads every string back unchanged as a value, list item and key', () => {
  const objects = [CONFIG_MAP, { list: MISREAD }, Object.fromEntries(MISREAD.map((text) => [text, text]))];
  const documents = parseAllDocuments(encode(objects).toString(), { version: '1.1' });
  expect(documents.map((document) => document.toJS())).toEqual(objects);
});

const hasKubectl = spawnSync('kubectl', ['version', '--client']).status === 0;

test.skipIf(!hasKubectl)('kubectl reads every string back unchanged', () => {
  const { stdout, stderr } = spawnSync('kubectl', ['label', '--local', '-f', '-', 'read=true', '-o', 'json'], {
    input: encode([CONFIG_MAP]),
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  expect(JSON.parse(stdout).data).toEqual(data);
});

test('quotes only when needed, writes scripts as blocks, and folds no lines', () => {
  const shared = { cpu: '50m' };
  const long = 'word '.repeat(60).trim();
  const object = { a: ['1abc', '10.0.0.1', '5Gi', '1-2'], long, script: 'if x\n  y\n', one: shared, two: shared };
  expect(encode([object, object]).toString().split('---\n')[1]).toBe(
    `a:
  - 1abc
  - 10.0.0.1
  - 5Gi
  - 1-2
long: ${long}
script: |
  if x
    y
one:
  cpu: 50m
two:
  cpu: 50m
`,
  );
});
