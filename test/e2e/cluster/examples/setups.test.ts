// @module-tag long
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CertificateAuthority, contentOf } from '../../../../src/cli/rehearse/certificates.js';
import { example } from '../../../repository/docs/support/examples.js';
import { fleetFiles } from '../../../support/fleet.js';
import { answering } from '../../../support/shell.js';
import { Shell } from '../support/documented.js';
import { hasHelm, root } from '../support/environment.js';
import { provideImages } from '../support/images.js';
import { rcloneConfig, startStore } from '../support/store.js';
import { inPod, podIds, startRedis, workspace } from './support.js';

it("the first commands of the CLI's page and of the kind example deploy a healthy topology", async () => {
  const { shell } = await workspace('first', 'memory: 1Gi');
  await shell.must('kubectl delete secret cache-auth');
  expect(await shell.must(example('docs/cli.md', 'init charts/cache.yaml'))).toContain('healthy');

  const { shell: kind } = await workspace('kind', 'memory: 1Gi');
  await kind.must(`cdkrs synth '${root}/charts/development.yaml'`);
  const log = await kind.must(example('docs/getting-started.md', 'kind create', { 'kind create cluster': '' }));
  expect(log).toMatch(/"verdict":\s*"healthy"/);
});

it('a topology with users and TLS gets its Secrets, serves redis-cli, and renews its certificate', async () => {
  const file = `name: production
auth: { secret: { name: production-auth }, users: [{ name: shop, keys: ["shop:*"] }] }
tls: { secret: { name: production-tls } }`;
  const { topology, shell } = await workspace('secure', file);
  const keys = async () => Object.keys(JSON.parse(await shell.must('kubectl get secret production-auth -o json')).data);
  await shell.must(`kubectl delete secret --all\n${example('docs/security.md', 'create secret')}`);
  expect(await keys()).toEqual(['password']);
  await shell.must(`kubectl delete secret --all\n${example('docs/security.md', '--from-literal=shop')}`);
  expect(await keys()).toEqual(['password', 'shop']);

  const authority = new CertificateAuthority();
  const issue = () => {
    shell.write(contentOf(authority.issue({ names: [`DNS:*.${shell.namespace}.svc.cluster.local`, 'IP:127.0.0.1'] })));
    return shell.must(example('docs/day-2.md', 'tls.crt'));
  };
  await issue();
  await topology.apply();
  await topology.ready(120);
  await shell.until('cdkrs status production', /^production: healthy/);

  shell.write({ 'commands.txt': 'SET shop:key from-a-file\nGET shop:key\n' });
  const session = answering([/:\d+> /, 'INFO replication'], [/role:master.*:\d+> /s, 'exit']);
  const output = await shell.must(example('docs/runbooks.md', 'commands.txt'), session);
  expect(output).toMatch(/role:master.*role:slave.*mymaster.*OK\s+"?from-a-file/s);

  const before = await podIds(topology);
  await issue();
  await topology.hurryKubelets();
  await shell.until(example('docs/day-2.md', 'grep certificate-'), /(certificate-in-use.*){3}/s);
  expect(await podIds(topology)).toEqual(before);
});

it.runIf(hasHelm)('a Helm release passes its test, and its Sentinels reply on node ports', async () => {
  const file = `name: production
verification: true
allowPlainText: true
access: { external: { host: redis.example.com, firstPort: 30000 } }
network: { from: [{ ipBlock: { cidr: 0.0.0.0/0 } }] }`;
  const { topology, shell } = await workspace('helm', file);
  shell.write({ 'production.yaml': file });
  await shell.must('cdkrs synth production.yaml --format helm -o helm-charts');
  const log = await shell.must(example('docs/output-forms.md', 'helm install', { caches: shell.namespace }));
  expect(log).toMatch(/"verdict":\s*"healthy"/);

  await startRedis(topology.kubectl, 'client', 'production-auth');
  // If the nodes share one network namespace, they also share a kube-proxy, which opens only the first node's ports.
  const firstNode = '{.items[0].status.addresses[?(@.type=="InternalIP")].address}';
  const node = { 'redis.example.com': (await shell.must(`kubectl get nodes -o jsonpath='${firstNode}'`)).trim() };
  const outside = (script: string) =>
    shell.must(inPod('client', `cd /tmp; printf %s "$REDIS_PASSWORD" >password\n${script}`));
  const master = 'redis.example.com\n30001\n';
  expect(
    await outside(example('docs/external-clients.md', 'redis-cli', { ...node, ' --tls --cacert ca.crt': '' })),
  ).toBe(master);
  const askEach = `for address in $(echo "$REDIS_SENTINELS" | tr , ' '); do
    REDISCLI_AUTH=$(cat "$REDIS_PASSWORD_FILE") redis-cli -u "redis://$address" SENTINEL GET-MASTER-ADDR-BY-NAME "$REDIS_MASTER_NAME"
  done`;
  expect(await outside(example('docs/external-clients.md', 'export', node) + askEach)).toBe(master.repeat(3));
});

it('a fleet is deployed, upgraded in staging, and inspected as the output of a cdk8s app', async () => {
  const backup = { schedule: '0 3 * * *', to: 's3:bucket/redis', egress: [{ to: [{ podSelector: {} }] }] };
  const { topology: prod } = await workspace('prod', 'memory: 1Gi');
  const { topology: staging } = await workspace('staging', 'memory: 1Gi');
  const contexts = { prod: prod.kubectl.namespace, staging: staging.kubectl.namespace };
  const shell = new Shell(contexts.prod, fleetFiles(join(root, 'docs/fleets.md'), 1), contexts);
  const team = (namespace: string, more: string) => `extends: _env.yaml\nnamespace: ${namespace}\n${more}\n`;
  shell.write({
    // The cluster has no Prometheus Operator.
    'charts/_base.yaml': shell.read('charts/_base.yaml').replace(/^.*metrics.*\n/gm, ''),
    'charts/prod/shop.yaml': team(contexts.prod, `backup: ${JSON.stringify(backup)}`),
    'charts/staging/shop.yaml': team(contexts.staging, ''),
    'rclone.conf': rcloneConfig(prod.kubectl),
  });
  const provide = async (file: string) =>
    provideImages((await shell.must(`cdkrs synth ${file} --stdout`)).match(/(?<= image: )\S+/g) ?? []);
  await Promise.all([startStore(prod.kubectl), provide('charts/prod/shop.yaml')]);
  await shell.must(`kubectl create secret generic shop-backup --from-file=rclone.conf
    cdkrs synth && kubectl apply -R -f dist/staging`);
  await shell.until(example('docs/fleets.md', 'status prod/shop'), /^shop: healthy/m);
  await shell.until('cdkrs status staging/shop', /^shop: healthy/);

  shell.write({ 'charts/staging/shop.yaml': team(contexts.staging, 'engine: { redis: "8.2.9" }') });
  await provide('charts/staging/shop.yaml');
  // `diff` exits with 1, because there is a change.
  await shell.must(example('docs/fleets.md', 'dist/staging', { '-n shop': `-n ${contexts.staging}` }), {
    failures: [1],
  });
  const images = `kubectl --context staging get pods -o jsonpath='{.items[*].spec.containers[?(@.name=="redis")].image}'`;
  expect((await shell.must(images)).match(/:8\.2\.9/g)).toHaveLength(3);

  shell.write({
    'app.cjs': `const load = require('node:module').createRequire(${JSON.stringify(join(root, 'package.json'))});
      const { App, Chart, Size } = load('cdk8s');
      const { Auth, RedisSentinel } = load('./build/lib/index.js');
      const app = new App({ outdir: 'dist/prod' });
      const chart = new Chart(app, 'shop', { namespace: '${contexts.prod}' });
      new RedisSentinel(chart, 'Redis', { name: 'shop', auth: Auth.generated(), memory: Size.gibibytes(2) });
      app.synth();`,
  });
  await shell.must('cdkrs backup prod/shop && rm -r charts dist && node app.cjs');
  // The app has no backups, which `diff` reports as dangerous, and `restore` only shows a preview.
  const inspect = example('docs/fleets.md', 'dist/prod:shop', {
    '-n shop': `-n ${contexts.prod}`,
  });
  expect(await shell.must(inspect, { failures: [3, 1] })).toMatch(/(REDIS_SENTINELS=.*){2}This would restore/s);
});
