// Prints the release notes for a tag, from the version's section of CHANGELOG.md.
//
// Usage: node tools/build/release-notes.ts TAG REPOSITORY_URL
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };

/**
 * Returns the release notes: the version's section of the changelog, with links that point to the files at `tag`.
 * @param version the version in package.json
 * @param repository the URL of the repository on GitHub
 * @throws Error if the tag does not match the version, or the changelog has no dated section for the version
 */
export function notesOf(changelog: string, version: string, tag: string, repository: string): string {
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
      // Join wrapped lines, because GitHub shows every line break in release notes.
      .replace(/\n {2}(?=\S)/g, ' ')
  );
}

const headOf = (section: string): string => section.split('\n', 1)[0] ?? '';

if (import.meta.main) {
  const [tag = '', repository = ''] = process.argv.slice(2);
  const changelog = readFileSync(join(import.meta.dirname, '../../CHANGELOG.md'), 'utf8');
  console.log(notesOf(changelog, manifest.version, tag, repository));
}
