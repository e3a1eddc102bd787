import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../docs/support/pages.js';

const FOLDERS = ['.ci', '.github', 'bench', 'charts', 'dist', 'docs', 'simulator', 'src', 'test', 'tools'];
const FILES = [
  ...['.gitattributes', '.gitignore', '.node-version', '.npmrc', '.shellcheckrc', 'biome.json', 'cdk8s.yaml'],
  ...['package.json', 'package-lock.json', 'tsconfig.json', 'renovate.json'],
  'vitest.config.ts',
  ...['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md', 'LICENSE'],
];

// This catches stray files that were committed by accident.
it.skipIf(!existsSync(join(root, '.git')))('the repository root contains only the expected files and folders', () => {
  const files = execFileSync('git', ['ls-files'], {
    cwd: root,
    encoding: 'utf8',
  });
  const tops = new Set(files.split('\n').flatMap((file) => file.split('/')[0] || []));
  expect([...tops].filter((top) => !FOLDERS.includes(top) && !FILES.includes(top))).toEqual([]);
});

it.skipIf(!existsSync(join(root, '.git')))('a checkout by Git for Windows has no carriage returns', () => {
  const checkedOut = (file: string) =>
    execFileSync('git', ['-c', 'core.autocrlf=true', 'cat-file', '--filters', `:${file}`], { cwd: root });
  const files = [
    'src/constructs/agent/scripts/launch.sh',
    'src/constructs/access/scripts/follow.lua',
    'charts/cache.yaml',
  ];
  expect(files.filter((file) => checkedOut(file).includes('\r'))).toEqual([]);
});

it('the lock file contains no registry URLs', () => {
  expect(readFileSync(join(root, 'package-lock.json'), 'utf8')).not.toContain('"resolved"');
});
