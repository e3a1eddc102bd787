import { expect, it } from 'vitest';
import { announceBest, compareResult } from '../../../src/cli/recover/election.js';
import { bestPod, whyUnranked } from '../../../src/cli/recover/ranking.js';
import { describePods } from '../../../src/cli/recover/table.js';
import { Kubectl } from '../../../src/cli/shared/kubectl.js';
import type { CopySummary, LaterWrites } from '../../../src/contract/recovery.js';

type Copy = Partial<CopySummary> & { readonly counted?: LaterWrites };

const at = (offset: number, keys: number, more: Partial<CopySummary> = {}) => ({
  mark: { offset, bytes: 0 },
  keys,
  ...more,
});

const received = (id: string, offset: number, since: number, keys: number) => ({ stream: { id, offset, since }, keys });

/** A file that has grown since its offset `noted` was recorded, so that `offset` is only an estimate. */
const grown = (noted: number, offset: number, keys: number) => ({
  stream: { id: 'a', offset, since: 1, bounds: { min: noted } },
  keys,
});

const sourceMark = (offset: number, bytes: number) => ({ sourceMark: { epoch: 1, offset, bytes } });

const damaged = (unreadableBytes: number) => ({ damage: 'inside', unreadableBytes }) as const;

/** Adds the size of the writes in a damaged copy that follow the end of the other copy. */
const ahead = (copy: Copy, bytes: number, isExact = true) => ({ ...copy, counted: { bytes, isExact } });

function podsWith(copies: readonly Copy[]) {
  const volume = { state: '', server: 'stopped', isWritable: true, epoch: 3, servers: 3, kept: [] } as const;
  return copies.map(({ counted, ...copy }, index) => ({
    name: `${index}`,
    laterWrites: { [1 - index]: counted },
    volume: { ...volume, data: { lineage: 'own', epoch: 3, findings: [], ...copy } },
  }));
}

it.each<[string, Copy[], string | undefined]>([
  ['a later copy with fewer keys', [at(1, 9), at(2, 5)], '1'],
  ['a later epoch', [at(9, 9), at(1, 5, { epoch: 4 })], '1'],
  [
    'a torn file that is ahead of a running server',
    [at(1, 5, { stream: { id: 'a', offset: 9 } }), at(2, 5, { damage: 'end' })],
    '1',
  ],
  [
    'a damaged copy with fewer keys that lacks fewer writes',
    [at(1, 1000), ahead(at(2_700_000, 999, damaged(4096)), 2_000_000)],
    '1',
  ],
  ['an intact copy that lacks mostly messages', [ahead(at(9000, 5, damaged(4096)), 300), at(1, 9)], '1'],
  [
    'an intact copy that lacks mostly messages of a later epoch',
    [ahead(at(9000, 5, { ...damaged(4096), epoch: 4 }), 300), at(1, 9)],
    '1',
  ],
  [
    'a rewritten copy whose last writes outweigh its damage',
    [at(1, 9), ahead(at(9000, 5, damaged(4096)), 5000, false)],
    '1',
  ],
  [
    'nothing if a rewritten copy may be ahead by messages',
    [at(1, 9), ahead(at(9000, 5, damaged(4096)), 300, false)],
    undefined,
  ],
  [
    'a damaged snapshot whose additional keys outweigh its damage',
    [at(1, 1000), at(9e5, 2996, { ...damaged(192), hasAllCommands: true })],
    '1',
  ],
  [
    'nothing if the additional keys may be those of an undone deletion',
    [at(1, 9), at(9e5, 9000, damaged(4096))],
    undefined,
  ],
  [
    'nothing if the later writes cannot explain the additional keys',
    [at(1, 9), ahead(at(9e5, 9000, damaged(4096)), 8000)],
    undefined,
  ],
  ['nothing if the smaller gap has undone a deletion', [at(9, 5, damaged(4096)), at(9, 9000, damaged(32))], undefined],
  [
    'nothing if a torn file may be empty because of a deletion',
    [at(1, 9000), at(900, 0, { damage: 'end' })],
    undefined,
  ],
  [
    'a damaged copy whose later writes explain its additional keys',
    [at(1, 9), ahead(at(9e5, 1009, damaged(4096)), 40_000)],
    '1',
  ],
  ['an intact copy if a gap has only undone a deletion', [at(900, 9000, damaged(4096)), at(1, 9)], '1'],
  ['nothing if only the offset outweighs the damage', [at(1, 9), at(9000, 5, damaged(4096))], undefined],
  [
    'nothing if only the offset of a damaged received file is far ahead',
    [received('a', 1, 1, 9), { ...received('a', 9000, 1, 5), ...damaged(4096) }],
    undefined,
  ],
  [
    'a damaged received file whose counted writes outweigh its damage',
    [received('a', 1, 1, 9), ahead({ ...received('a', 9000, 1, 5), ...damaged(4096) }, 8000)],
    '1',
  ],
  ['nothing if only estimates order two received files', [grown(100, 136, 2), grown(400, 410, 1)], undefined],
  ['nothing if a received file may have grown past another', [grown(100, 136, 2), received('a', 400, 1, 1)], undefined],
  [
    'nothing if a received file may have grown past a running server',
    [grown(100, 136, 2), { stream: { id: 'a', offset: 400 }, isLive: true, keys: 1 }],
    undefined,
  ],
  ['a received file that has grown from the end of another', [received('a', 400, 1, 9), grown(400, 436, 5)], '1'],
  [
    "the received file with more writes after the active site's stamp, despite its lower estimate",
    [
      { ...grown(400, 410, 1), ...sourceMark(50, 40) },
      { ...grown(100, 136, 2), ...sourceMark(50, 76) },
    ],
    '1',
  ],
  ['an older copy with fewer keys if the damaged one lacks more', [at(500, 1000, damaged(4096)), at(1, 10)], '1'],
  ['the less damaged of two equal copies', [at(9, 9, damaged(4096)), at(9, 5, damaged(32))], '1'],
  [
    'a damaged copy that is far ahead in a later epoch',
    [at(1, 9), ahead(at(9000, 5, { ...damaged(4096), epoch: 4 }), 8000, false)],
    '1',
  ],
  ['nothing if that epoch may have had few writes', [at(9000, 9), at(1, 5, { ...damaged(4096), epoch: 4 })], undefined],
  ['nothing if the size of the damage is unknown', [at(1, 9), at(9000, 5, { damage: 'inside' })], undefined],
  [
    'an intact copy instead of one with only later stamps',
    [at(9000, 9, { ...damaged(32), idleFrom: 5 }), at(5, 9)],
    '1',
  ],
  ['any copy instead of one without a readable key', [at(9, 0, { damage: 'inside' }), { keys: 1 }], '1'],
  ['a running server that is ahead of a file', [at(5, 9), { stream: { id: 'a', offset: 9 }, keys: 5 }], '1'],
  [
    'nothing if all files have lost their stamps',
    [
      { keys: 5, damage: 'end' },
      { keys: 6, damage: 'end' },
    ],
    undefined,
  ],
  ['nothing if a later file has lost its stamps', [{ epoch: 4, keys: 5, damage: 'end' }, at(1, 9)], undefined],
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
  const pods = podsWith(copies);
  expect([bestPod(pods)?.name, bestPod(pods.toReversed())?.name]).toEqual([expected, expected]);
});

it('recover shows that the recommended copy lacks later writes', () => {
  const pods = podsWith([at(0, 9), ahead(at(9000, 9, damaged(4096)), 2048)]);
  expect(bestPod(pods)?.name).toBe('0');
  expect(describePods(pods).slice(1)).toEqual([
    expect.stringMatching(/ later writes of 1 \(about 2 KiB\)$/),
    expect.stringMatching(/ the parts below \(about 4 KiB\)$/),
  ]);
});

it.each([
  ['up to about 2 KiB', at(2048, 9)],
  ['about 1 KiB to 2 KiB', ahead(at(2048, 9, damaged(32)), 1024, false)],
  ['at least 1 KiB', ahead(at(2048, 9, { ...damaged(32), epoch: 4 }), 1024, false)],
])('recover shows that a copy lacks %s if the writes were not all counted', (size, later) => {
  expect(describePods(podsWith([at(0, 9), later]))[1]).toContain(`later writes of 1 (${size})`);
});

it('recover names the copies that it cannot compare', () => {
  expect(whyUnranked(podsWith([at(1, 9), { keys: 5 }]))).toContain('the files of 0 and 1 do not show');
});

it('a forced promotion lists the servers and stops if only estimates order them', () => {
  const pods = podsWith([grown(100, 136, 2), grown(400, 410, 1)]).map((pod) => ({
    ...pod,
    volume: { ...pod.volume, isWritable: false },
  }));
  const lines: string[] = [];
  const announce = () => announceBest({ kubectl: new Kubectl({}), pods, flags: [] }, (line) => lines.push(line));
  expect(announce).toThrow(/No server is recommended.*cdkrs recover --writable/);
  expect(lines.slice(1)).toEqual([expect.stringMatching(/^0 +stopped +2 /), expect.stringMatching(/^1 +stopped +1 /)]);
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
