import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';

/** The commit whose dist/ the rolling upgrades start from until there is a release tag. It has today's protocol version. */
const BASELINE = '6b5fc6f37ce5996aead172ce161362cc6789a253';

const ROOT = join(import.meta.dirname, '../..');

export interface Release<T> {
  /** The name of the release in test titles. */
  readonly name: string;
  /** The objects of the topology in that release. Empty if the Git history lacks the release. */
  readonly objects: T[];
}

/** Returns a topology's manifests from dist/ in the working tree. */
export function manifestsOf<T>(topology: string): T[] {
  const folder = join(ROOT, 'dist', topology);
  return readdirSync(folder)
    .flatMap((file) => parseAllDocuments(readFileSync(join(folder, file), 'utf8')))
    .map((document) => document.toJS() as T);
}

/**
 * Returns a topology's manifests from dist/ in the last two releases before HEAD, newest first. Uses `BASELINE` if
 * there is no release.
 * @param from - A tag or commit to use instead.
 * @throws Error if `from` does not exist, so that a requested test is not silently skipped.
 */
export function earlierReleases<T>(topology: string, from = process.env.UPGRADE_FROM, cwd = ROOT): Release<T>[] {
  const run = (...args: string[]) => spawnSync('git', args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 });
  const isKnown = (commit: string) => run('cat-file', '-e', `${commit}^{commit}`).status === 0;
  const git = (...args: string[]) => {
    const { status, stdout, stderr } = run(...args);
    if (status !== 0) throw new Error(`git ${args.join(' ')}: ${stderr}`);
    return stdout;
  };
  const lines = (...args: string[]) => git(...args).match(/.+/g) ?? [];
  const objectsOf = (release: string) =>
    lines('ls-tree', '-r', '--name-only', release, `dist/${topology}/`)
      .flatMap((path) => parseAllDocuments(git('show', `${release}:${path}`)))
      .map((document) => document.toJS() as T | null)
      .filter((object) => object !== null);

  if (from) return [{ name: from, objects: objectsOf(from) }];
  const tags = isKnown('HEAD') ? lines('tag', '--merged=HEAD', '--no-contains=HEAD', '--sort=-version:refname') : [];
  // Release candidates are excluded, because git sorts them above their release.
  const releases = tags.filter((tag) => /^v[\d.]+$/.test(tag));
  if (releases.length === 0) return [{ name: 'the baseline', objects: isKnown(BASELINE) ? objectsOf(BASELINE) : [] }];
  return releases.slice(0, 2).map((release, age) => ({
    name: age === 0 ? 'the last release' : 'the release before the last',
    objects: objectsOf(release),
  }));
}
