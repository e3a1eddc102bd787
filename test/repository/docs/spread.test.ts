import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { blocksOf, PAGES, read, root } from './support/pages.js';

const SHARES_NODES = /^\s*spread: (Spread\.PREFERRED|preferred)|, spread: Spread\.PREFERRED/m;

it('only the examples for a test cluster let servers share a node', () => {
  const blocks = PAGES.flatMap((page) =>
    blocksOf(page).map(({ words, text }) => ({ name: [page, ...words].join(' '), text })),
  );
  const charts = readdirSync(join(root, 'charts'))
    .filter((file) => /\.(ts|yaml)$/.test(file))
    .map((file) => ({ name: `charts/${file}`, text: read(`charts/${file}`) }));
  const sharing = [...blocks, ...charts].filter(({ text }) => SHARES_NODES.test(text));
  expect(sharing.map(({ name }) => name).sort()).toEqual([
    'README.md',
    'README.md quickstart',
    'charts/development.yaml',
    'charts/quickstart.ts',
    'docs/fleets.md fleet charts/dev/_env.yaml',
  ]);
});
