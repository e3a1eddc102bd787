// @module-tag slow
// Runs the shell blocks of the how-to pages that need no cluster. The others are in test/e2e/cluster/examples.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Include, Testing } from 'cdk8s';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { objectsBelow } from '../../../src/cli/shared/manifest-input.js';
import { Shell } from '../../support/shell.js';
import { contents, folderWith } from '../../unit/cli/command.js';
import { example, WITH_TOPOLOGY_FILE } from './support/examples.js';

const long = { tags: 'long' };
const isInstalled = (...programs: string[]) => programs.every((name) => !spawnSync(name, ['--help']).error);
const project = () =>
  new Shell(folderWith(), { 'charts/production.yaml': 'auth: { generated: {} }\nverification: true\n' });

it('getting started creates a topology file and its manifests, for a cluster with one node', async () => {
  const shell = new Shell(folderWith());
  const [offline = ''] = example('docs/getting-started.md', 'init charts/demo.yaml').split('kubectl');
  await shell.must(offline);
  expect(shell.read('dist/demo/demo.k8s.yaml')).toContain('kind: StatefulSet');
  expect(shell.read('dist/demo/demo.k8s.yaml')).not.toContain('requiredDuringScheduling');
});

it("the FAQ's file for other languages has every object, and cdk8s can include it", async () => {
  const shell = project();
  await shell.must(`${example('docs/faq.md', 'synth --stdout')}cdkrs synth`);
  const chart = Testing.chart();
  new Include(chart, 'Redis', { url: join(shell.folder, 'redis.k8s.yaml') });
  const included = chart.toJson();
  const written = objectsBelow(join(shell.folder, 'dist'));
  expect(included).toHaveLength(written.length);
  expect(included).toEqual(expect.arrayContaining(written));
});

it('client prints the settings for an application', long, async () => {
  const shell = project();
  expect(await shell.must(example('docs/applications.md', 'client charts/'))).toContain('REDIS_SENTINELS=');
  await shell.must('cdkrs synth');
  expect(await shell.must(example('docs/clients.md', '--format values', WITH_TOPOLOGY_FILE))).toContain(
    'production-auth',
  );
  expect(await shell.must(example('docs/clients.md', '--format sidecar', WITH_TOPOLOGY_FILE))).toContain('haproxy');
});

it('synth writes plain YAML, a Kustomize base and a Helm chart', long, async () => {
  const shell = project();
  await shell.must(example('docs/output-forms.md', '--format helm'));
  expect(Object.keys(contents(shell.folder))).toEqual(
    expect.arrayContaining([
      'dist/production/production.k8s.yaml',
      'bases/production/kustomization.yaml',
      'helm-charts/production/Chart.yaml',
    ]),
  );
});

it('export-programs writes a Dockerfile', async () => {
  const shell = project();
  await shell.must(example('docs/hardening.md', 'export-programs'));
  expect(shell.read('programs-image/Dockerfile')).toContain('COPY');
});

it('a rehearsal passes', long, async () => {
  expect(await project().must(example('docs/getting-started.md', 'rehearse', { demo: 'production' }))).toContain(
    'checks, all passed',
  );
});

it.runIf(isInstalled('kubectl', 'sops'))('SOPS encrypts the password', long, async () => {
  const shell = project();
  // The public key from the documentation of age.
  const recipient = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p';
  await shell.must(`AGE_RECIPIENT=${recipient}\n${example('docs/security.md', 'sops --encrypt')}`);
  expect(parse(shell.read('production-auth.yaml'))).toMatchObject({
    metadata: { name: 'production-auth' },
    data: { password: expect.stringMatching(/^ENC\[/) },
  });
});

it.runIf(isInstalled('kubectl', 'kubeseal'))('kubeseal seals the password', long, async () => {
  const shell = project();
  // With a certificate, kubeseal needs no controller.
  await shell.must('openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=controller -keyout key.pem -out cert.pem');
  await shell.must(`export SEALED_SECRETS_CERT=cert.pem\n${example('docs/security.md', 'kubeseal')}`);
  expect(parse(shell.read('production-auth.sealed.yaml'))).toMatchObject({
    kind: 'SealedSecret',
    metadata: { namespace: 'redis' },
    spec: { encryptedData: { password: expect.any(String) } },
  });
});
