import { execFileSync } from 'node:child_process';

/** Returns the commit that a record of measurements names. It ends in `-dirty` if `src` has uncommitted changes. */
export function testedCommit(checkout = import.meta.dirname): string {
  const git = (...args: string[]) => execFileSync('git', args, { cwd: checkout, encoding: 'utf8' }).trim();
  const commit = git('rev-parse', '--short=8', 'HEAD');
  return git('status', '--porcelain', ':/src') === '' ? commit : `${commit}-dirty`;
}
