// @module-tag slow
import { expect, it } from 'vitest';
import { CATALOGUE } from '../../../simulator/scenarios/catalogue.js';
import { rowOf } from '../../../simulator/scenarios/job.js';
import { measure } from '../../../simulator/scenarios/scenario-run.js';
import { jobOfPage, lineOf } from '../../../tools/docs/simulated.js';
import { read } from './support/pages.js';

const page = read('bench/records/simulated-and-measured.md');
const { shapes, seeds, load } = jobOfPage();

/**
 * The faults that are simulated again. All faults would take 30 seconds, and a change to the agent's decisions affects
 * most of them.
 */
const SAMPLE = [
  'master killed',
  'replica gone then master killed',
  'pod of the master deleted',
  'volume of the master lost',
];

it.each(SAMPLE)('shows the current simulator results for %s (npm run docs)', (fault) => {
  for (const shape of shapes) {
    const results = [];
    for (let seed = seeds.first; seed <= seeds.last; seed++) results.push(measure({ shape, fault, load }, seed));
    expect(page).toContain(`${lineOf(rowOf({ shape, fault, load }, results))}\n`);
  }
});

it('has a row for every simulated fault', () => {
  const missing = CATALOGUE.filter(({ name }) => !page.includes(`| ${name} | durable |`));
  expect(missing).toEqual([]);
});
