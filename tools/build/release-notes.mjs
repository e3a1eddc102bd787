// release-notes.mjs TAG REPOSITORY: prints the notes of the release with that tag, `v0.1.0`: its section of CHANGELOG.md.
// REPOSITORY is the address of its page: there the section's links lead to the files of the tag.
import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(fileURLToPath(import.meta.url), '../../..');

/** As release-notes.d.mts says. */
export function notesOf(changelog, version, tag, repository) {
  if (tag !== `v${version}`) throw new Error(`the tag of version ${version} is v${version}, got '${tag}'`);
  const sections = changelog.split(/^## /m).slice(1);
  const section = sections.find((text) => text.startsWith(`${version} (`));
  if (section === undefined) {
    throw new Error(
      `CHANGELOG.md has no section '${version} (YYYY-MM-DD)'. The newest is '${headOf(sections[0] ?? '')}'`,
    );
  }
  return (
    section
      .slice(headOf(section).length)
      .trim()
      .replace(/\]\((?![a-z]+:|#)/g, `](${repository}/blob/${tag}/`)
      // A page of releases breaks lines where the text does.
      .replace(/\n {2}(?=\S)/g, ' ')
  );
}

const headOf = (section) => section.split('\n', 1)[0];

if (process.argv[1] && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const [tag = '', repository = ''] = process.argv.slice(2);
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  console.log(notesOf(readFileSync(join(root, 'CHANGELOG.md'), 'utf8'), version, tag, repository));
}
