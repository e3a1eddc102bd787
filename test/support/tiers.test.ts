import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { PROMISES } from '../../tools/checks/promises.ts';
import { read, root } from '../repository/docs/support/pages.js';
import { tiersIn } from './tiers.js';

const inFile = (tag: string) => `// @${'module-tag'} ${tag}\n`;
const inTest = (tag: string) => `it('works', { tags: '${tag}' }, run);\n`;

it.each([
  ['no tag', '', ['quick']],
  ['a long test', inTest('long'), ['quick', 'long']],
  ['slow tests, of which one is long', inFile('slow') + inTest('long'), ['slow', 'long']],
  ['only long tests', inFile('long') + inTest('slow'), ['long']],
])('finds the tiers of a file with %s', (_, source, tiers) => {
  expect(tiersIn('test/unit/any.test.ts', source)).toEqual(tiers);
});

it.each([
  ['no tag', '', ['slow']],
  ['a quick test', inTest('quick'), ['slow', 'quick']],
  ['only quick tests', inFile('quick'), ['quick']],
])('finds the tiers of an integration test file with %s', (_, source, tiers) => {
  expect(tiersIn('test/integration/any.test.ts', source)).toEqual(tiers);
});

it('every tag is a string literal, because no project would find a test with a computed tag', () => {
  const files = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' });
  const hasComputedTag = (file: string) => /[{,]\s+tags(,| }|: [^'])/.test(read(`test/${file}`));
  expect(files.filter((file) => file.endsWith('.test.ts') && hasComputedTag(file))).toEqual([]);
});

it("the test of each of the README's promises exists, and is in the quick tier", () => {
  expect(PROMISES.length).toBeGreaterThan(15);
  for (const { file, name } of PROMISES) {
    const source = read(file);
    expect(source, file).toContain(name);
    expect(tiersIn(file, source), file).toContain('quick');
    const [options = ''] = source.slice(source.indexOf(name)).split('=>');
    expect(tiersIn(file, options), name).toContain('quick');
  }
});
