// Checks wording with textlint. Older text still has findings, so their number is committed and may only fall.
//   prose.mjs           fails unless the number equals the committed number
//   prose.mjs --write   lowers the committed number, and never raises it
//   prose.mjs PATH...   lists the findings in these files or folders
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { createLinter, loadLinterFormatter, loadTextlintrc } from 'textlint';

const CHECKED = ['*.md', 'docs/**/*.md', '{src,charts}/**/*.{ts,md,sh,lua,yaml}'];
const COUNT_FILE = 'tools/lint/prose-count.txt';

const { values, positionals } = parseArgs({ options: { write: { type: 'boolean' } }, allowPositionals: true });
const descriptor = await loadTextlintrc({ configFilePath: fileURLToPath(new URL('textlint.yaml', import.meta.url)) });
const results = await createLinter({ descriptor }).lintFiles(positionals.length > 0 ? positionals : CHECKED);
const count = results.reduce((sum, { messages }) => sum + messages.length, 0);

if (positionals.length > 0) {
  const formatter = await loadLinterFormatter({ formatterName: 'unix' });
  if (count > 0) fail(formatter.format(results));
} else {
  compareWithCommitted();
}

function compareWithCommitted() {
  const allowed = Number.parseInt(readFileSync(COUNT_FILE, 'utf8'), 10);
  if (count === allowed) return;
  if (!(count < allowed)) {
    fail(`The prose check has ${count} findings, and ${COUNT_FILE} allows ${allowed}.`);
    fail('List the findings in the files that you changed: npm run lint:prose -- PATH...');
  } else if (values.write) {
    writeFileSync(COUNT_FILE, `${count}\n`);
  } else {
    fail(`The prose findings fell from ${allowed} to ${count}. Run "npm run format" and commit ${COUNT_FILE}.`);
  }
}

function fail(message) {
  console.error(message);
  process.exitCode = 1;
}
