import { expect, test } from 'vitest';
import type { RedisDirectives } from '../../../src/index.js';
import { synth } from './synth.js';

test('directives that repeat a managed value are accepted and change nothing', () => {
  const conf = (redisConfig: RedisDirectives) => synth({ redisConfig }).config.data['redis.conf'];
  const repeated = { rdbcompression: true, databases: 16, appendonly: 'yes', 'maxmemory-policy': 'noeviction' };
  expect(conf({ ...repeated, hz: 20 })).toBe(conf({ hz: 20 }));
  expect(() => conf({ rdbcompression: false })).toThrow("'redisConfig' must not set 'rdbcompression'");
});
