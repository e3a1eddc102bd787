import { expect, it } from 'vitest';
import { read } from '../../test/repository/docs/support/pages.js';
import { BUGS_PAGE, PAGE, RECORD, withBugTable, withEngineTable } from './table.js';

it('the table of engine versions shows the recorded results', () => {
  expect(read(PAGE)).toBe(withEngineTable(read(PAGE), JSON.parse(read(RECORD))));
  expect(read(BUGS_PAGE)).toBe(withBugTable(read(BUGS_PAGE), JSON.parse(read(RECORD))));
});

it('the table distinguishes failed, refused and missing results', () => {
  const page = withEngineTable(read(PAGE), { 'redis 7.2.1': { date: 'today', contract: 'passed', cache: 'failed' } });
  expect(page).toContain('| Redis 7.2.1 | passed | not run | failed | not run | **refused** | today |');
  expect(page).toContain('| Valkey 9.1 | not run |');
});
