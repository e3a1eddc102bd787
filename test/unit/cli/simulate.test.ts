import { describe, expect, it } from 'vitest';
import { folderWith, run } from './command.js';

const KILLED = ['--fault', 'master killed'];

it('prints the result of a fault with an explanation', () => {
  const { status, stdout, stderr } = run(['simulate', 'strict', ...KILLED, '--seeds', '1..3']);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(stdout).toMatch(/^strict: strict, 3 servers, /);
  expect(stdout).toMatch(/^master killed +0\.\d\d s .* 0 +0 +\d+ +\d\.\d\d s$/m);
  expect(stdout).toMatch(/^ +on a cluster, \d+ runs? +(! )?0\.\d\d s /m);
  expect(stdout).toMatch(/agent-0 detected that its server had exited/);
});

it('compares a file with a profile, as JSON', { tags: 'long' }, () => {
  const folder = folderWith({ 'quick.yaml': 'profile: cache\nservers: 5\nfailover: { downAfter: 500ms }\n' });
  const words = [
    'simulate',
    'quick.yaml',
    '--compare',
    'strict',
    ...KILLED,
    '--fault',
    'node lost',
    '--seeds',
    '1..2',
    '--json',
  ];
  const { status, stdout } = run(words, { cwd: folder });
  const { results } = JSON.parse(stdout) as { results: { topology: string; fault: string; gap: { median: number } }[] };
  expect(status).toBe(0);
  expect(results.map(({ topology, fault }) => [topology, fault])).toEqual([
    ['quick', 'master killed'],
    ['strict', 'master killed'],
    ['quick', 'node of the master crashes'],
    ['strict', 'node of the master crashes'],
  ]);
  const [, , quick, strict] = results;
  expect(quick?.gap.median).toBeLessThan(strict?.gap.median as number);
});

it('--explain prints the events of one run deterministically', () => {
  const words = ['simulate', 'strict', ...KILLED, '--explain', '5'];
  const { stdout } = run(words);
  expect(stdout).toMatch(/FAULT +kills the server of pod 0/);
  expect(run(words).stdout).toBe(stdout);
});

it('--list prints the faults', () => {
  expect(run(['simulate', '--list']).stdout).toMatch(/^node of the master crashes +the master's node loses power/m);
});

describe('rejects', () => {
  it.each([
    [[], 'simulate needs a topology. Pass a file, or one of the profiles strict, durable, default and cache.'],
    [
      ['strikt'],
      "there is no profile 'strikt', did you mean 'strict'? Pass a file, or one of: strict, durable, default, cache",
    ],
    [
      ['strict', '--fault', 'master kiled'],
      "there is no fault 'master kiled', did you mean 'master killed'? Use one of:",
    ],
    [['strict', '--seeds', '5..1'], "--seeds must be a number of seeds, or a range such as 1..100, got '5..1'"],
    [['strict', '--load', '0'], "--load must be a write rate from 1/s to 2000/s, got '0'"],
    [['strict', '--zones', '0'], "Option '--zones <N>' argument '0' is invalid. Use a whole number of at least 1."],
    [
      ['cache', '--fault', 'disk of the master full'],
      "--fault 'disk of the master full' needs an append-only file, and cache has none",
    ],
    [['strict', '--explain', '1'], '--explain prints a single run. Pass one topology and one fault'],
  ])('%j', (words, message) => {
    const { status, stderr } = run(['simulate', ...words]);
    expect(status).toBe(64);
    expect(stderr).toContain(message);
  });

  it('an invalid file, as validate does', () => {
    const folder = folderWith({ 'odd.yaml': 'servers: 4\n' });
    const { status, stderr } = run(['simulate', 'odd.yaml'], { cwd: folder });
    expect(status).toBe(1);
    expect(stderr).toMatch(/^odd\.yaml:1:10: 'servers' must be an odd number of at least 3/);
  });
});
