import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { type RestoreOptions, writeRestoring } from '../../../src/cli/restore/run.js';
import { contents, folderWith, run } from './command.js';

const SHOP = '# Carts.\nmemory: 2Gi\nbackup: { schedule: "0 3 * * *", to: s3:bucket/redis/, continuous: true }\n';

test('writes a topology beside the old one, with its Secrets, up to the last second that was saved', () => {
  const cwd = folderWith({ 'charts/shop.yaml': SHOP });
  expect(run(['restore', 'shop'], { cwd })).toMatchObject({ status: 0, stderr: '' });
  const text = contents(cwd)['charts/shop-restored.yaml'] ?? '';
  expect(text).toContain('# Carts.');
  expect(parse(text)).toMatchObject({
    memory: '2Gi',
    auth: { secret: { name: 'shop-auth' } },
    backup: { config: 'shop-backup' },
    restore: { from: 's3:bucket/redis/shop', config: 'shop-backup', time: 'latest' },
  });
});

test('under the old name its backups go to another folder', () => {
  const file = join(folderWith({ 'store.yaml': `name: shop\n${SHOP}` }), 'store.yaml');
  const { name, text } = writeRestoring({ file, output: file, backup: '2026-12-22T03-00-00Z', force: true });
  expect(name).toBe('shop');
  expect(parse(text).backup.to).toBe('s3:bucket/redis/restored');
  expect(parse(text).restore).toEqual({ from: 's3:bucket/redis/shop', backup: '2026-12-22T03-00-00Z' });
});

test.each<[string, string, Partial<RestoreOptions>]>([
  ["has no 'backup'", 'memory: 1Gi\n', {}],
  ["--time needs 'backup.continuous'", SHOP.replace('true', 'false'), { time: '2026-12-22T14:03:07Z' }],
  ['must be a second in UTC', SHOP, { time: 'yesterday' }],
])('writes nothing, and says: %s', (message, text, options) => {
  const folder = folderWith({ 'shop.yaml': text });
  expect(() => writeRestoring({ file: join(folder, 'shop.yaml'), force: false, ...options })).toThrow(message);
  expect(contents(folder)).toEqual({ 'shop.yaml': text });
});
