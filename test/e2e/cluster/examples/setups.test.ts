import { expect, it } from 'vitest';
import { CertificateAuthority, contentOf } from '../../../../src/cli/rehearse/certificates.js';
import { example } from '../../../repository/docs/support/examples.js';
import { answering } from '../../../support/shell.js';
import { hasHelm, root } from '../support/environment.js';
import { inPod, podIds, startRedis, workspace } from './support.js';

it("the first commands of the CLI's page and of the README's kind example deploy a healthy topology", async () => {
  const { shell } = await workspace('first', 'memory: 1Gi');
  await shell.must('kubectl delete secret cache-auth');
  expect(await shell.must(example('docs/cli.md', 'init charts/cache.yaml'))).toContain('healthy');

  const { shell: kind } = await workspace('kind', 'memory: 1Gi');
  await kind.must(`cdkrs synth '${root}/charts/development.yaml'`);
  const log = await kind.must(example('README.md', 'kind create', { 'kind create cluster': '' }));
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
  expect(await keys()).toEqual(['password', 'shop', 'verification']);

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
  const session = answering([/6379> /, 'INFO replication'], [/role:master.*6379> /s, 'exit']);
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
access: { external: { host: redis.example.com, firstPort: 30100 } }
network: { from: [{ ipBlock: { cidr: 0.0.0.0/0 } }] }`;
  const { topology, shell } = await workspace('helm', file);
  shell.write({ 'production.yaml': file });
  await shell.must('cdkrs synth production.yaml --format helm -o helm-charts');
  const log = await shell.must(example('docs/output-forms.md', 'helm install', { caches: shell.namespace }));
  expect(log).toMatch(/"verdict":\s*"healthy"/);

  await startRedis(topology.kubectl, 'client', 'production-auth');
  const node = { 'redis.example.com': (await topology.pod('production-0')).status.hostIP ?? '' };
  const outside = (script: string) =>
    shell.must(inPod('client', `cd /tmp; printf %s "$REDIS_PASSWORD" >password\n${script}`));
  const master = 'redis.example.com\n30101\n';
  expect(await outside(example('docs/external-clients.md', 'redis-cli', node))).toBe(master);
  const askEach = `for address in $(echo "$REDIS_SENTINELS" | tr , ' '); do
    REDISCLI_AUTH=$(cat "$REDIS_PASSWORD_FILE") redis-cli -u "redis://$address" SENTINEL GET-MASTER-ADDR-BY-NAME "$REDIS_MASTER_NAME"
  done`;
  expect(await outside(example('docs/external-clients.md', 'export', node) + askEach)).toBe(master.repeat(3));
});
