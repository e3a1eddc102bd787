// @module-tag long
import { expect, it } from 'vitest';
import { IMAGES } from '../../../../src/contract/versions/images.js';
import { documentedMain, newApp } from '../../../repository/docs/support/apps.js';
import { ARCHIVE, example, PACK, PACKAGE } from '../../../repository/docs/support/examples.js';
import { blocksOf, read } from '../../../repository/docs/support/pages.js';
import { CLONE } from '../../../support/clone.js';
import { answering, CONFIRMED } from '../../../support/shell.js';
import { workspace } from './support.js';

it('a fresh clone is deployed with `cdk8s synth`, and passes its verification', async () => {
  const { shell } = await workspace('clone', 'memory: 256Mi');
  await shell.must(`${CLONE}\nrm -r dist\n${example('docs/library.md', 'cdk8s synth')}`);
  await shell.must('kubectl wait job --all --for=condition=complete --timeout=5m');
  expect(await shell.must('kubectl logs --tail=-1 -l app.kubernetes.io/component=verification')).toContain(
    '"verdict":"healthy"',
  );
  const applied = await shell.must(
    'rm charts/observed.yaml && npx cdk8s synth --stdout | kubectl apply --dry-run=server -f -',
  );
  expect(applied).toMatch(/service\/development-0 unchanged.*statefulset.apps\/application created/s);
});

it("the README's first commands deploy its chart, and show the Job's get, set and del", async () => {
  const { shell } = await workspace('quickstart', 'memory: 256Mi');
  const commands = example('README.md', 'dist/quickstart', { 'npm ci': `${CLONE}\nrm -r dist` });
  const quoted = blocksOf('README.md').find(({ words }) => words[0] === 'verify');
  const printed = await shell.must(commands);
  for (const message of (quoted?.text ?? 'no block').trimEnd().split('\n')) expect(printed).toContain(message);

  // A suspended Job never completes, like one that has failed.
  await shell.must(`kubectl create job earlier --image=none --dry-run=client -o json |
    kubectl patch --local -f - --type merge -p '{"spec":{"suspend":true}}' -o json | kubectl create -f -
    kubectl label job earlier cdk8s-redis-sentinel/topology=quickstart`);
  const again = commands.slice(commands.indexOf('kubectl apply'));
  await shell.must(again.replace('--timeout=10m', '--timeout=2s'), { failures: [1] });
  await shell.must(`${/Before a second attempt, run `(.+?)`/.exec(read('README.md'))?.[1]}\n${again}`);
});

it('a new cdk8s app deploys a topology and a client, and follows the procedures of day 2', async () => {
  const { shell } = await workspace('new-app', 'name: production\naccess: { master: true }');
  // The other guides call their topology `production`.
  const values = { demo: 'production' };
  const edit = (from: string | RegExp, to: string) => {
    expect(shell.read('main.ts')).toMatch(from);
    shell.write({ 'main.ts': shell.read('main.ts').replace(from, to) });
  };
  const start = (fragment: string) =>
    shell.write({ 'main.ts': documentedMain('docs/getting-started.md', fragment).replaceAll('demo', 'production') });
  // `diff` exits with 1 if there is a change.
  const apply = () => shell.must(example('docs/day-2.md', 'preview the change'), { failures: [1] });
  const connect = example('docs/getting-started.md', 'INCR visits');
  const visit = () => shell.until(`kubectl rollout status deployment/shop && ${connect.split('\n').at(-2)}`, /^\d+$/m);

  shell.write(newApp());
  await shell.must(`kubectl delete secret --all && ${PACK}`);
  await shell.must(example('docs/getting-started.md', 'npm install', { [PACKAGE]: ARCHIVE }));
  start('new App()');
  const preview = example('docs/getting-started.md', 'diff dist/ --cluster');
  expect(await shell.must(preview, { failures: [1] })).toMatch(/^production: new$/m);
  expect(await shell.must(example('docs/getting-started.md', 'status demo', values))).toContain('production: healthy');
  start('.bind(');
  edit(/docker.io\/library\/redis:[\d.]+/, IMAGES.redis);
  expect(await shell.must(connect)).toMatch(/^1$/m);
  expect(await shell.must(example('docs/getting-started.md', 'client demo', values))).toContain('production-auth');
  expect(await shell.must(example('docs/backups.md', 'npx cdk8s synth'))).not.toContain('created');

  edit('mebibytes(256)', 'mebibytes(320)');
  const resized = await shell.must(example('docs/day-2.md', 'changes nothing if'), { ...answering(), failures: [1] });
  expect(resized).toMatch(/nothing to do.*rolling update complete/s);

  await shell.must(
    example('docs/security.md', 'openssl req -x509') +
      example('docs/security.md', 'openssl x509 -req', { 'namespace=redis': `namespace=${shell.namespace}` }) +
      example('docs/security.md', '"$name-tls"'),
  );
  edit('RedisSentinel }', 'RedisSentinel, Tls }');
  edit('verification: true,', `$&\n${/tls: .*/.exec(documentedMain('docs/day-2.md', 'transition'))}`);
  await apply();
  for (const stage of ["transition: 'internal'", "transition: 'prefer'", '']) {
    edit(/transition: '\w+'/, stage);
    await apply();
    await visit();
  }

  const old = await shell.must(`${example('docs/day-2.md', 'mktemp')}echo "old=$old"`);
  await shell.until('cdkrs status production', /the old password still works/);
  await shell.must(`${/^old=.*/m.exec(old)}\n${example('docs/day-2.md', 'revoke production')}`, CONFIRMED);
  await visit();

  edit('Tls }', 'Spread, Tls }');
  edit('verification: true,', '$& servers: 5, spread: Spread.PREFERRED,');
  await apply();
  expect(await shell.must('cdkrs verify production')).toContain('production: healthy');
  await visit();

  await shell.must(example('docs/day-2.md', 'get -f dist/'));
  await shell.must(example('docs/day-2.md', 'delete pvc -l'));
  const left = await shell.must('kubectl get deployments,statefulsets,services,pvc,secrets,jobs,configmaps -o name');
  expect(left.trim().split('\n')).toEqual([
    'deployment.apps/shop',
    'secret/production-tls',
    'configmap/kube-root-ca.crt',
  ]);
}, 2_400_000);
