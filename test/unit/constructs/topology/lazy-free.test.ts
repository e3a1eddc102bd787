// @module-tag slow
import { setTimeout as sleep } from 'node:timers/promises';
import { Duration, Size } from 'cdk8s';
import { describe, expect, onTestFinished, test } from 'vitest';
import { claimAddresses } from '../../../../src/cli/rehearse/addresses.js';
import { RedisConfig } from '../../../../src/constructs/server/redis-config.js';
import { INSTALLED, type Server, withServer } from '../../../support/configured-server.js';

/** The size of the test key. A server frees keys of up to 64 elements synchronously. */
const MEMBERS = 1000;

type Ask = Server['ask'];

function fill(ask: Ask, key: string): void {
  ask('EVAL', "for i = 1, ARGV[1] do redis.call('ZADD', KEYS[1], i, 'member:' .. i) end", '1', key, String(MEMBERS));
}

const WAYS: readonly (readonly [title: string, free: (ask: Ask) => void])[] = [
  ['expires', (ask) => ask('PEXPIRE', 'large', '1')],
  ['is deleted', (ask) => ask('DEL', 'large')],
  ['is deleted by a script', (ask) => ask('EVAL', "return redis.call('DEL', KEYS[1])", '1', 'large')],
  ['is overwritten', (ask) => ask('SET', 'large', 'small')],
  ['is overwritten by RENAME', (ask) => [ask('SET', 'small', '1'), ask('RENAME', 'small', 'large')]],
  ['is removed by FLUSHDB', (ask) => ask('FLUSHDB')],
  ['is removed by FLUSHALL', (ask) => ask('FLUSHALL')],
  [
    'is evicted',
    (ask) => {
      ask('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-random');
      // This is less than an empty server uses, so all keys are evicted.
      ask('CONFIG', 'SET', 'maxmemory', '1');
      ask('SET', 'one', 'more');
    },
  ],
];

describe.each(INSTALLED)('$kind $version frees a large key in the background', (engine) => {
  const configuration = new RedisConfig({
    engine,
    memory: Size.mebibytes(256),
    maxmemoryPolicy: 'noeviction',
    fsync: 'none',
    minReplicasToWrite: 0,
    maxLag: Duration.seconds(0),
  }).render();

  test.each(WAYS)('that %s', async (_, free) => {
    await withServer(engine, configuration, async ({ ask }) => {
      fill(ask, 'large');
      free(ask);
      // The server checks for expired keys ten times per second.
      for (let looks = 0; looks < 100 && freed(ask) === 0; looks++) await sleep(50);
      expect(freed(ask)).toBe(1);
    });
  });

  test('that a replica discards in a full sync', async () => {
    const block = await claimAddresses([1], [6379]);
    onTestFinished(() => block.release());
    await withServer(engine, configuration, async (master) => {
      master.ask('CONFIG', 'SET', 'bind', block.address(1), 'port', '6379');
      master.ask('SET', 'small', '1');
      await withServer(engine, configuration, async (replica) => {
        fill(replica.ask, 'large');
        expect(replica.ask('REPLICAOF', block.address(1), '6379')).toBe('OK');
        await expect.poll(() => replica.ask('GET', 'small'), { timeout: 20_000 }).toBe('1');
        // The background thread can finish after the sync.
        await expect.poll(() => freed(replica.ask), { timeout: 5000 }).toBe(1);
      });
    });
  });
});

function freed(ask: Ask): number {
  return Number(/lazyfreed_objects:(\d+)/.exec(ask('INFO', 'memory'))?.[1]);
}
