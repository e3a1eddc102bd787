// @module-tag long
import { expect, it } from 'vitest';
import { example } from '../../../repository/docs/support/examples.js';
import { answering, CONFIRMED } from '../../../support/shell.js';
import { PASSWORD } from '../support/deployment.js';
import { inPod, redisCli, startRedis, workspace } from './support.js';

const TOPOLOGY = 'memory: 256Mi\nauth: { secret: { name: redis } }\naccess: { master: true }\n';
const PASSED = /The preflight checks have passed/;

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
  await shell.until(check, /--discard target/, 1);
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
  await shell.until(checkBack, /--discard source/, 1);
  await shell.must(example('docs/migration.md', '--discard source'), CONFIRMED);
  await shell.until(checkBack, PASSED);
  expect(await shell.must(redisCli('redis', 'EXISTS copied moved back'))).toBe('3\n');

  shell.write({ 'charts/cache.yaml': TOPOLOGY });
  await shell.must(apply + example('docs/migration.md', 'delete deployment,networkpolicy', shop));
  await shell.until('kubectl get pods', /^(?!.*cache-mover)/s);
  await shell.until('cdkrs status cache', /^cache: healthy/);

  const write = redisCli('redis', 'SET writable yes');
  expect((await shell.run(write)).text).toContain('NOPERM');
  const [, id] = /cdk8s-redis-sentinel:([^: ]+):default/.exec(await shell.must(redisCli('redis', 'ACL LIST'))) ?? [];
  const unfence = example('docs/migration.md', 'ACL SETUSER', { ':ID': `:${id}` });
  await shell.must(inPod('web', unfence, '-it'), answering([/password: /, PASSWORD], [/OK.*password: /s, PASSWORD]));
  expect(await shell.must(write)).toBe('OK\n');
  expect(await shell.must(redisCli('redis', 'ACL USERS'))).toBe('default\n');
});
