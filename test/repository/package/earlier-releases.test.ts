import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { earlierReleases } from '../../support/earlier-releases.js';

it('the upgrade tests start from the two releases before this commit', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'releases-'));
  // git must not inherit the user's configuration, or the repository that a Git hook sets in the environment.
  const env = { PATH: process.env.PATH };
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], { cwd, env });
  git('init', '--quiet');
  mkdirSync(join(cwd, 'dist/cache'), { recursive: true });
  for (const tag of ['v0.8.0', 'v0.9.0', 'v0.10.0-rc.0', 'v0.10.0', 'v0.11.0']) {
    writeFileSync(join(cwd, 'dist/cache/cache.k8s.yaml'), tag);
    git('add', '.');
    git('commit', '-m', tag);
    git('tag', tag);
  }
  expect(earlierReleases('cache', '', cwd).flatMap(({ objects }) => objects)).toEqual(['v0.10.0', 'v0.9.0']);
});

it('a misspelt UPGRADE_FROM fails the upgrade tests instead of skipping them', () => {
  expect(() => earlierReleases('production', 'no-such-tag')).toThrow('no-such-tag');
});
