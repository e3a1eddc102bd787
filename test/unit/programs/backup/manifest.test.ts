import { expect, test } from 'vitest';
import { readIncarnation } from '../../../../src/programs/backup/store.js';
import { MemoryStore } from '../../../simulation/backups/bucket.js';

const NAME = '2026-12-22T03-00-00Z-abcd';
const MANIFEST = {
  ...{ version: 2, name: NAME, topology: 'cache', namespace: 'shop', incarnation: 'aaaa', sequence: 1 },
  ...{ time: '2026-12-22T03:00:00.123Z', forArchive: false, engine: 'Redis 8.2.0', keys: 1, exactKeys: true },
  ...{
    databases: 1,
    modules: [],
    usedMemory: 1,
    bytes: 4,
    sha256: 'a'.repeat(64),
    replicationId: 'b'.repeat(40),
    offset: 0,
  },
};

function read(manifest: string) {
  const files = new Map([
    [`shop_aaaa/${NAME}.json`, Buffer.from(manifest)],
    [`shop_aaaa/${NAME}.rdb`, Buffer.from('dump')],
  ]);
  return readIncarnation(new MemoryStore(files), { namespace: 'shop', id: 'aaaa' });
}

test('a valid manifest is read without its unknown fields', async () => {
  expect((await read(JSON.stringify({ ...MANIFEST, tested: { time: 'forged' }, file: '../x' }))).backups).toEqual([
    MANIFEST,
  ]);
});

test.each<[object | string, string]>([
  ['', 'it is not JSON'],
  ['null', 'its field version'],
  [{ padding: 'x'.repeat(100_000) }, 'it is not JSON'],
  [{ incarnation: 'bbbb' }, 'it belongs to another data set'],
  [{ namespace: 'staging' }, 'it belongs to another data set'],
  [{ name: '../../other/2026-12-22T03-00-00Z-abcd' }, 'it describes another backup'],
  [{ time: '2099-12-22T03:00:00.000Z' }, 'it describes another backup'],
  [{ time: 'yesterday' }, 'its field time'],
  [{ bytes: 5 }, 'its dump has 4 bytes instead of 5'],
  [{ engine: '\u001b[2J' }, 'its field engine'],
  [{ sequence: Number.MAX_SAFE_INTEGER }, 'its field sequence'],
])('the forged manifest %# is ignored with a reason', async (change, reason) => {
  const { backups, invalid } = await read(
    typeof change === 'string' ? change : JSON.stringify({ ...MANIFEST, ...change }),
  );
  expect({ backups, invalid }).toEqual({ backups: [], invalid: [expect.stringContaining(reason)] });
});
