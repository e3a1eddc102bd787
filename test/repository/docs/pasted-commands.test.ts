// @module-tag slow
// Runs the documented shell blocks that delete or write something twice, too early, or with a command that fails.
// Shell functions replace the programs that need a cluster.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Shell } from '../../support/shell.js';
import { folderWith } from '../../unit/cli/command.js';
import { example } from './support/examples.js';

const shellWith = (files: Record<string, string> = {}) => new Shell(folderWith(), files);

it('a second run keeps the key of the CA', async () => {
  const shell = shellWith({ 'ca.key': 'the key', 'ca.crt': 'the certificate' });
  await shell.run(example('docs/security.md', 'openssl req -x509'));
  expect([shell.read('ca.key'), shell.read('ca.crt')]).toEqual(['the key', 'the certificate']);
});

it.each([
  ['production-auth.yaml', example('docs/security.md', 'sops --encrypt')],
  ['production-auth.sealed.yaml', example('docs/security.md', 'kubeseal')],
])('a second run keeps the password in %s', async (file, block) => {
  const shell = shellWith({ [file]: 'the password' });
  await shell.run(`kubectl() { echo new; }; sops() { cat; }; kubeseal() { cat; }\n${block}`);
  expect(shell.read(file)).toBe('the password');
});

it('a failed encryption leaves no password in plain text', async () => {
  const shell = shellWith();
  await shell.run(`kubectl() { echo plain; }; sops() { false; }\n${example('docs/security.md', 'sops --encrypt')}`);
  expect(shell.read('production-auth.yaml')).toBe('');
});

it('a repeated first step of a rotation changes the password once, and keeps the old one', async () => {
  const shell = shellWith({ secret: 'first', patches: '' });
  const kubectl = `export TMPDIR=$PWD
    kubectl() {
      if [ "$1" = get ]; then base64 <secret; elif [ -e reachable ]; then echo "$*" | tee -a patches >secret; else false; fi
    }`;
  const step = example('docs/day-2.md', 'mktemp');
  await shell.run(`${kubectl}\n${step}touch reachable\n${step}${step}cp "$old" saved`);
  expect([shell.read('patches').match(/^patch/gm)?.length, shell.read('saved')]).toEqual([1, 'first']);
});

it.each([
  ['before the change is applied', 5, 'true', ''],
  ['if the rollout fails', 3, 'false', ''],
  ['after the rollout', 3, 'true', 'deleted\n'],
])('the volumes of removed servers are deleted only after scaling down: %s', async (_, replicas, rollout, expected) => {
  const kubectl = `kubectl() { case $1 in get) echo ${replicas};; rollout) ${rollout};; delete) echo deleted;; esac; }`;
  expect((await shellWith().run(`${kubectl}\n${example('docs/day-2.md', 'production-3')}`)).text).toBe(expected);
});

const DUMP = 'replaced-20270115T093000000Z.rdb';
const copyDump = (copy: string) => `kubectl() {
    case "$*" in
      *' cp '*) ${copy} volume >"\${@: -1}";;
      *' cat '*) cat volume;;
      *' rm '*) rm volume;;
    esac
  }
  ${example('docs/disaster-recovery.md', 'cp -c redis')}`;

it('a dump stays on the volume until its copy is complete', async () => {
  const shell = shellWith({ volume: 'the whole dump' });
  await shell.run(copyDump('head -c 3'));
  expect(shell.read('volume')).toBe('the whole dump');
  await shell.must(copyDump('cat'));
  expect(existsSync(join(shell.folder, 'volume'))).toBe(false);
  await shell.run(copyDump('cat'));
  expect(shell.read(DUMP)).toBe('the whole dump');
});

it("converting a release keeps the user's values.yaml", async () => {
  const shell = shellWith({ 'values.yaml': 'mine' });
  const helm = "helm() { printf 'architecture: replication\\nsentinel: { enabled: true }\\n'; }";
  await shell.must(`${helm}\n${example('docs/migration.md', 'helm get values')}`);
  expect(shell.read('values.yaml')).toBe('mine');
  expect(shell.read('charts/cache.yaml')).toContain('profile');
});

it("copying the manifests into a Helm chart keeps the chart's own files", async () => {
  const own = { 'my-chart/manifests/own.yaml': 'mine', 'my-chart/templates/manifests.yaml': 'mine' };
  const shell = shellWith({ ...own, 'dist/cache.k8s.yaml': 'kind: Service\n' });
  await shell.must(example('docs/output-forms.md', 'Files.Glob'));
  expect(Object.keys(own).map((file) => shell.read(file))).toEqual(['mine', 'mine']);
});
