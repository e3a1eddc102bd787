import { expect, it } from 'vitest';
import { read } from '../../../test/repository/docs/support/pages.js';
import { readRecord } from '../record.js';
import { differencesIn, reasonFor, type WorkloadTrial, workloadPages, workloadTables } from './table.js';

function trial(system: string, changes: Partial<WorkloadTrial> = {}): WorkloadTrial {
  const conditions = { commit: 'a', platform: 'Redis', date: 'today', loadAverage: 1 };
  const figures = { readPauseMs: 100, writePauseMs: 500, errors: ['OOM'], restarts: 1, oomKills: 0, masterChanges: 1 };
  return { part: 'burst', system, ...conditions, ...figures, ...changes };
}

it('the pages show the record (`node bench/run.ts bench/compare --keep --trials 0` updates them)', () => {
  for (const [page, text] of workloadPages(readRecord('ordinary-days'), read)) expect(read(page)).toBe(text);
});

it.each<[Partial<WorkloadTrial>, string[]]>([
  [{ writePauseMs: 1500 }, []],
  [{ errors: [], restarts: 0, masterChanges: 0 }, []],
  [{ writePauseMs: 1600 }, ['writes pause for 1.1 s longer']],
  [{ readPauseMs: 1600 }, ['reads pause for 1.5 s longer']],
  [{ errors: ['NOREPLICAS', 'OOM'] }, ['`NOREPLICAS`']],
  [{ restarts: 2, masterChanges: 2 }, ['more restarts', 'more changes of master']],
  [{ error: 'no master' }, ['a failed trial']],
])('one trial of three with %j differs from plain Sentinel in %j', (changes, expected) => {
  const trials = [trial('plain cache'), trial('cache'), trial('cache', changes), trial('cache')];
  expect(differencesIn(trials).flatMap(({ counts, pauses }) => [...counts, ...pauses])).toEqual(expected);
});

it.each<[Partial<WorkloadTrial>, string[]]>([
  [{ writePauseMs: 9000, errors: ['NOREPLICAS'] }, []],
  [{ errors: ['disconnected', 'lost job', 'repeated write'] }, ['`disconnected`', '`lost job`', '`repeated write`']],
  [{ restarts: 2, masterChanges: 2 }, ['more restarts', 'more changes of master']],
])('durable with %j differs from plain Sentinel in %j', (changes, expected) => {
  const differences = differencesIn([trial('plain durable'), trial('durable', changes)]);
  expect(differences.flatMap(({ counts, pauses }) => [...counts, ...pauses])).toEqual(expected);
});

it('an accepted difference excuses no other one in the same workload', () => {
  const difference = { workload: 'servers-killed', profile: 'async', counts: ['`NOREPLICAS`'], pauses: [] };
  expect(reasonFor(difference)).toContain('min-replicas-to-write');
  expect(reasonFor({ ...difference, pauses: ['writes pause for 30.0 s longer'] })).toBeUndefined();
});

it('a workload without trials does not count as passed', () => {
  expect(workloadTables([trial('async')])).toMatch(/`bgsave`.*\| not run/);
});
