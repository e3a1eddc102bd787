// @module-tag long
import { expect, it } from 'vitest';
import { example } from '../../../repository/docs/support/examples.js';
import { read } from '../../../repository/docs/support/pages.js';
import { answering, CONFIRMED } from '../../../support/shell.js';
import { PASSWORD } from '../support/deployment.js';
import type { Shell } from '../support/documented.js';
import { hasHelm } from '../support/environment.js';
import { provideImages } from '../support/images.js';
import { inPod, redisCli, startRedis, workspace } from './support.js';

const TOPOLOGY = 'memory: 256Mi\nauth: { secret: { name: redis } }\naccess: { master: true }\n';
const PASSED = /The preflight checks have passed/;
const APPLY = 'cdkrs synth charts/cache.yaml && kubectl apply -f dist/cache';
const CHECK = 'cdkrs cutover cache --check';
/** Removing `migrateFrom` restarts the servers. Without this wait, a check could pass between two restarts. */
const AWAIT_SERVERS = 'kubectl rollout status statefulset/cache';

const migrating = (key: 'migrateFrom' | 'migrateTo', server: string) =>
  `${TOPOLOGY}${key}: { server: "${server}:6379", password: { name: redis } }\n`;
const restart = (name: string) => `kubectl delete pod -l app=${name} && kubectl rollout status deployment/${name}`;

/** Starts the Redis `redis` with one key, and writes the file of a topology that copies from `server`. */
async function withSource(purpose: string, server: string, options?: string) {
  const file = migrating('migrateFrom', server);
  const { topology, shell } = await workspace(purpose, file);
  shell.write({ 'charts/cache.yaml': file });
  await startRedis(topology.kubectl, 'redis', 'redis', options);
  await shell.must(redisCli('redis', 'SET copied yes'));
  return { kubectl: topology.kubectl, shell };
}

/** Waits until a topology accepts a write, and expects it to have the source's key. */
async function expectMoved(shell: Shell, name = 'cache'): Promise<void> {
  await shell.until(`cdkrs cli ${name} -- SET moved yes`, /^OK/);
  expect(await shell.must(`cdkrs cli ${name} -- GET copied`)).toBe('yes\n');
}

it('a plain Redis is migrated, rolled back and migrated again, although it restarts twice', async () => {
  const { kubectl, shell } = await withSource('plain', 'redis-source');
  const shop = { '-n shop': `-n ${shell.namespace}` };
  const check = example('docs/migration.md', '-n shop --check', shop);
  const cutOver = example('docs/migration.md', '-n shop --switch-service', shop);
  const checkBack = example('docs/migration.md', '--back --check', shop);
  const apply = example('docs/migration.md', 'apply -n shop ', shop);
  await shell.must(example('docs/migration.md', 'kubectl expose', shop));
  await shell.must(apply);
  await startRedis(kubectl, 'web', 'redis');
  await shell.must(example('docs/migration.md', 'patch deployment web', shop));
  await shell.until(check, PASSED);

  await shell.must(`${restart('redis')} && ${redisCli('redis', 'MSET copied yes restarted yes')}`);
  await shell.until(check, /source has restarted.*choose-which-side-to-keep/, 1);
  await shell.must(example('docs/migration.md', '--discard target'), CONFIRMED);
  await shell.until(check, PASSED);
  await shell.must(cutOver, CONFIRMED);
  await shell.until(redisCli('web', '-h redis SET moved yes'), /^OK/);
  expect(await shell.must('cdkrs cli cache -- EXISTS copied restarted moved')).toBe('3\n');

  await shell.until(checkBack, PASSED);
  await shell.must(example('docs/migration.md', '--back --switch-service', shop), CONFIRMED);
  await shell.until(redisCli('web', '-h redis SET back yes'), /^OK/);
  expect(await shell.must(redisCli('redis', 'EXISTS moved back'))).toBe('2\n');

  await shell.until(check, PASSED);
  await shell.must(cutOver, CONFIRMED);
  await shell.must(restart('redis'));
  await shell.until(checkBack, /source has 0 keys.*--discard source/, 1);
  await shell.must(example('docs/migration.md', '--discard source'), CONFIRMED);
  await shell.until(checkBack, PASSED);
  expect(await shell.must(redisCli('redis', 'EXISTS copied moved back'))).toBe('3\n');

  shell.write({ 'charts/cache.yaml': TOPOLOGY });
  await shell.must(apply + example('docs/migration.md', 'delete deployment,networkpolicy', shop));
  await shell.until('kubectl get pods', /^(?!.*cache-mover)/s);
  await shell.must(AWAIT_SERVERS);
  await shell.until('cdkrs status cache', /^cache: healthy/);

  const write = redisCli('redis', 'SET writable yes');
  expect((await shell.run(write)).text).toContain('NOPERM');
  const [, id] = /cdk8s-redis-sentinel:([^: ]+):default/.exec(await shell.must(redisCli('redis', 'ACL LIST'))) ?? [];
  const unfence = example('docs/migration.md', 'ACL SETUSER', { ':ID': `:${id}` });
  await shell.must(inPod('web', unfence, '-it'), answering([/password: /, PASSWORD], [/OK.*password: /s, PASSWORD]));
  expect(await shell.must(write)).toBe('OK\n');
  expect(await shell.must(redisCli('redis', 'ACL USERS'))).toBe('default\n');
});

it.runIf(hasHelm)("a Helm release that imitates Bitnami's chart is migrated", async () => {
  const { shell } = await workspace('chart', 'memory: 256Mi');
  const shops = { '-n shops': `-n ${shell.namespace}` };
  const objects = read('test/e2e/cluster/fixtures/charts/bitnami.yaml');
  await provideImages(objects.match(/(?<=image: ).+/g) ?? []);
  shell.write({
    'chart/Chart.yaml': 'apiVersion: v2\nname: redis\nversion: 1.0.0\n',
    'chart/templates/redis.yaml': objects,
    'shop.yaml': read('test/e2e/cluster/fixtures/charts/bitnami.values.yaml'),
  });
  await shell.must(`kubectl create secret generic shop-redis --from-literal=redis-password=${PASSWORD}
    helm install shop ./chart -f shop.yaml --wait
    kubectl exec shop-redis-node-0 -c redis -- redis-cli -e SET copied yes`);

  const printed = await shell.must(example('docs/migration.md', 'helm get values', shops));
  const [migrateFrom = ''] = /migrateFrom: .*/.exec(printed) ?? [];
  shell.write({ 'charts/cache.yaml': shell.read('charts/cache.yaml') + migrateFrom.replaceAll('RELEASE', 'shop') });
  await shell.must(example('docs/migration.md', 'apply -n shops', shops));
  await shell.until(CHECK, PASSED);
  await shell.must(example('docs/migration.md', '--switch-service shop-redis', shops), CONFIRMED);
  await shell.must(example('docs/migration.md', 'scale statefulset', shops));
  await shell.until('kubectl get pods', /^(?!.*shop-redis-node)/s);
  await expectMoved(shell);
});

it('a Redis that refuses replication is migrated, and the topology is then migrated out', async () => {
  const disabled = ['PSYNC', 'SYNC', 'CONFIG', 'CLIENT', 'ACL'].map((name) => `--rename-command ${name} ""`);
  const { kubectl, shell } = await withSource('managed', 'redis', `${disabled.join(' ')} --notify-keyspace-events EA`);
  await shell.must(APPLY);
  await shell.until(example('docs/migration.md', '--check --writers-stopped'), PASSED);
  await shell.must(example('docs/migration.md', 'cache --writers-stopped'), CONFIRMED);
  await expectMoved(shell);

  await startRedis(kubectl, 'new-redis', 'redis');
  shell.write({ 'charts/cache.yaml': migrating('migrateTo', 'new-redis') });
  await shell.must(`${APPLY} && kubectl rollout status deployment/cache-mover && ${AWAIT_SERVERS}`);
  await shell.until(CHECK, PASSED);
  await shell.must(example('docs/migration.md', 'rollout status statefulset cache'), CONFIRMED);
  await shell.must('kubectl delete deployment cache-mover --cascade=foreground');
  expect((await shell.must(redisCli('new-redis', "KEYS '*'"))).split('\n').sort()).toEqual(['', 'copied', 'moved']);
});

it('a cutover is forced after the source has restarted, and the topology then moves to another one', async () => {
  const { shell } = await withSource('forced', 'redis');
  await shell.must(APPLY);
  await shell.until(CHECK, PASSED);
  await shell.must(restart('redis'));
  await shell.until(CHECK, /--force/, 1);
  await shell.must(example('docs/migration.md', 'cache --force'), CONFIRMED);
  await expectMoved(shell);

  const source =
    'migrateFrom: { sentinels: { hosts: ["cache-sentinel:26379"] }, user: "cli:admin", password: { name: cache-internal-auth } }';
  shell.write({ 'charts/cache.yaml': TOPOLOGY, 'charts/shop.yaml': TOPOLOGY + source });
  await shell.must(`${APPLY} && kubectl delete deployment,networkpolicy cache-mover`);
  await shell.must(AWAIT_SERVERS);
  await shell.must(example('docs/migration.md', 'dist/shop'));
  await shell.until('cdkrs cutover shop --check', PASSED);
  await shell.must(example('docs/migration.md', 'cutover shop'), CONFIRMED);
  await expectMoved(shell, 'shop');
  expect(await shell.must("kubectl get service cache-master -o jsonpath='{.spec.selector}'")).toContain('"shop"');
});

it('one command makes the source writable after the topology has lost its volumes', async () => {
  const { shell } = await withSource('lost', 'redis');
  await shell.must(APPLY);
  await shell.until(CHECK, PASSED);
  await shell.must('cdkrs cutover cache --yes');
  await shell.must('kubectl delete statefulset cache --cascade=foreground && kubectl delete pvc --all');
  await shell.must(APPLY);
  await shell.until('cdkrs status cache', /no side of the migration accepts writes.*--back --force/s, 1);
  await shell.must(example('docs/migration.md', 'cache --back --force'), CONFIRMED);
  expect(await shell.must(redisCli('redis', 'SET writable yes'))).toBe('OK\n');
  await shell.until(CHECK, PASSED);
});

it('a topology without its mover is promoted by hand', async () => {
  const { shell } = await withSource('by-hand', 'redis');
  await shell.must(APPLY);
  await shell.until(CHECK, PASSED);
  await shell.must(example('docs/migration.md', 'delete deployment cache-mover'));
  await shell.until(
    example('docs/migration.md', '--writable', { '--writable': '--writable --yes' }),
    /was elected with/,
  );
  await expectMoved(shell);
});
