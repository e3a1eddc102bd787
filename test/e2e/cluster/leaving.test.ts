// @module-tag long
import { expect, it, onTestFinished } from 'vitest';
import { check } from '../../support/load/checker.js';
import { Cutover } from './support/cutover.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { within } from './support/environment.js';
import { record } from './support/figures.js';
import { FILLING_SECONDS, fill } from './support/filling.js';
import { provideImages } from './support/images.js';
import { Load } from './support/load.js';
import type { KubeObject, Service } from './support/objects.js';
import { sourceRedis } from './support/old-redis.js';
import { synthesized } from './support/synth.js';
import { sleep } from './support/wait.js';

/** How long the load runs before and after the cutover. */
const WRITING_MS = 20_000;

it('a topology with 1 GB migrates to a stock Redis at 2,000 writes per second', async () => {
  const manifest = await synthesized('leaving.yaml');
  const topology = await Deployment.create(manifest, 'leaving');
  onTestFinished(() => topology.delete());
  const { kubectl, client } = topology;
  const cutover = new Cutover(kubectl, manifest.name);
  const master = manifest
    .ofKind<Service>('Service')
    .find(({ metadata }) => metadata.name === `${manifest.name}-master`);
  await withDiagnostics([topology], async () => {
    const stock = sourceRedis({ name: 'redis', key: 'password' });
    await provideImages(stock.flatMap((object) => JSON.stringify(object).match(/(?<="image":")[^"]+/g) ?? []));
    await kubectl.apply([...stock, applicationService(master?.spec.selector, 'master')]);
    await topology.apply();
    await client.start();
    // A new topology with `migrateTo` starts read-only.
    await cutover.inSync(120, '--back');
    await cutover.run('--back');
    await topology.ready(120);
    await fill(kubectl, (await topology.healthy(60)).master);
    await cutover.inSync(FILLING_SECONDS);
    const load = await Load.start(client, 'leaving', { writers: 6, pause: 1, wait: 0, plain: 'application:6379' });
    await sleep(WRITING_MS);
    const paused = await cutover.run();
    const from = Date.now();
    await kubectl.apply([applicationService({ app: 'old-redis' }, 6379)]);
    await sleep(WRITING_MS);
    // The outage has no limit here, because it depends on when the operator switches the Service.
    const led = load.clock.there('led', from, Date.now());
    const { acknowledged, lost, outages } = check(await load.stop(), [led]);
    const longest = Math.round(outages[0]?.ms ?? Number.NaN);
    record({
      kind: 'mover',
      from: 'ours',
      paused: [paused],
      longest,
      acknowledged,
      counted: acknowledged - lost.length,
    });
    expect(lost).toEqual([]);
    expect(paused).toBeLessThanOrEqual(within(500));
  });
});

/** Returns the application's Service with this selector and target port. */
function applicationService(selector: Service['spec']['selector'], targetPort: string | number): KubeObject {
  const spec = { selector, ports: [{ name: 'redis', port: 6379, targetPort }] };
  return { apiVersion: 'v1', kind: 'Service', metadata: { name: 'application' }, spec } as unknown as KubeObject;
}
