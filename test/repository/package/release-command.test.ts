// @module-tag slow
import { expect, it } from 'vitest';
import { Shell } from '../../support/shell.js';
import { folderWith } from '../../unit/cli/command.js';
import { read, root } from '../docs/support/pages.js';

const release = (version: string) => `node '${root}/tools/build/release.ts' ${version}`;
const PROTECT_TAGS = `printf '#!/bin/sh\\ntest $1 = refs/heads/main' >../origin/hooks/update && chmod +x ../origin/hooks/update`;
const STATE = 'git status --porcelain && git rev-parse HEAD && git ls-remote origin';

/** Creates a small project with the real installation steps, and pushes it to a local remote. */
async function project(): Promise<Shell> {
  const shell = new Shell(folderWith(), {
    'package.json': JSON.stringify({ version: '0.1.0', scripts: { synth: 'echo $npm_package_version >dist' } }),
    'CHANGELOG.md': '## Unreleased\n',
    'README.md': read('README.md'),
    'docs/getting-started.md': read('docs/getting-started.md'),
  });
  await shell.must(`git init -q --bare ../origin && git init -q -b main && git remote add origin ../origin
    git config user.name test && git config user.email test@example.org
    git add . && git commit -qm first && git tag v0.9.0 && git push -q origin main v0.9.0`);
  return shell;
}

it('pushes a tag whose files name the version, and does so only once', async () => {
  const shell = await project();
  await shell.must(release('0.10.0'));
  const tagged = (file: string) => shell.must(`git -C ../origin show v0.10.0:${file}`);
  expect(await tagged('dist')).toBe('0.10.0\n');
  expect(await tagged('CHANGELOG.md')).toMatch(/^## 0\.10\.0 \(\d{4}-\d\d-\d\d\)\n$/);
  expect(await tagged('README.md')).toContain('Version 0.10.0,');
  for (const page of ['README.md', 'docs/getting-started.md']) {
    expect(await tagged(page)).toContain('npm install cdk8s-redis-sentinel@0.10.0\n');
    expect(await tagged(page)).not.toMatch(/not published|tarball/);
  }
  expect(await shell.must(release('0.10.0'), { failures: [1] })).toContain('already released');
  expect(await shell.must(release('0.10.1'), { failures: [1] })).toContain('no section');
});

it.each([
  ['an invalid version', ':', 'v1', 'Pass a version'],
  ['an option', ':', '1.0.0 --dry-run', 'has no options'],
  ['an older version', ':', '0.8.0', 'already released'],
  ['local changes', 'echo more >>README.md', '1.0.0', 'local changes. Commit'],
  ['an unpushed commit', 'git commit -qm more --allow-empty', '1.0.0', 'origin/main'],
  ['a refused tag', PROTECT_TAGS, '1.0.0', 'were undone'],
])('changes nothing after %s', async (_, setup, version, message) => {
  const shell = await project();
  const before = await shell.must(`${setup} && ${STATE}`);
  expect(await shell.must(release(version), { failures: [1] })).toContain(message);
  expect(await shell.must(STATE)).toBe(before);
});

it("changes nothing in npm's dry run, which still runs the script", async () => {
  const shell = await project();
  const before = await shell.must(STATE);
  expect(await shell.must(`npm_config_dry_run=true ${release('1.0.0')}`, { failures: [1] })).toContain('no dry run');
  expect(await shell.must(STATE)).toBe(before);
});
