import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { convert } from '../../../src/cli/convert/convert.js';
import { topologyManifest } from '../../../src/cli/shared/manifests.js';
import { clientLimits, memoryBudget } from '../../../src/constructs/server/memory-budget.js';
import { Engine } from '../../../src/index.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { TopologyFileError } from '../../../src/topology-file/problem.js';
import { CONFIGURATION_INDEX, configurationPages } from '../../../tools/docs/configuration.js';
import { BLOCKS, type Block, PAGES, read } from './support/pages.js';

const yaml = BLOCKS.filter(({ language }) => language === 'yaml');
const isRefused = ({ words }: Block) => words[0] === 'refused';
const isForeign = ({ words }: Block) => words[0] === 'convert';
/** Helm values of an application, not a topology. */
const isOfApplication = ({ words }: Block) => words[0] === 'values';
/** test/unit/cli/fleet.test.ts synthesises these files together. */
const isOfFleet = ({ words }: Block) => words[0] === 'fleet';
const isObject = ({ text }: Block) => /^apiVersion:/m.test(text);
const cases = (blocks: readonly Block[]) => blocks.map((block) => [block.place, block] as const);

describe('topologies', () => {
  const isTopology = (block: Block) =>
    ![isObject, isRefused, isForeign, isOfApplication, isOfFleet].some((is) => is(block));
  it.each(cases(yaml.filter(isTopology)))('%s synthesises', (_, block) => {
    const { objects } = topologyManifest(parseTopology('example.yaml', block.text));
    expect(objects.filter(({ kind }) => kind === 'StatefulSet')).not.toEqual([]);
  });

  it.each(cases(yaml.filter(isRefused)))('%s is rejected with the error in the next block', (_, block) => {
    const [, file = ''] = block.words;
    const answer = BLOCKS[BLOCKS.indexOf(block) + 1];
    let message = 'it was taken\n';
    try {
      parseTopology(file, block.text);
    } catch (error) {
      if (!(error instanceof TopologyFileError)) throw error;
      message = `${error.message.trimEnd()}\n`;
    }
    expect(message).toBe(answer?.text);
  });

  it.each(cases(yaml.filter(isForeign)))('%s is converted to the topology in the next block', (_, block) => {
    const answer = BLOCKS[BLOCKS.indexOf(block) + 1]?.text ?? '';
    const { text } = convert(block.text, 'shop');
    // A page may omit the comments of the converted topology.
    const lines = text.split('\n').filter((line) => answer.includes('#') || (line !== '' && !line.startsWith('#')));
    expect(`${lines.join('\n').trimEnd()}\n`).toBe(answer);
  });

  it.each(cases(yaml.filter(isObject)))('%s is a Kubernetes object', (_, block) => {
    for (const document of parseAllDocuments(block.text)) {
      expect(document.errors).toEqual([]);
      expect(document.toJS()).toMatchObject({ apiVersion: expect.any(String), kind: expect.any(String) });
    }
  });
});

it('the key tables match the props (`npm run docs` updates them)', () => {
  const written = PAGES.filter((page) => page.startsWith('docs/configuration'));
  expect(new Map(written.map((page) => [page, read(page)]))).toEqual(configurationPages(read(CONFIGURATION_INDEX)));
  expect(read('docs/configuration/durability.md')).toContain('| `failover.downAfter` |');
});

it('the sizing tables match the calculated memory budget and client limits', () => {
  const page = read('docs/sizing.md');
  const mebibytes = (bytes: number) => String(Math.round(bytes / 2 ** 20));
  const rows = [...page.matchAll(/^\| (\d+)([MG])i( \| \d+){7} \|$/gm)].map(([row, amount, unit]) => {
    const memory = Number(amount) * (unit === 'G' ? 1024 : 1) * 2 ** 20;
    const { maxmemory, data, backlog, clients, replicas, fork, process } = memoryBudget(memory);
    const parts = [maxmemory, data, backlog, clients, replicas, fork, process].map(mebibytes);
    return [row, `| ${[`${amount}${unit}i`, ...parts].join(' | ')} |`];
  });
  rows.push(
    ...[...page.matchAll(/^\| (\d+)([MG])i( \| \d+){4} \|$/gm)].map(([row, amount, unit]) => {
      const memory = Number(amount) * (unit === 'G' ? 1024 : 1) * 2 ** 20;
      const limits = clientLimits(memoryBudget(memory), Engine.redis());
      const sizes = [limits.largestReply, limits.largestValue].map(mebibytes);
      return [row, `| ${[`${amount}${unit}i`, limits.atOnce, limits.maxClients, ...sizes].join(' | ')} |`];
    }),
  );
  expect(rows.length).toBeGreaterThan(8);
  expect(rows.map(([written]) => written)).toEqual(rows.map(([, computed]) => computed));
});
