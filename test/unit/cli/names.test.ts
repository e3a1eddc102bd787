import { expect, test } from 'vitest';
import { folderWith, run } from './command.js';
import { FakeKubectl } from './support/fake-kubectl.js';

const FILES = { 'charts/renamed.yaml': 'name: shop\nnamespace: caches\n' };

test.each([
  ['validate shop', "'shop' is valid"],
  ['synth shop', 'dist/shop new'],
])('%s finds the topology of that name in charts/', (line, says) => {
  const answer = run(line.split(' '), { cwd: folderWith(FILES) });
  expect(answer).toMatchObject({ status: 0, stdout: expect.stringContaining(says) });
});

test.each([
  ['status shop', '--namespace caches get '],
  ['verify shop', '--namespace caches get '],
  ['status shop -n staging', '--namespace staging get '],
  ['status other', 'get '],
])('%s calls kubectl %s', async (line, begin) => {
  const standIn = new FakeKubectl({ 'get ': { out: '{"items":[]}' } }, FILES);
  await standIn.run(...line.split(' '));
  expect(standIn.calls[0]?.words.join(' ').slice(0, begin.length)).toBe(begin);
});

test('an invalid topology is reported with its validation error, not as unknown', () => {
  const cwd = folderWith({ 'charts/shop.yaml': 'memory: 8Gi\npersistence: { size: 8Gi }\n' });
  expect(run(['diff', 'shop'], { cwd }).stderr).toContain("'persistence.size' must be at least 16Gi");
});
