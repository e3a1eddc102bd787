// Checks wording with textlint. Prints every finding, and fails if there is one.
//   prose.ts           checks the pages, the sources and the charts
//   prose.ts PATH...   checks only these files or folders
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { createLinter, loadLinterFormatter, loadTextlintrc } from 'textlint';

const CHECKED = ['*.md', '{docs,bench/records}/**/*.md', '{src,simulator,charts}/**/*.{ts,md,sh,lua,yaml}'];

const { positionals } = parseArgs({ allowPositionals: true });
const descriptor = await loadTextlintrc({ configFilePath: fileURLToPath(new URL('textlint.yaml', import.meta.url)) });
const results = await createLinter({ descriptor }).lintFiles(positionals.length > 0 ? positionals : CHECKED);

if (results.some(({ messages }) => messages.length > 0)) {
  const formatter = await loadLinterFormatter({ formatterName: 'unix' });
  console.error(formatter.format(results));
  process.exitCode = 1;
}
