// @module-tag long
import { it, onTestFinished } from 'vitest';
import { clientLabels } from '../../../src/contract/names.js';
import { Cutover } from './support/cutover.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { fill } from './support/filling.js';
import { provideImages } from './support/images.js';
import { expectSeamlessCutover } from './support/loaded-cut.js';
import { synthesized } from './support/synth.js';

it('a topology with 1 GB is renamed at 2,000 writes per second', async () => {
  const [first, second] = await Promise.all([synthesized('first.yaml'), synthesized('second.yaml')]);
  const topology = await Deployment.create(first, 'renamed');
  onTestFinished(() => topology.delete());
  const { kubectl, client } = topology;
  const cutover = new Cutover(kubectl, second.name);
  await withDiagnostics([topology], async () => {
    await topology.apply();
    await client.start();
    const { master } = await topology.healthy(120);
    await fill(kubectl, master);
    await provideImages(second.images);
    await kubectl.apply(second.objects);
    const labels = Object.entries(clientLabels(second.name)).map((label) => label.join('='));
    await kubectl.run(['label', 'pod', client.name, ...labels]);
    await expectSeamlessCutover('another name', cutover, client, 'cache-master');
  });
});
