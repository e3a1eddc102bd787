import { read, root } from './pages.js';

/** The argument of `npm install` in the guides: a tarball before the first release, and then a published version. */
export const PACKAGE = /npm install (\S+)/.exec(read('README.md'))?.[1] ?? 'no package';
/** A command that packs the built package into the working directory, as the file `ARCHIVE`. */
export const PACK = `npm pack --ignore-scripts --silent '${root}'`;
export const ARCHIVE = `./cdk8s-redis-sentinel-${JSON.parse(read('package.json')).version}.tgz`;

/** The values for `example` that adapt a command for a cdk8s app to a topology file, as docs/day-2.md describes. */
export const WITH_TOPOLOGY_FILE = { 'npx cdk8s synth': 'npx cdk8s-redis-sentinel synth', 'dist/': 'dist/production' };

/** Returns the shell blocks of a page, including those in list items, but not those of the generated CLI reference. */
export function examplesOf(page: string): string[] {
  const handWritten = read(page).replace(/<!-- commands -->.*?<!-- end -->/s, '');
  return [...handWritten.matchAll(/^( *)```sh\b.*\n([\s\S]*?)^\1```$/gm)].map(([, indent = '', text = '']) =>
    text.replace(new RegExp(`^${indent}`, 'gm'), ''),
  );
}

/**
 * Returns the shortest shell block of a page that contains `fragment`. `shell-coverage.test.ts` finds the calls of this
 * function in the tests' source, so the first two arguments must be string literals.
 * @param values the real value for each placeholder in the block
 */
export function example(page: string, fragment: string, values: Readonly<Record<string, string>> = {}): string {
  const [block] = examplesOf(page)
    .filter((text) => text.includes(fragment))
    .sort((one, other) => one.length - other.length);
  if (block === undefined) throw new Error(`${page} has no shell block that contains '${fragment}'`);
  return Object.entries(values).reduce((text, [placeholder, value]) => text.replaceAll(placeholder, value), block);
}
