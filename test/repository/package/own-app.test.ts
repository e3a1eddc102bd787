// @module-tag slow
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { expect, it, onTestFinished } from 'vitest';
import { Shell } from '../../support/shell.js';
import { documentedMain } from '../docs/support/apps.js';
import { example } from '../docs/support/examples.js';
import { read, root } from '../docs/support/pages.js';

it("the guide's first app pushes a manifest without programs, despite the .gitignore of `cdk8s init`", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'redis-sentinel-own-app-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const shell = new Shell(folder);
  shell.write({
    '.gitignore': read('node_modules/cdk8s-cli/templates/typescript-app/{{}}.gitignore'),
    'cdk8s.yaml': 'language: typescript\napp: node main.mjs\n',
    'package.json': '{}\n',
    'main.mjs': transformSync(documentedMain('docs/gitops.md', 'moveProgramsTo'), { loader: 'ts' }).code,
  });
  await shell.must(`mkdir node_modules
ln -s '${root}' node_modules/cdk8s-redis-sentinel
for name in .bin cdk8s; do ln -s '${root}'/node_modules/$name node_modules; done
git init -q -b main
git init -q --bare .git/remote
git remote add origin .git/remote
git config user.name Test
git config user.email test@example.com
git config push.default current`);

  await shell.must(example('docs/gitops.md', '.gitignore.bak', { 'cdk8s synth': 'cdk8s synth --no-check-upgrade' }));

  const manifest = await shell.must('git show origin/main:dist/shop.k8s.yaml');
  expect(manifest).toContain('kind: StatefulSet');
  expect(manifest).not.toMatch(/^ {2}\S+\.cjs(\.part\d+)?:/m);
  // Git shows dashes instead of line counts for a file whose diff is hidden.
  expect(await shell.must('git show --numstat origin/main')).toContain('-\t-\tdist/programs.k8s.yaml');
});
