import { existsSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { CHARTS, renderChart } from '../../../tools/docs/charts.js';
import { read } from './support/pages.js';

/** The maximum gzipped size of the web page. */
const MAX_BYTES = 300_000;

it('keeps the web page small', () => {
  const files = ['index.html', 'simulator.css', 'simulator.js'];
  const bytes = files.reduce((sum, name) => sum + gzipSync(read(`build/web/${name}`)).length, 0);
  expect(bytes).toBeLessThan(MAX_BYTES);
});

it('the browser shims behave like the Node.js functions that they replace', async () => {
  const own = await import('../../../simulator/web/node-modules.js');
  const { basename, extname } = await import('node:path');
  const { isIP } = await import('node:net');
  for (const path of ['topology.yaml', 'charts/a.b.yaml', '.yaml', 'plain']) {
    expect(own.extname(path)).toBe(extname(path));
    expect(own.basename(path, extname(path))).toBe(basename(path, extname(path)));
  }
  for (const text of ['10.0.0.1', '256.0.0.1', '::1', 'fd00::1:2', 'cache', '1.2.3', '']) {
    expect({ text, is: own.isIP(text) }).toEqual({ text, is: isIP(text) });
  }
});

it.each(CHARTS)('the picture $name is up to date (npm run docs)', (picture) => {
  const path = `docs/pictures/${picture.name}.svg`;
  expect(existsSync(new URL(`../../../${path}`, import.meta.url))).toBe(true);
  expect(readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8')).toBe(renderChart(picture));
});
