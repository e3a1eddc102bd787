import { describe, expect, test } from 'vitest';
import type { SettingsError } from '../../../src/programs/runtime/settings.js';
import { readSettings } from '../../../src/programs/verify/job-settings.js';

const HEALTHY = {
  TOPOLOGY: 'cache',
  MASTER_NAME: 'mymaster',
  SENTINEL_ADDRESSES: 'cache-0.caches.svc.cluster.local.:26379, 10.96.0.7:26379,[fd00::7]:26379',
  EXPECTED_SERVERS: '3',
  EXPECTED_SENTINELS: '3',
  EXPECTED_QUORUM: '2',
  EXPECTED_MIN_REPLICAS: '0',
  EXPECTED_MAX_LAG: '0',
  PASSWORD_FILE: import.meta.filename,
};

function problems(change: Record<string, string | undefined>): readonly string[] {
  try {
    readSettings({ ...HEALTHY, ...change });
    return [];
  } catch (error) {
    return (error as SettingsError).problems;
  }
}

describe('the environment', () => {
  test('is parsed into settings, with defaults', () => {
    expect(readSettings(HEALTHY)).toMatchObject({
      mode: 'verify',
      readyTimeoutSeconds: 300,
      sentinels: [
        { host: 'cache-0.caches.svc.cluster.local.', port: 26379 },
        { host: '10.96.0.7', port: 26379 },
        { host: 'fd00::7', port: 26379 },
      ],
    });
    expect(readSettings({ ...HEALTHY, READY_TIMEOUT: '5' }).readyTimeoutSeconds).toBe(5);
  });

  test.each(Object.keys(HEALTHY))('is refused without %s', (name) => {
    expect(problems({ [name]: undefined })).toEqual([
      expect.stringMatching(new RegExp(`^${name} must be .+, but is not set`)),
    ]);
  });

  const BAD: [string, string, string][] = [
    ['MODE', 'drill', "must be 'verify' or 'switchover' or 'observe'"],
    ['TOPOLOGY', 'Cache', "must be a topology's name"],
    ['MASTER_NAME', 'my master', "must be letters, digits, '.', '-', '_'"],
    ['SENTINEL_ADDRESSES', 'cache-0', "must be addresses 'host:port'"],
    ['SENTINEL_ADDRESSES', 'a:1,b:2,c:70000', "must be addresses 'host:port'"],
    ['SENTINEL_ADDRESSES', 'a:1,b:2,b:2', 'must name each of the 3 Sentinels once'],
    ['SENTINEL_ADDRESSES', 'a:1,b:2', 'must name each of the 3 Sentinels'],
    ['EXPECTED_SERVERS', '0', 'must be a whole number from 1 to'],
    ['EXPECTED_SENTINELS', '3.5', 'must be a whole number from 1 to'],
    ['EXPECTED_QUORUM', '-2', 'must be a whole number from 1 to'],
    ['EXPECTED_MIN_REPLICAS', '', 'must be a whole number from 0 to'],
    ['EXPECTED_MAX_LAG', '2s', 'must be a whole number from 0 to'],
    ['READY_TIMEOUT', '0', 'must be a whole number from 1 to'],
    ['PASSWORD_FILE', '', 'must be an absolute path'],
    ['PASSWORD_FILE', '/nowhere', "'/nowhere' (PASSWORD_FILE) cannot be read: ENOENT"],
    ['PASSWORD_FILE', '/dev/null', "'/dev/null' is empty"],
  ];
  test.each(BAD)('is refused with %s=%s', (name, value, problem) => {
    expect(problems({ [name]: value })).toEqual([expect.stringContaining(problem)]);
  });

  test.each([
    ['switchover', 60],
    ['observe', 300],
  ] as const)('can select the drill %s, with default or custom options', (mode, limitSeconds) => {
    expect(readSettings(HEALTHY).drill).toBeUndefined();
    expect(readSettings({ ...HEALTHY, MODE: mode }).drill).toEqual({ mode, limitSeconds, writers: 4 });
    expect(readSettings({ ...HEALTHY, MODE: mode, DRILL_LIMIT: '90', DRILL_WRITERS: '2' }).drill).toEqual({
      mode,
      limitSeconds: 90,
      writers: 2,
    });
  });

  const BAD_DRILLS: [string, string, string][] = [
    ['DRILL_LIMIT', '9', "DRILL_LIMIT must be a whole number from 10 to 600, got '9'"],
    ['DRILL_LIMIT', '601', 'must be a whole number from 10 to 600'],
    ['DRILL_WRITERS', '0', "DRILL_WRITERS must be a whole number from 1 to 8, got '0'"],
    ['DRILL_WRITERS', '9', 'must be a whole number from 1 to 8'],
  ];
  test.each(BAD_DRILLS)('is refused with %s=%s in a drill', (name, value, problem) => {
    expect(problems({ MODE: 'switchover', [name]: value })).toEqual([expect.stringContaining(problem)]);
  });

  test('is refused with all its problems at once', () => {
    expect(problems({ TOPOLOGY: undefined, EXPECTED_QUORUM: 'x', PASSWORD_FILE: '' })).toHaveLength(3);
  });
});
