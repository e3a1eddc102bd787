import { execFile } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { IN_POD } from '../e2e/faults/assets.js';
import { hasEngine, PASSWORD, startServer } from '../support/agent/engine.js';

it.for([
  { engine: 'redis', keys: 1200, bytes: 10_000 },
  { engine: 'redis', keys: 20_000, bytes: 100 },
  { engine: 'valkey', keys: 1200, bytes: 10_000 },
])("the cluster tests' filler writes $keys values of $bytes bytes that $engine cannot compress", async (data, test) => {
  const { engine, keys, bytes } = data;
  test.skip(!hasEngine(engine));
  const server = await startServer({ engine });
  const cli = `cli() { ${engine}-cli -h ${server.host} --no-auth-warning -a ${PASSWORD} "$@"; }`;
  await promisify(execFile)('sh', ['-euc', `${cli}\n${IN_POD['fill.sh']}`, 'fill.sh', `${keys}`, `${bytes}`]);
  await server.redis('SAVE');
  expect([await server.redis('DBSIZE'), await server.redis('STRLEN', `filling:${keys}`)]).toEqual([keys, bytes]);
  expect(statSync(join(server.dir, 'dump.rdb')).size).toBeGreaterThan(keys * bytes);
});
