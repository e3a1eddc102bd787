// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import * as library from '../../../src/index.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { esbuildAssets } from '../../../tools/build/asset-plugins.ts';
import { mainOf } from './support/apps.js';
import { BLOCKS, type Block, root } from './support/pages.js';

/** The examples in docstrings, and so in the API reference, are fragments that may use these names. */
const PREAMBLE = `import { type App, Chart, Duration, Size } from 'cdk8s';
import type { Deployment } from 'cdk8s-plus-27';
import { ${Object.keys(library).join(', ')} } from 'cdk8s-redis-sentinel';
declare const app: App, chart: Chart, cache: RedisSentinel, deployment: Deployment;
`;

const blocks = BLOCKS.filter(({ language }) => language === 'ts').map((block) =>
  block.page === 'docs/api.md'
    ? { ...block, text: `${PREAMBLE}{\n${block.text}}\n` }
    : { ...block, text: mainOf(block) },
);

// The folder is inside the repository, so that imports resolve to its node_modules.
mkdirSync(join(root, 'build'), { recursive: true });
const folder = mkdtempSync(join(root, 'build', 'docs-examples-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const fileOf = (block: Block) => `${block.place.replace(/\W+/g, '-')}.ts`;

describe('the TypeScript in the documentation', () => {
  it('compiles against the library', () => {
    for (const block of blocks) writeFileSync(join(folder, fileOf(block)), block.text);
    const config = {
      extends: '../../tsconfig.json',
      compilerOptions: {
        rootDir: '../..',
        noEmit: true,
        declaration: false,
        noUnusedLocals: false,
        // The template of `cdk8s init` imports types without `type`.
        verbatimModuleSyntax: false,
        // test/repository/package/installed.test.ts compiles examples with the version that they import.
        paths: {
          'cdk8s-redis-sentinel': ['../../src/index.ts'],
          'cdk8s-plus-33': ['../../node_modules/cdk8s-plus-34'],
        },
      },
      include: ['*.ts', '../../src/assets.d.ts'],
    };
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }\n');
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
    const tsc = join(root, 'node_modules/typescript/bin/tsc');
    const { stdout, stderr } = spawnSync(process.execPath, [tsc, '-p', folder, '--pretty', 'false'], {
      cwd: root,
      encoding: 'utf8',
    });
    // Only errors in the examples count. The type check covers the rest.
    const ours = `${stdout}${stderr}`
      .split('\n')
      .filter((line) => line !== '' && !/^(src|test|node_modules)\/|^\s/.test(line));
    expect(ours).toEqual([]);
  });

  it('has more than one example', () => {
    expect(blocks.length).toBeGreaterThan(1);
  });
});

const pairs = blocks
  .filter(({ words }) => !['chart', 'continued', undefined].includes(words[0]))
  .map((block) => {
    const [name = ''] = block.words;
    const topology = BLOCKS.find(
      ({ language, words, page }) => language === 'yaml' && words[0] === name && page === block.page,
    );
    if (!topology) throw new Error(`${block.place}: there is no block 'yaml ${name}' beside it`);
    return { place: block.place, name, block, topology };
  });

it.each(pairs)('$place gives the same objects as the topology $name', async ({ block, name, topology }) => {
  const entry = join(folder, `run-${fileOf(block)}`);
  writeFileSync(entry, block.text);
  const outfile = entry.replace('.ts', '.cjs');
  await build({
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    logLevel: 'silent',
    alias: { 'cdk8s-redis-sentinel': join(root, 'src/index.ts') },
    external: ['cdk8s', 'constructs', 'cdk8s-plus-27'],
    plugins: [esbuildAssets()],
  });
  const { status, stderr } = spawnSync(process.execPath, [outfile], { cwd: folder, encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  const written = parseAllDocuments(readFileSync(join(folder, 'dist', `${name}.k8s.yaml`), 'utf8')).map((each) =>
    each.toJS(),
  );
  expect(written).toEqual(topologyManifest(parseTopology(`${name}.yaml`, topology.text)).objects);
});

it('at least one TypeScript example has a matching topology file', () => {
  expect(pairs).not.toEqual([]);
});
