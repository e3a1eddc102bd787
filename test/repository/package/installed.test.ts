// @module-tag long
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, normalize } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { linksOf, PAGES } from '../docs/support/pages.js';

// Installs the package into an empty folder from an archive and from a Git URL, as a user would.

const root = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'redis-sentinel-installed-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const git = (...words: string[]) => execFileSync('git', words, { cwd: folder, stdio: 'pipe' });
const hasRegistry = spawnSync('npm', ['ping', '--fetch-retries=0', '--fetch-timeout=10000']).status === 0;

/** Commits the working tree's files to a new Git repository, and returns its URL. */
function makeRepository(): string {
  const clone = join(folder, 'repository');
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root });
  const files = listed
    .toString()
    .split('\0')
    .filter((file) => file !== '' && existsSync(join(root, file)));
  mkdirSync(clone);
  execFileSync('tar', ['-cf', join(folder, 'files.tar'), '--null', '-T', '-'], { cwd: root, input: files.join('\0') });
  execFileSync('tar', ['-xf', join(folder, 'files.tar'), '-C', clone]);
  git('-C', clone, 'init', '-q');
  git('-C', clone, 'add', '-A');
  git('-C', clone, '-c', 'user.name=test', '-c', 'user.email=test@example.org', 'commit', '-q', '-m', 'all');
  return `git+file://${clone}`;
}

function makeArchive(): string {
  const words = ['pack', '--ignore-scripts', '--silent', '--pack-destination', folder];
  return join(folder, execFileSync('npm', words, { cwd: root, encoding: 'utf8' }).trim());
}

const WAYS: [string, () => string][] = [
  ['an archive', makeArchive],
  ['a Git URL', makeRepository],
];

describe.skipIf(!hasRegistry).each(WAYS)('installed from %s (needs an npm registry)', (way, make) => {
  it('the CLI runs, and the documentation and all its link targets are included', { timeout: 900_000 }, () => {
    const app = join(folder, way.replaceAll(' ', '-'));
    mkdirSync(app);
    writeFileSync(join(app, 'package.json'), '{ "private": true }');
    execFileSync('npm', ['install', '--no-audit', '--no-fund', make()], { cwd: app, stdio: 'pipe' });
    const command = join(app, 'node_modules/.bin/cdk8s-redis-sentinel');
    writeFileSync(join(app, 'cache.yaml'), 'memory: 1Gi\n');
    expect(execFileSync(command, ['synth', 'cache.yaml'], { cwd: app, encoding: 'utf8' })).toBe('dist/cache new\n');
    expect(readFileSync(join(app, 'dist/cache/cache.k8s.yaml'), 'utf8')).toContain('kind: StatefulSet');

    const installed = join(app, 'node_modules/cdk8s-redis-sentinel');
    const missing = PAGES.flatMap(linksOf)
      .filter(({ target }) => !/^[a-z]+:|^#/.test(target))
      .map(({ page, target }) => normalize(join(dirname(page), target.replace(/#.*/, ''))))
      .filter((path) => !existsSync(join(installed, path)));
    expect(PAGES.filter((page) => !existsSync(join(installed, page)))).toEqual([]);
    expect([...new Set(missing)]).toEqual([]);
    expect(readdirSync(installed)).not.toContain('node_modules');
  });
});
