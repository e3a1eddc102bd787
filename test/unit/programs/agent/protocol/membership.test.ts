import { expect, it } from 'vitest';
import {
  isMajority,
  type Membership,
  mergeMemberships,
  sizesInForce,
} from '../../../../../src/programs/agent/protocol/membership.js';

const settled = (size: number, epoch: number): Membership => ({ settled: { size, epoch }, proposed: [] });
const proposed = (size: number, epoch: number): Membership => ({ proposed: [{ size, epoch }] });

it.each([
  [[0, 2], 3, true],
  [[0], 3, false],
  [[0, 3, 4], 3, false],
  [[0, 3, 4], 5, true],
  [[0, 1], 4, false],
])('the servers %j are a majority of %i: %s', (ordinals, size, expected) => {
  expect(isMajority(ordinals, size)).toBe(expected);
});

it.each<[string, Membership[], number[]]>([
  ['a first proposal is in force', [proposed(3, 1)], [3]],
  ['the latest settled size replaces earlier ones', [settled(3, 4), settled(5, 6)], [5]],
  ['later proposals add to the settled size', [settled(3, 4), proposed(5, 5), proposed(7, 6)], [3, 7, 5]],
  ['a settled term ends the proposals up to its epoch', [settled(3, 6), proposed(5, 5), proposed(7, 6)], [3]],
  ['a size counts once', [settled(3, 4), proposed(3, 5)], [3]],
])('%s, in any order', (_, all, sizes) => {
  expect([sizesInForce(all), sizesInForce(all.toReversed())]).toEqual([sizes, sizes]);
});

it('keeps only the highest epoch of each proposed size, so that failed elections do not grow the record', () => {
  expect(mergeMemberships([proposed(3, 5), proposed(3, 7), proposed(3, 6)])).toEqual(proposed(3, 7));
});
