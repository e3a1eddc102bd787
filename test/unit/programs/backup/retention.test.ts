import { Size } from 'cdk8s';
import { expect, test } from 'vitest';
import { resolveBackup } from '../../../../src/constructs/topology/props/backup.js';
import type { Backup } from '../../../../src/contract/backups/catalog.js';
import type { RetentionPolicy } from '../../../../src/contract/backups/retention-policy.js';
import { planRetention } from '../../../../src/programs/backup/retention.js';

const PASSED = { tested: { time: '', seconds: 1 } };
const FAILED = { tested: { time: '', seconds: 1, problem: 'damaged' } };

/** Applies the policy after each backup, as the Jobs do. @returns the times of the backups that are left, oldest first */
function kept(policy: RetentionPolicy, history: readonly (Partial<Backup> & { time: string })[]): string[] {
  let backups: Backup[] = [];
  for (const [sequence, fields] of history.entries()) {
    const taken = { name: fields.time, sequence, keys: 100, bytes: 1000, ...fields } as Backup;
    const { remove } = planRetention([...backups, taken], taken, policy);
    backups = [...backups, taken].filter((backup) => !remove.includes(backup));
  }
  return backups.map(({ time }) => time);
}

/** One backup a day, from 1 December. */
const daily = (...fields: Partial<Backup>[]) => fields.map((one, index) => ({ time: `2026-12-0${index + 1}`, ...one }));
const days = (times: string[]) => times.map((time) => Number(time.slice(-2)));

test('daily, weekly and monthly rules keep the last backup of each period', () => {
  const twiceADay = Array.from({ length: 2 * 83 }, (_, index) => ({
    time: new Date(Date.UTC(2026, 9, 1, 3 + 12 * index)).toISOString(),
  }));
  expect(kept({ last: 3, daily: 4, weekly: 3, monthly: 3 }, twiceADay).map((time) => time.slice(5, 13))).toEqual([
    '10-31T15',
    '11-30T15',
    // 13 and 20 December are Sundays.
    '12-13T15',
    '12-19T15',
    '12-20T15',
    '12-21T15',
    '12-22T03',
    '12-22T15',
  ]);
});

test.each<[string, Partial<Backup>[], number[]]>([
  ['the last two that passed a test', [PASSED, PASSED, PASSED, {}, {}], [2, 3, 5]],
  ['a usable one while newer ones fail their tests', [{}, FAILED, FAILED], [1, 2, 3]],
  ["a scheduled one among the archiver's dumps", [{}, { forArchive: true }, { forArchive: true }], [1, 2, 3]],
  ['the one before a collapse, even after the data has grown back', [{}, {}, { keys: 0 }, {}, {}], [2, 3, 5]],
  ['the one before a collapse in bytes only', [{}, { bytes: 100 }, { bytes: 100 }, { bytes: 100 }], [1, 2, 4]],
  ['the full one after a second flush', [{}, { keys: 10 }, { keys: 10 }, { keys: 0 }, { keys: 0 }], [1, 2, 3, 4, 5]],
  [
    'only the last collapse of data that repeatedly shrinks and grows',
    [{}, { keys: 0 }, {}, { keys: 0 }, {}, {}],
    [3, 4, 6],
  ],
])('keep: 1 also keeps %s', (_, history, expected) => {
  expect(days(kept({ last: 1 }, daily(...history)))).toEqual(expected);
});

test('a backup from the future neither counts nor is deleted', () => {
  expect(kept({ last: 2 }, daily({}, { time: '2099-01-01' }, {}, {}))).toEqual([
    '2099-01-01',
    '2026-12-03',
    '2026-12-04',
  ]);
});

test.each<[string, number, Partial<Backup>[], number[]]>([
  ['stays after the first manual backup', 14, [{ forArchive: true }, {}], [1, 2]],
  ['stays with the one after a gap', 3, [{ forArchive: true }, { forArchive: true }, {}, {}], [1, 2, 3, 4]],
  ['goes once there are `keep` other backups', 2, [{ forArchive: true }, {}, {}], [2, 3]],
])("the archiver's first backup, which starts the recovery window, %s", (_, last, fields, expected) => {
  expect(days(kept({ last }, daily(...fields)))).toEqual(expected);
});

test.each([
  ['*/30 * * * *', 0.5],
  ['0 * * * *', 1],
  ['0 */6 * * *', 6],
  ['0 0 * * *', 24],
  ['0 0 * * 0', 168],
])('by default, backups and archived writes reach back two weeks with the schedule %s', (schedule, hours) => {
  const { backup } = resolveBackup({ backup: { schedule, to: 's3:a' } }, { name: 'cache', memory: Size.gibibytes(1) });
  const policy = backup?.retention as RetentionPolicy;
  // The history ends at midnight, when the daily backups reach back least far.
  const history = Array.from({ length: (21 * 24) / hours + 1 }, (_, index) => ({
    time: new Date(Date.UTC(2026, 9, 4) + index * hours * 3_600_000).toISOString(),
  }));
  const left = kept(policy, history).map(
    (time, sequence) => ({ name: time, time, sequence, keys: 100, bytes: 1000 }) as Backup,
  );
  const { recent } = planRetention(left, left.at(-1) as Backup, policy);
  expect(recent.some(({ time }) => time <= '2026-10-11T00:00:00.000Z')).toBe(true);
});
