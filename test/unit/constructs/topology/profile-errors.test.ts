import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseTopology } from '../../../../src/topology-file/load.js';

function errorsOf(keys: object): string[] {
  try {
    parseTopology('cache.yaml', JSON.stringify(keys));
    return [];
  } catch (error) {
    return (error as Error).message.split('\n').filter((line) => line.startsWith('cache.yaml:'));
  }
}

const SEPARATE = { sentinels: { separate: { count: 3 } } };

test.each([
  SEPARATE,
  { ...SEPARATE, servers: 4 },
  { ...SEPARATE, servers: 2, writeSafety: { minReplicasToWrite: 0 } },
  { persistence: 'none' },
  { persistence: { snapshots: {} } },
  { persistence: { appendOnly: { fsync: 'everysec' } } },
  { engine: { redis: '7.2.9' } },
  { writeSafety: { minReplicasToWrite: 0 } },
  { writeSafety: { maxLag: '5s' } },
  { failover: { downAfter: '1s' } },
])('%j gets one error, and is valid in each profile that the error names', (keys) => {
  const errors = errorsOf(keys);
  expect(errors).toEqual([expect.stringContaining('in the durable profile')]);
  const fixes = errors[0]?.match(/(?<=')profile: \w+/g) ?? [];
  expect(fixes).toContain('profile: async');
  for (const fix of fixes) expect(errorsOf({ ...keys, ...parse(fix) })).toEqual([]);
});

test.each(['async', 'cache'])(
  'the error for one server suggests the profile %s, which needs no other setting',
  (profile) => {
    expect(errorsOf({ servers: 1 })).toEqual([expect.stringContaining(`'profile: ${profile}'`)]);
    expect(errorsOf({ servers: 1, profile })).toEqual([]);
  },
);

test.each([2, 4])('the error for %i servers gives all settings for an even number', (requested) => {
  const errors = errorsOf({ servers: requested });
  expect(errors).toEqual([expect.stringMatching(/at least 3\b.* Use [35]\b.*'profile: async'/)]);
  const fixes = [...`${errors[0]}`.matchAll(/'(\w+: .*?)'/g)].map(([, setting = '']) => parse(setting));
  expect(errorsOf(Object.assign({ servers: requested }, ...fixes))).toEqual([]);
});

test.each([
  [{ engine: { redis: '7.0.15' } }, /must be redis 7\.4 or newer/],
  [{ failover: { downAfter: '100ms' } }, /must be at least 3 s/],
  [{ failover: { downAfter: '1s' }, writeSafety: { maxLag: '1s' } }, /must be at least 2 s/],
])('the error for %j suggests no value that durable rejects', (keys, limit) => {
  expect(errorsOf(keys)).toEqual([expect.stringMatching(limit)]);
});

test('the error for an unknown profile lists the profiles', () => {
  expect(errorsOf({ profile: 'default' })).toEqual([expect.stringMatching(/must be durable, async or cache, got/)]);
});
