import { expect, test } from 'vitest';
import { Schedule } from '../../../../src/constructs/kube/schedule.js';

const HOUR = 3600;
const DAY = 24 * HOUR;

test.each([
  ['0 3 * * *', DAY],
  ['@daily', DAY],
  ['*/15 * * * *', HOUR / 4],
  ['5/20 * * * *', HOUR / 3],
  ['0 8-20/4 * * *', 12 * HOUR],
  ['0 3 * * mon-fri', 3 * DAY],
  ['30 4 * * 0', 7 * DAY],
  ['0 0 1,15 * *', 17 * DAY],
  ['0 0 1 * ?', 31 * DAY],
  // If both the day of the month and the weekday are set, cron runs when either matches.
  ['0 0 1 * MON', 7 * DAY],
  ['0 0 29 2 *', 4 * 365 * DAY + DAY],
])("the longest interval between runs of '%s' is %s s", (text, gap) => {
  expect(Schedule.parse(text)?.longestGap).toBe(gap);
});

test.each([
  '',
  '0 3 * *',
  '0 3 * * * *',
  '60 3 * * *',
  '0 24 * * *',
  '0 3 0 * *',
  '0 3 * * 7',
  '0 3 * * fri-mon',
  '*/0 * * * *',
  '0 3 31 2 *',
  '@never',
  '0  3 * * *',
  '1-2-3 * * * *',
])("'%s' is not a valid schedule", (text) => expect(Schedule.parse(text)).toBeUndefined());
