import { afterAll, beforeAll, describe, it } from 'vitest';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { shuffled } from './support/random.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { START_LIMIT, startTimed } from './support/start.js';

/** Set SEED to try another order. */
const seed = Number(process.env.SEED ?? 1);
const manifest = RenderedTopology.of('production');
let production: Deployment;

beforeAll(async () => {
  production = await Deployment.create(manifest, 'any-order');
});

afterAll(() => production?.delete());

describe('dist/production applied in a different order', () => {
  it(`is up and verified within ${START_LIMIT} s with its objects shuffled and its Services last (seed ${seed})`, () =>
    withDiagnostics([production], async () => {
      const services = manifest.objects.filter((object) => object.kind === 'Service');
      const others = manifest.objects.filter((object) => object.kind !== 'Service');
      const order = [...shuffled(others, seed), ...shuffled(services, seed)];
      await startTimed(production, `shuffled, seed ${seed}, Services last`, order);
      await production.client.start();
      await production.healthy(30);
    }));
});
