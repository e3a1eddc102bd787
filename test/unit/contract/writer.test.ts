import { expect, it } from 'vitest';
import {
  compareWriters,
  movedTo,
  newPair,
  outranks,
  promoted,
  type WriterClaim,
  type WriterRecord,
} from '../../../src/contract/writer.js';

const ACTIVE: WriterRecord = { version: 3, role: 'active', term: 2 };
const DEMOTED: WriterRecord = { ...ACTIVE, role: 'demoted' };

it('of two records with the same term and version, the active one is newer', () => {
  expect([compareWriters(ACTIVE, DEMOTED), compareWriters(DEMOTED, ACTIVE)]).toEqual([1, -1]);
});

it('a promotion raises the term only if the topology was read-only', () => {
  expect(promoted(DEMOTED)).toEqual({ version: 4, role: 'active', term: 3, isForced: true });
  expect(promoted(ACTIVE)).toEqual({ ...ACTIVE, version: 4 });
});

it('the writes have moved to an external Redis only while the topology is read-only', () => {
  const migration = { direction: 'to', external: 'target', id: 'A', startTerm: 0 } as const;
  expect([DEMOTED, ACTIVE].map((record) => movedTo({ ...record, migration }))).toEqual(['target', undefined]);
});

const claim = (id: string, term: number, pair?: string, hasData = true): WriterClaim => ({
  id,
  record: { role: 'active', term, pair },
  hasData,
});

it.each([
  ['the higher term', claim('A', 2, 'P'), claim('B', 1, 'P')],
  ['the higher ID in one term', claim('B', 1, 'P'), claim('A', 1, 'P')],
  ['data, if the pairs differ', claim('A', 1, 'Q'), claim('B', 2, 'P', false)],
  ['the older pair', claim('A', 1, newPair('Z', 999)), claim('B', 2, newPair('A', 1000))],
  ['the only pair', claim('A', 1, 'P'), claim('B', 2)],
])('both active sites choose the one with %s', (_, winner, loser) => {
  expect([outranks(winner, loser), outranks(loser, winner)]).toEqual([true, false]);
});

it('two sites with equal claims do not both win', () => {
  expect(outranks(claim('A', 1, 'P'), claim('A', 1, 'P'))).toBe(false);
});
