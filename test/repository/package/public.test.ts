import { expect, it } from 'vitest';
import * as library from '../../../src/index.js';

it('the library exports exactly these values', () => {
  expect(Object.keys(library).sort()).toEqual([
    'Auth',
    'Drill',
    'Engine',
    'ExternalRedis',
    'Maxmemory',
    'Network',
    'Persistence',
    'Profile',
    'RedisSentinel',
    'SentinelAuth',
    'Sentinels',
    'SharedMonitoring',
    'Spread',
    'Tls',
    'TopologyValidationError',
  ]);
});
