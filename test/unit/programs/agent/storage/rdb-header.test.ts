import { describe, expect, it } from 'vitest';
import {
  parseEngineVersion,
  readRdbHeader,
  whyUnreadable,
} from '../../../../../src/programs/agent/storage/rdb-header.js';

const field = (name: string, value: string) =>
  Buffer.concat([Buffer.from([0xfa, name.length]), Buffer.from(name), Buffer.from([value.length]), Buffer.from(value)]);

const snapshot = (magic: string, ...fields: Buffer[]) =>
  Buffer.concat([Buffer.from(magic), ...fields, Buffer.from([0xff])]);

const OF = {
  'Redis 7.0.15': snapshot('REDIS0010', field('redis-ver', '7.0.15')),
  'Redis 7.2.4': snapshot('REDIS0011', field('redis-ver', '7.2.4')),
  'Redis 8.0.2': snapshot('REDIS0012', field('redis-ver', '8.0.2')),
  'Redis 8.6.3': snapshot('REDIS0013', field('redis-ver', '8.6.3')),
  'Redis 8.8.0': snapshot('REDIS0014', field('redis-ver', '8.8.0')),
  'Valkey 8.1.1': snapshot('REDIS0011', field('valkey-ver', '8.1.1')),
  'Valkey 9.1.2': snapshot('VALKEY080', field('valkey-ver', '9.1.2')),
};

describe('an RDB header', () => {
  it.each(Object.entries(OF))('identifies %s as the writer', (writer, bytes) => {
    expect(readRdbHeader(bytes)?.writer?.name).toBe(writer);
  });

  it('identifies the writer after other fields with integer values', () => {
    const bits = Buffer.concat([Buffer.from([0xfa, 10]), Buffer.from('redis-bits'), Buffer.from([0xc0, 64])]);
    expect(readRdbHeader(snapshot('REDIS0010', bits, field('redis-ver', '7.0.15')))?.writer?.name).toBe('Redis 7.0.15');
  });

  it('may have no writer, and is undefined for other content', () => {
    expect(readRdbHeader(snapshot('REDIS0009'))).toEqual({ magic: 'REDIS', version: 9, writer: undefined });
    expect(readRdbHeader(Buffer.from('*2\r\n$6\r\nSELECT\r\n'))).toBeUndefined();
    expect(readRdbHeader(Buffer.alloc(0))).toBeUndefined();
    expect(readRdbHeader(Buffer.from([...Buffer.from('REDIS0010'), 0xfa]))).toMatchObject({ version: 10 });
  });
});

describe.each([
  ['Redis server v=7.0.15 sha=00000000:0 malloc=jemalloc-5.3.0 bits=64', ['Redis 7.0.15']],
  ['Redis server v=7.2.4 sha=0', ['Redis 7.0.15', 'Redis 7.2.4', 'Valkey 8.1.1']],
  ['Redis server v=8.0.2 sha=0', ['Redis 7.0.15', 'Redis 7.2.4', 'Redis 8.0.2', 'Valkey 8.1.1']],
  ['Redis server v=8.2.10 sha=0', ['Redis 7.0.15', 'Redis 7.2.4', 'Redis 8.0.2', 'Valkey 8.1.1']],
  ['Redis server v=8.6.3 sha=0', ['Redis 7.0.15', 'Redis 7.2.4', 'Redis 8.0.2', 'Redis 8.6.3', 'Valkey 8.1.1']],
  // Nothing is known yet about the formats of later versions.
  [
    'Redis server v=8.10.0 sha=0',
    ['Redis 7.0.15', 'Redis 7.2.4', 'Redis 8.0.2', 'Redis 8.6.3', 'Redis 8.8.0', 'Valkey 8.1.1'],
  ],
  ['Valkey server v=8.1.1 sha=0', ['Redis 7.0.15', 'Redis 7.2.4', 'Valkey 8.1.1']],
  ['Valkey server v=9.1.2 sha=0', ['Redis 7.0.15', 'Redis 7.2.4', 'Valkey 8.1.1', 'Valkey 9.1.2']],
])('%s', (line, reads) => {
  it.each(Object.entries(OF))('can read a file from %s, or the reason is reported', (writer, bytes) => {
    const version = parseEngineVersion(line);
    const header = readRdbHeader(bytes);
    const why = version && header && whyUnreadable('base.rdb', header, version);
    if (reads.includes(writer)) expect(why).toBeUndefined();
    else
      expect(why).toMatch(
        new RegExp(`^base.rdb was written by ${writer} .* which ${version?.name} cannot read. Go back`),
      );
  });
});

it('reports that Redis 8.8 cannot read the format after its own', () => {
  const version = parseEngineVersion('Redis server v=8.8.0 sha=0');
  const why = (format: number) => version && whyUnreadable('base.rdb', { magic: 'REDIS', version: format }, version);
  expect(why(14)).toBeUndefined();
  expect(why(15)).toContain('which Redis 8.8.0 cannot read');
});

it('returns no version for an unknown engine', () => {
  expect(parseEngineVersion('KeyDB server v=6.3.4')).toBeUndefined();
});
