import { expect, test } from 'vitest';
import { printable } from '../../../src/cli/shared/terminal.js';
import { FakeKubectl } from './support/fake-kubectl.js';

test.each([
  ['sets the clipboard', '\x1b]52;c;aWQ=\x07', '\\u001b]52;c;aWQ=\\u0007'],
  ['overwrites the line', 'a\r\x1b[Kb', 'a\\u000d\\u001b[Kb'],
  ['hides text', '\x1b[8m\x9b8m', '\\u001b[8m\\u009b8m'],
  ['reverses text', '\u202eab', '\\u202eab'],
])('a sequence that %s is escaped', (_, text, printed) => {
  expect(printable(text)).toBe(printed);
});

test("line breaks, tabs and the CLI's own colours are kept", () => {
  expect(printable('\x1b[31mé\x1b[0m\n\tb')).toBe('\x1b[31mé\x1b[0m\n\tb');
});

test('text from a cluster is escaped in errors, and keeps its value in JSON', async () => {
  const standIn = new FakeKubectl({ get: { err: 'a\x9b2Jb', code: 1 } }, { 'shop.yaml': 'memory: 1Gi\n' });
  const words = ['resize', 'shop.yaml', '--dry-run'];
  expect((await standIn.run(...words)).stderr).toContain('a\\u009b2Jb');
  const { stdout } = await standIn.run(...words, '--json');
  expect(stdout).toContain('a\\u009b2Jb');
  expect(JSON.parse(stdout).error.message).toContain('a\x9b2Jb');
});
