// @module-tag long
import { expect, it, onTestFinished } from 'vitest';
import { example } from '../../repository/docs/support/examples.js';
import { diagnose, prepare } from './examples/support.js';
import type { Deployment } from './support/deployment.js';
import { Shell } from './support/documented.js';
import { rcloneConfig, startStore } from './support/store.js';

const TOPOLOGY = 'memory: 256Mi\n';
const BACKUP = 'backup: { schedule: "0 3 * * *", to: "s3:bucket/west", continuous: true }\n';

const standbyOf = ({ kubectl }: Deployment) =>
  `allowPlainText: true\nstandbyOf: { server: "cache-bridge.${kubectl.namespace}.svc.cluster.local:8390", from: [{ namespaceSelector: {} }] }\n`;

it('a FLUSHALL that reached both sites is undone on the standby, after the active site is lost', async () => {
  const [east, west] = await Promise.all([prepare('lost', TOPOLOGY), prepare('restored', TOPOLOGY + BACKUP)]);
  onTestFinished(async () => void (await Promise.all([east.delete(), west.delete()])));
  diagnose(east, west);
  await Promise.all([east.createInternalSecret(), west.createInternalSecret()]);
  await startStore(west.kubectl);
  const files = {
    'rclone.conf': rcloneConfig(west.kubectl),
    'east/cache.yaml': TOPOLOGY + standbyOf(west),
    'west/cache.yaml': TOPOLOGY + BACKUP + standbyOf(east),
  };
  const shell = new Shell(west.kubectl.namespace, files, {
    east: east.kubectl.namespace,
    west: west.kubectl.namespace,
  });
  await shell.must(example('docs/backups.md', 'create secret'));
  for (const site of ['east', 'west'])
    await shell.must(`cdkrs synth ${site}/cache.yaml --stdout | kubectl --context ${site} apply -f -`);
  await Promise.all([east.ready(120), west.ready(120)]);
  await shell.must('cdkrs promote cache --context east --from-context west --yes');
  await shell.until('cdkrs cli cache --context east -- MSET a 1 b 2', /^OK/);
  await shell.until('cdkrs backups cache', /Recovery window/);
  await shell.must('cdkrs cli cache --context east -- SET c 3 && cdkrs cli cache --context east -- FLUSHALL');
  await shell.until('cdkrs backups cache', /FLUSHALL at/);
  const refused = await shell.run('cdkrs restore cache');
  expect(refused).toEqual({ code: 1, text: expect.stringContaining('the other site accepts writes') });
  await east.kubectl.run(['delete', 'statefulset,deployment', '--all', '--cascade=foreground'], { timeout: 120_000 });

  const [, flush] = /FLUSHALL at (\S+)/.exec(await shell.must('cdkrs backups cache')) ?? [];
  const { text } = await shell.run(`cdkrs restore cache --before-flush ${flush}`);
  expect(text).toContain('This site becomes the active one.');
  console.log(text, await shell.must(`cdkrs ${/restore cache .*--replace \w+/.exec(text)?.[0]}`));
  expect(await shell.must('cdkrs cli cache -- EXISTS a b c')).toBe('3\n');
  expect(await shell.must('cdkrs cli cache -- SET d 4')).toBe('OK\n');
});
