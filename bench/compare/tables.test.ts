import { expect, it } from 'vitest';
import { read } from '../../test/repository/docs/support/pages.js';
import { type ComparisonTrial, merged, readRecord } from './record.js';
import { comparisonPages, fullTables, summary } from './tables.js';

function trial(changes: Partial<ComparisonTrial> = {}): ComparisonTrial {
  const conditions = { commit: 'a', platform: 'Redis', date: 'today', loadAverage: 1 };
  return { part: 'crash', system: 'async', outageMs: 200, acknowledged: 1000, lost: 0, ...conditions, ...changes };
}

it('the pages show the record (`node bench/run.ts bench/compare --keep --trials 0` updates them)', () => {
  for (const [page, text] of comparisonPages(readRecord('comparison'), read)) expect(read(page)).toBe(text);
});

it('a median hides neither the loss nor the outage of one bad trial', () => {
  const trials = [trial(), trial({ outageMs: 9000, lost: 7 }), trial({ outageMs: 400 })];
  expect(summary(trials)).toContain('0.40 s<br>**7 lost**');
  expect(fullTables(trials)).toContain('7 of 3,000');
  expect(fullTables(trials)).toContain('0.40 (0.20–9.00)');
});

it('failed and skipped trials do not count as trials without a loss', () => {
  const trials = [trial(), trial({ lost: undefined, error: 'no master' })];
  expect(summary(trials)).toContain('1 of 2 trials failed');
  expect(summary(trials)).toMatch(/Partition +\| not run/);
  expect(fullTables(trials)).toMatch(/0 of 1,000 +\| 0, unknown.*crash: no master/s);
});

it("a run replaces only its own cells' trials of other commits", () => {
  const kept = [trial({ commit: 'b', lost: 7 }), trial({ part: 'link' }), trial({ system: 'cache' })];
  expect(merged([trial(), ...kept], [trial({ commit: 'b' })])).toEqual([...kept, trial({ commit: 'b' })]);
});
