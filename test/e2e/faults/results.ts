import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { resultsFolder } from '../cluster/support/environment.js';
import type { Outcome } from './outcome.js';
import { table } from './report.js';

const file = () => join(resultsFolder(), 'outcomes.jsonl');

/** Saves an outcome. Call it before any assertion, so that an outcome that violates a guarantee is kept too. */
export function keep(outcome: Outcome): void {
  appendFileSync(file(), `${JSON.stringify(outcome)}\n`);
}

/** Writes all outcomes of the run as JSON and Markdown, and returns the Markdown. */
export function summarize(): string {
  const lines = existsSync(file()) ? readFileSync(file(), 'utf8').split('\n') : [];
  const outcomes = lines.filter((line) => line !== '').map((line) => JSON.parse(line) as Outcome);
  const text = table(outcomes);
  writeFileSync(join(resultsFolder(), 'report.json'), `${JSON.stringify(outcomes, null, 2)}\n`);
  writeFileSync(join(resultsFolder(), 'report.md'), text);
  return text;
}
