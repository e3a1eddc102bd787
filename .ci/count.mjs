// Usage: node .ci/count.mjs FILE…
//
// Adds up Vitest's JSON reports and lists the skipped and failed tests. The last line of the output is `N passed, N
// failed, N skipped`.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';

const counts = { passed: 0, failed: 0, skipped: 0 };
// Failures are printed last, with their messages, because CI often keeps only the end of a long log.
const failures = [];
// Every other status (skipped, pending, todo or disabled) means that the test did not run.
const outcomeOf = (status) => (status === 'passed' || status === 'failed' ? status : 'skipped');

for (const path of process.argv.slice(2)) {
  const report = JSON.parse(readFileSync(path, 'utf8'));
  for (const file of report.testResults) {
    for (const test of file.assertionResults) {
      const outcome = outcomeOf(test.status);
      counts[outcome]++;
      const line = `${outcome}: ${test.fullName} (${basename(file.name)})`;
      if (outcome === 'skipped') console.log(line);
      if (outcome === 'failed') failures.push(line, ...(test.failureMessages ?? []).map((text) => text.slice(0, 500)));
    }
    // If a file fails to load or its setup fails, none of its tests is marked as failed. Count the file instead.
    if (file.status === 'failed' && !file.assertionResults.some((test) => test.status === 'failed')) {
      counts.failed++;
      failures.push(`failed: ${basename(file.name)} as a whole: ${file.message}`);
    }
  }
}
for (const line of failures) console.log(line);
console.log(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
