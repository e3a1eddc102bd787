import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { DataDirectory } from '../../../../../src/programs/agent/storage/volume.js';
import { temporary } from '../../../../support/agent/engine.js';

function dumpOf(magic: string, field: string, version: string): Buffer {
  const aux = [Buffer.of(0xfa, field.length), Buffer.from(field), Buffer.of(version.length), Buffer.from(version)];
  return Buffer.concat([Buffer.from(magic), ...aux, Buffer.of(0xff), Buffer.alloc(8)]);
}

/** @param failure the exit status of a server that has tried to load the file */
async function inspected(dump: Buffer, engine: string, failure?: number) {
  const dataDir = temporary();
  mkdirSync(join(dataDir, 'redis'));
  writeFileSync(join(dataDir, 'redis/dump.rdb'), dump);
  const versionLine = `${engine.replace(' ', ' server v=')} sha=0`;
  const volume = new DataDirectory(dataDir, true, true);
  const { data } = await volume.inspect(versionLine, failure === undefined ? undefined : { status: failure });
  return { fault: data.fault, foreign: data.foreign };
}

const VALKEY_9_3 = dumpOf('VALKEY082', 'valkey-ver', '9.3.0');
const COMPRESSED = Buffer.from('an envelope that has neither the signature nor the end of an RDB file');

it.each([
  ['Valkey 9.2.0', 'its own format 81', dumpOf('VALKEY081', 'valkey-ver', '9.2.0')],
  ['Valkey 9.1.7', 'a format of its own patch release', dumpOf('VALKEY081', 'valkey-ver', '9.1.7')],
  ['Redis 8.8.9', 'a format of its own patch release', dumpOf('REDIS0015', 'redis-ver', '8.8.9')],
  ['Valkey 11.0.0', "its predecessor's format", VALKEY_9_3],
  ['Valkey 9.2.0', 'a later file, which may have the same format', VALKEY_9_3],
  ['Valkey 9.2.0', 'an unknown envelope', COMPRESSED],
  ['Redis 9.0.0', 'an unknown trailer', Buffer.concat([dumpOf('REDIS0016', 'redis-ver', '9.0.0'), Buffer.of(1)])],
])('%s may load %s', async (engine, _, dump) => {
  expect(await inspected(dump, engine)).toEqual({});
});

it('a file of a later release that does not load is kept for that release', async () => {
  const { fault, foreign } = await inspected(VALKEY_9_3, 'Valkey 9.2.0', 1);
  expect(foreign).toBe(true);
  expect(fault).toMatch(/written by Valkey 9.3.0 .* Go back to Valkey 9.3.0/);
  expect(fault).not.toContain('empty volume');
});

it('any other file that does not load is damaged', async () => {
  const damaged = { fault: expect.stringContaining('could not be loaded') };
  expect(await inspected(VALKEY_9_3, 'Valkey 9.3.0', 1)).toEqual(damaged);
  expect(await inspected(COMPRESSED, 'Valkey 9.3.0', 1)).toEqual(damaged);
  expect(await inspected(COMPRESSED, 'Valkey 9.1.0')).toEqual({ fault: 'dump.rdb is not an RDB file' });
});
