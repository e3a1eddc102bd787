import { expect, it } from 'vitest';
import { compareResult } from '../../../src/cli/recover/election.js';
import { bestPod } from '../../../src/cli/recover/ranking.js';
import type { CopySummary } from '../../../src/contract/recovery.js';

const at = (offset: number, keys: number, more: Partial<CopySummary> = {}) => ({
  mark: { offset, bytes: 0 },
  keys,
  ...more,
});

const received = (id: string, offset: number, since: number, keys: number) => ({ stream: { id, offset, since }, keys });

it.each<[string, Partial<CopySummary>[], string | undefined]>([
  ['a later copy with fewer keys', [at(1, 9), at(2, 5)], '1'],
  ['a later epoch', [at(9, 9), at(1, 5, { epoch: 4 })], '1'],
  [
    'a torn file that is ahead of a running server',
    [at(1, 5, { stream: { id: 'a', offset: 9 } }), at(2, 5, { damage: 'end' })],
    '1',
  ],
  ['a damaged copy that lacks little', [at(1, 1000), at(2, 1968, { damage: 'inside' })], '1'],
  ['an older copy if the damaged one lacks more', [at(2, 10, { damage: 'inside' }), at(1, 1000)], '1'],
  [
    'the longest of the shortened files without a mark',
    [
      { keys: 5, damage: 'end' },
      { keys: 6, damage: 'end' },
    ],
    '1',
  ],
  ['an older file if one without a mark lacks more', [{ epoch: 4, keys: 5, damage: 'end' }, at(1, 9)], '1'],
  ['the later of two received files', [received('a', 1, 9, 9), received('a', 2, 1, 5)], '1'],
  ['the data from the later source', [received('a', 9, 1, 9), received('b', 1, 2, 5)], '1'],
  [
    'a damaged import instead of the data that it replaced',
    [at(9, 9), { ...received('a', 1, 1, 5), epoch: 4, damage: 'inside' }],
    '1',
  ],
  [
    'a damaged import instead of an earlier one',
    [received('a', 9, 1, 9), { ...received('b', 1, 2, 5), damage: 'inside' }],
    '1',
  ],
  [
    'a damaged copy instead of the data that a restore replaced',
    [at(9, 9, { incarnation: 'a' }), at(1, 5, { incarnation: 'b', epoch: 4, damage: 'inside' })],
    '1',
  ],
  ['no foreign volume', [at(9, 9, { lineage: 'other' }), at(2, 2), at(1, 1)], '1'],
  ['nothing if either volume may be foreign', [at(9, 9, { lineage: 'other' }), at(1, 1)], undefined],
])('recover recommends %s', (_, copies, expected) => {
  const volume = { state: '', server: 'stopped', isWritable: true, epoch: 3, servers: 3, kept: [] } as const;
  const pods = copies.map((copy, index) => ({
    name: `${index}`,
    volume: { ...volume, data: { lineage: 'own', epoch: 3, findings: [], ...copy } },
  }));
  expect([bestPod(pods)?.name, bestPod(pods.toReversed())?.name]).toEqual([expected, expected]);
});

it('recover fails unless the master has the announced keys, or later writes of the same stream', () => {
  const compare = (keys: number, id: string, offset: number, isLive = true) =>
    compareResult(
      'cache-0',
      { keys: 5, stream: { id: 'a', offset: 9 }, isLive },
      { epoch: 3, keys, stream: { id, offset } },
    );
  expect(compare(5, 'a', 9)).toContain('as announced');
  expect(compare(4, 'a', 10)).toContain('have arrived since');
  expect(() => compare(4, 'a', 8)).toThrow('but 5 were announced');
  expect(() => compare(6, 'b', 10)).toThrow('but 5 were announced');
  expect(() => compare(4, 'a', 10, false)).toThrow('but 5 were announced');
});

it.each([5, undefined])('a restore of %s keys fails if an ordinary failover has elected its server', (keys) => {
  const compare = (forcedIn: number) =>
    compareResult('cache-0', { keys, isKeptCopy: true }, { epoch: 3, forcedIn, keys: 5 });
  expect(compare(3)).toContain('was elected with 5 keys');
  expect(() => compare(2)).toThrow('the copy was not loaded');
});
