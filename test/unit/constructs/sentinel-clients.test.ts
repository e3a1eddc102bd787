import { Size } from 'cdk8s';
import { expect, test } from 'vitest';
import { synth } from './synth.js';

test.each([
  [64, 2129],
  [128, 4751],
  [1024, 10_000],
])('a Sentinel with a memory limit of %i MiB accepts %i clients', (mebibytes, clients) => {
  const { config } = synth({ resources: { sentinel: { limits: { memory: Size.mebibytes(mebibytes) } } } });
  expect(config.data['sentinel.conf']).toContain(`\nmaxclients ${clients}\n`);
});
