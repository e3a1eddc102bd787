// @module-tag long
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { clientLabels } from '../../../src/contract/names.js';
import { Cutover } from './support/cutover.js';
import { Deployment, PASSWORD } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { execute, root, within } from './support/environment.js';
import { record } from './support/figures.js';
import { provideImages } from './support/images.js';
import { hasCondition, type Job } from './support/objects.js';
import { applicationOf, sourceRedis } from './support/old-redis.js';
import type { ClientExperience } from './support/sidecar-job.js';
import { synthesized } from './support/synth.js';
import { Pending, until } from './support/wait.js';

const SECRET = { name: 'redis', key: 'password' };
/** How long the application writes. */
const SECONDS = 75;

it('migrates from a standalone Redis and rolls back while an application writes through a Service', async () => {
  const manifest = await synthesized('mover.yaml');
  const topology = await Deployment.create(manifest, 'mover');
  onTestFinished(() => topology.delete());
  const { kubectl } = topology;
  const cutover = new Cutover(kubectl, manifest.name);
  const ask = async (deployment: string, container: string, ...words: string[]) =>
    (await kubectl.exec(deployment, container, ['env', `REDISCLI_AUTH=${PASSWORD}`, 'redis-cli', ...words])).trim();
  await withDiagnostics([topology], async () => {
    const old = sourceRedis(SECRET);
    const images = old.flatMap((object) => JSON.stringify(object).match(/(?<="image":")[^"]+/g) ?? []);
    await provideImages(images);
    await kubectl.apply(old);
    await until('the old Redis', 60, async () =>
      (await ask('deployment/old-redis', 'redis', 'SET', 'before', 'here')) === 'OK' ? true : new Pending('no answer'),
    );
    await topology.apply();
    await kubectl.apply([applicationOf(manifest.name, SECRET, SECONDS)]);
    await topology.ready(120);
    await cutover.inSync(60);

    // A pod that is connected to the source and lacks the client label would time out after the cutover.
    const [label] = Object.keys(clientLabels(manifest.name));
    await kubectl.run(['label', 'pod', '-l', 'job-name=application', `${label}-`]);
    await expect(cutover.run('--switch-service', 'redis-master')).rejects.toThrow(
      /would block these clients: \S+\/application-/,
    );
    await kubectl.run(['label', 'pod', '-l', 'job-name=application', `${label}=true`]);
    await kubectl.run(['annotate', 'service', 'redis-master', 'meta.helm.sh/release-name=redis']);
    expect(await cutover.order('--check', '--switch-service', 'redis-master')).toContain(
      'redis-master is managed by Helm',
    );

    const there = await cutover.run('--switch-service', 'redis-master');
    expect(await ask(manifest.serverNames[0] as string, 'redis', 'GET', 'before')).toBe('here');
    await cutover.inSync(30, '--back');
    const back = await cutover.run('--back', '--switch-service', 'redis-master');
    const clients = await endOf();
    const counted = Number(await ask('deployment/old-redis', 'redis', 'GET', 'patient'));
    const acknowledged = clients.reduce((sum, { writes }) => sum + writes, 0);
    const longest = Math.round(Math.max(...clients.map((client) => client.longest)));
    const paused = [there, back];
    record({ kind: 'mover', from: 'one Redis', paused, longest, acknowledged, counted });
    expect(counted).toBeGreaterThanOrEqual(acknowledged);
    expect(Math.max(...paused)).toBeLessThanOrEqual(within(500));
    expect(longest).toBeLessThanOrEqual(within(1500));

    // Applying the old manifest again changes the selector of a switched Service.
    await cutover.inSync(30);
    await cutover.run('--switch-service', 'redis-master');
    await kubectl.apply(old);
    expect(await status()).toContain('the Service redis-master no longer routes to the topology');
    await cutover.run('--switch-service', 'redis-master');
    expect(await status()).not.toContain('no longer routes');
  });

  async function status(): Promise<string> {
    const words = [join('build', 'main.js'), 'status', manifest.name, '-n', kubectl.namespace, '--timeout', '30s'];
    return (await execute(process.execPath, words, { cwd: root }).catch((error: { stdout: string }) => error)).stdout;
  }

  async function endOf(): Promise<ClientExperience[]> {
    await until('the end of the application', SECONDS + 30, async () => {
      const job = await kubectl.get<Job>('job', 'application');
      return hasCondition(job.status?.conditions, 'Complete') ? true : new Pending('it is not complete');
    });
    const lines = (await kubectl.run(['logs', 'job/application'])).trimEnd().split('\n');
    return JSON.parse(lines.at(-1) ?? '') as ClientExperience[];
  }
});
