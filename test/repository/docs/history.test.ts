import { expect, it } from 'vitest';
import { PAGES, read } from './support/pages.js';

// Pages state results. The commits and conditions of individual runs belong in bench/records.

/** Matches an abbreviated or full hash, which has both a digit and a letter. */
const HASH = /(?<![\w/.:-])(?=[a-f]*\d)(?=\d*[a-f])[0-9a-f]{7,40}(?![\w-])/g;

it.each(PAGES)('%s names no commit hash or load average', (page) => {
  // Code has examples of other IDs, such as those of backups.
  const prose = read(page).replace(/^( *)```[\s\S]*?^\1```$|`[^`\n]*`/gm, '');
  expect(prose.match(HASH) ?? []).toEqual([]);
  expect(read(page).match(/\bcommit `?[0-9a-f]{7,}\b|load averages?/gi) ?? []).toEqual([]);
});

it('CONTRIBUTING.md has at most 1,500 words', () => {
  expect(read('CONTRIBUTING.md').trim().split(/\s+/).length).toBeLessThanOrEqual(1500);
});
