// @module-tag long

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { fleetFiles } from '../../support/fleet.js';
import { Shell } from '../../support/shell.js';
import { documentedMain, newApp } from '../docs/support/apps.js';
import { ARCHIVE, example, PACK, PACKAGE, WITH_TOPOLOGY_FILE } from '../docs/support/examples.js';
import { PAGES } from '../docs/support/pages.js';

// Installs the package into an empty folder from an archive and from a Git URL, as a user would.

const root = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'redis-sentinel-installed-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const git = (...words: string[]) => execFileSync('git', words, { cwd: folder, stdio: 'pipe' });
const hasRegistry = spawnSync('npm', ['ping', '--fetch-retries=0', '--fetch-timeout=10000']).status === 0;

/** Commits the working tree's files to a new Git repository, and returns its path. */
function makeRepository(): string {
  const clone = mkdtempSync(join(folder, 'repository-'));
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root });
  const files = listed
    .toString()
    .split('\0')
    .filter((file) => file !== '' && existsSync(join(root, file)));
  execFileSync('tar', ['-cf', join(folder, 'files.tar'), '--null', '-T', '-'], { cwd: root, input: files.join('\0') });
  execFileSync('tar', ['-xf', join(folder, 'files.tar'), '-C', clone]);
  git('-C', clone, 'init', '-q');
  git('-C', clone, 'add', '-A');
  git('-C', clone, '-c', 'user.name=test', '-c', 'user.email=test@example.org', 'commit', '-q', '-m', 'all');
  return clone;
}

function pinned(name: string): string {
  return `${name}@${JSON.parse(readFileSync(join(root, 'node_modules', name, 'package.json'), 'utf8')).version}`;
}

const WAYS: [string, () => string][] = [
  ['an archive', () => `${PACK}\n${example('docs/getting-started.md', 'npm install', { [PACKAGE]: ARCHIVE })}`],
  [
    'a Git URL',
    () => example('docs/getting-started.md', 'npm install', { [PACKAGE]: `git+file://${makeRepository()}` }),
  ],
];

describe.skipIf(!hasRegistry).each(WAYS)('installed from %s (needs an npm registry)', (_, install) => {
  it('the CLI runs, and the documentation is included', { timeout: 900_000 }, async () => {
    const shell = new Shell(folder, { 'package.json': '{}' });
    const app = shell.folder;
    await shell.must(install());
    const command = join(app, 'node_modules/.bin/cdk8s-redis-sentinel');
    writeFileSync(join(app, 'cache.yaml'), 'memory: 1Gi\n');
    expect(execFileSync(command, ['synth', 'cache.yaml'], { cwd: app, encoding: 'utf8' })).toBe('dist/cache new\n');
    expect(readFileSync(join(app, 'dist/cache/cache.k8s.yaml'), 'utf8')).toContain('kind: StatefulSet');

    const installed = join(app, 'node_modules/cdk8s-redis-sentinel');
    expect(PAGES.filter((page) => !existsSync(join(installed, page)))).toEqual([]);
    expect(readdirSync(installed)).not.toContain('node_modules');
  });
});

describe.skipIf(!hasRegistry)('the documented commands (need an npm registry)', () => {
  it.each([ARCHIVE, root])(
    'install %s in a new cdk8s app, whose first examples compile and give each server its own node',
    async (source) => {
      const shell = new Shell(folder, newApp());
      // npm links a folder, so the app gets second copies of these. TypeScript accepts them only in the same version.
      if (source === root)
        await shell.must(`npm install --save-exact ${['cdk8s', 'constructs'].map(pinned).join(' ')}`);
      await shell.must(`${PACK}\n${example('README.md', 'npm install', { [PACKAGE]: source })}`);
      for (const page of ['README.md', 'docs/getting-started.md']) {
        shell.write({ 'main.ts': documentedMain(page, '.bind(') });
        const manifest = await shell.must('npm run -s compile && npx cdk8s synth >/dev/null && cat dist/*');
        expect(manifest).toContain('name: REDIS_PASSWORD_FILE');
        expect(manifest).toContain('requiredDuringScheduling');
      }
    },
    600_000,
  );

  it('set up a GitOps repository, and describe a change for a pull request', async () => {
    const shell = new Shell(folder);
    await shell.must(`git init -q --bare ../origin && git init -q -b main && git remote add origin ../origin
      git config user.name test && git config user.email test@example.org && git config push.default current
      ${PACK}`);
    await shell.must(example('docs/gitops.md', 'npm install', { [PACKAGE]: ARCHIVE }));
    await shell.must('npx cdkrs init charts/production.yaml');
    await shell.must(example('docs/gitops.md', 'Add Redis'));
    const pushed = await shell.must('git -C ../origin ls-tree -r --name-only main');
    expect(pushed).toContain('dist/production/production.k8s.yaml');
    expect(pushed).not.toContain('node_modules');

    const comment = `npx cdkrs synth\n${example('docs/gitops.md', 'comment.md', WITH_TOPOLOGY_FILE)}`;
    await shell.must(`echo 'maxmemoryPolicy: allkeys-lru' >>charts/production.yaml\n${comment}`);
    expect(shell.read('comment.md')).toContain('allkeys-lru');
    await shell.must(`echo 'persistence: { size: 4Gi }' >>charts/production.yaml\n${comment}`, { failures: [1] });
  });

  it('upgrade the library in one environment, and roll it back', async () => {
    const shell = new Shell(folder, fleetFiles(join(root, 'docs/fleets.md'), 1));
    // The next release is this one with another version.
    await shell.must(`${PACK} && tar -xf ${ARCHIVE}
      sed -i "s/\\"$(cdkrs --version)\\"/\\"99.0.0\\"/g" package/package.json package/build/cli.js
      tar -czf next.tgz package && cdkrs synth && cp -r dist before`);
    await shell.must(example('docs/fleets.md', '--prefix next', { [PACKAGE]: '"$PWD/next.tgz"' }));
    const preview = await shell.must(example('docs/fleets.md', '.bin/cdkrs diff'), { failures: [1] });
    expect(preview).toMatch(/^staging\/shop: changed.*The library changes from \S+ to 99\.0\.0/s);
    expect((await shell.run('diff -rq before dist')).text.match(/dist\/\w+/g)).toEqual(['dist/staging']);
    await shell.must(`${example('docs/fleets.md', 'sentinel synth charts/staging')}diff -r before dist`);
  });

  it('simulate the durable profile in a clone', async () => {
    const shell = new Shell(folder);
    await shell.must(`git clone -q '${makeRepository()}' .`);
    await shell.must('npm ci');
    // test/simulation runs the full number of schedules.
    expect(await shell.must(example('docs/durable.md', 'npm run simulate', { 1000: '13' }))).toMatch(/\b13\b/);
  });
});
