// Releases a version: writes it to the package, the pages and dist/, and pushes a commit and a tag. The tag starts
// .github/workflows/release.yml, which tests and publishes the release.
//
// Usage: npm run release -- VERSION
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';

const UNRELEASED = /^## Unreleased\b.*$/m;

try {
  const [version = '', ...options] = process.argv.slice(2);
  // npm keeps --dry-run for itself, and still runs the script.
  if (options.length > 0 || process.env.npm_config_dry_run === 'true') {
    throw new Error('This command has no options and no dry run, so nothing was released. Pass only the version.');
  }
  release(version);
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}

function release(version: string): void {
  const tag = `v${version}`;
  checkRepository();
  checkVersion(version);
  const start = run('git', 'rev-parse', 'HEAD');
  try {
    writeVersion(version);
    run('git', 'add', '--all');
    run('git', 'commit', '--message', `Release ${version}`);
    run('git', 'push', '--atomic', 'origin', 'main', `HEAD:refs/tags/${tag}`);
  } catch (error) {
    // The working tree was clean, so this discards only the changes of this script.
    run('git', 'reset', '--hard', start);
    throw new Error(
      `${(error as Error).message}\nThe local changes were undone. Unless origin has the release, try again.`,
    );
  }
  console.log(`Pushed ${tag}. When the Release workflow's checks have passed, approve its job 'publish'.`);
  run('git', 'tag', '--no-sign', tag);
}

function checkRepository(): void {
  if (run('git', 'status', '--porcelain', '--untracked-files') !== '') {
    throw new Error('There are local changes. Commit or stash them.');
  }
  run('git', 'fetch', '--tags', 'origin');
  const isCurrent = run('git', 'rev-parse', 'HEAD') === run('git', 'rev-parse', 'origin/main');
  if (run('git', 'branch', '--show-current') !== 'main' || !isCurrent) {
    throw new Error('A release starts from origin/main. Switch to main, and pull or push it.');
  }
}

function checkVersion(version: string): void {
  if (!/^\d+\.\d+\.\d+$/.test(version)) throw new Error("Pass a version, as in 'npm run release -- 0.2.0'.");
  const [newest = ''] = run('git', 'tag', '--list', 'v[0-9]*', '--sort=-version:refname').split('\n');
  if (`v${version}`.localeCompare(newest, 'en', { numeric: true }) <= 0) {
    throw new Error(`${newest} is already released. Choose a higher version.`);
  }
  if (!UNRELEASED.test(readFileSync('CHANGELOG.md', 'utf8'))) {
    throw new Error("CHANGELOG.md has no section '## Unreleased'. Add one with the changes of this release.");
  }
}

function writeVersion(version: string): void {
  run('npm', 'version', version, '--no-git-tag-version', '--allow-same-version');
  const today = new Date().toISOString().slice(0, 10);
  rewrite('CHANGELOG.md', (text) => text.replace(UNRELEASED, `## ${version} (${today})`));
  for (const page of run('git', 'ls-files', 'README.md', 'docs/*.md').split('\n')) {
    rewrite(page, (text) =>
      text
        .replace(/^Version \d+\.\d+\.\d+,/m, `Version ${version},`)
        .replace(/^The package is not published yet.*\n/m, '')
        .replace(/(\.\/)?cdk8s-redis-sentinel[-@]\d+\.\d+\.\d+(\.tgz)?/g, `cdk8s-redis-sentinel@${version}`),
    );
  }
  run('npm', 'run', 'synth');
}

function rewrite(file: string, change: (text: string) => string): void {
  writeFileSync(file, change(readFileSync(file, 'utf8')));
}

function run(program: string, ...args: string[]): string {
  return execFileSync(program, args, { encoding: 'utf8', stdio: 'pipe' }).trim();
}
