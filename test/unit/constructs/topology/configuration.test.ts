// @module-tag slow
import { createConnection } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Duration, Size } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { SentinelConfig } from '../../../../src/constructs/sentinel/sentinel-config.js';
import {
  MAXMEMORY_POLICIES,
  RedisConfig,
  type RedisConfigProps,
} from '../../../../src/constructs/server/redis-config.js';
import { supports, withoutUnknown } from '../../../../src/contract/engine/directives.js';
import { Engine, type EngineKind } from '../../../../src/index.js';
import { INSTALLED, withServer } from '../../../support/configured-server.js';

const MIB = 2 ** 20;

const DEFAULTS: RedisConfigProps = {
  engine: Engine.redis(),
  memory: Size.gibibytes(1),
  maxmemoryPolicy: 'noeviction',
  fsync: 'everysec',
  minReplicasToWrite: 1,
  maxLag: Duration.seconds(3),
};
const BUDGET = new RedisConfig(DEFAULTS).budget;

/** The directives that the agent adds for each pod. */
const OF_THE_AGENT = /^(bind|port|dir|replica-announce|requirepass|masterauth|masteruser|replica-priority|replicaof)/m;

describe('redis.conf', () => {
  test.each([
    {
      memory: Size.mebibytes(256),
      pubsub: (clients: number) => `${Math.floor(clients / 2)} ${Math.floor(clients / 8)}`,
    },
    { memory: Size.gibibytes(1), pubsub: () => `${32 * MIB} ${8 * MIB}` },
  ])('keeps buffers within the memory: $memory.amount', ({ memory, pubsub }) => {
    const config = new RedisConfig({ ...DEFAULTS, memory });
    const lines = config.render().split('\n');
    const { maxmemory, clients, backlog, replicas, fork } = config.budget;
    expect(lines).toContain(`maxmemory ${maxmemory}`);
    expect(lines).toContain(`maxmemory-clients ${clients}`);
    expect(lines).toContain(`repl-backlog-size ${backlog}`);
    expect(lines).toContain(`client-output-buffer-limit normal ${Math.floor(clients / 2)} 0 0`);
    expect(lines).toContain(`client-output-buffer-limit pubsub ${pubsub(clients)} 60`);
    expect(lines).toContain(`client-output-buffer-limit replica ${backlog + replicas} 0 0`);
    expect(lines).toContain(`replica-full-sync-buffer-limit ${replicas + fork}`);
  });

  test.each<[EngineKind, string, string[]]>([
    ['redis', '7.2.0', []],
    ['redis', '7.4.9-alpine', []],
    ['redis', '8.0.0', ['repl-rdb-channel yes', 'replica-full-sync-buffer-limit']],
    ['redis', '8.10.0', ['repl-rdb-channel yes', 'replica-full-sync-buffer-limit']],
    ['valkey', '8.1.1', []],
    ['valkey', '9.1.5', []],
    ['valkey', '10.0.0', []],
  ])('uses a separate connection for full syncs only if that is safe in %s %s: %j', (kind, version, expected) => {
    const lines = new RedisConfig({ ...DEFAULTS, engine: Engine.of({ kind, version }) }).render().split('\n');
    const found = lines.filter((line) => /^(repl-rdb-channel|replica-full-sync|dual-channel)/.test(line));
    expect(found.map((line) => line.replace(/ \d+$/, ''))).toEqual(expected);
  });

  test('contains no pod-specific directives', () => {
    expect(new RedisConfig(DEFAULTS).render()).not.toMatch(OF_THE_AGENT);
  });

  test.each([
    { title: 'everysec', props: {}, expected: { appendonly: 'yes', appendfsync: 'everysec', save: '' } },
    { title: 'always', props: { fsync: 'always' }, expected: { appendonly: 'yes', appendfsync: 'always', save: '' } },
    { title: 'none', props: { fsync: 'none' }, expected: { appendonly: 'no', save: '' } },
    {
      title: 'no replica needed',
      props: { minReplicasToWrite: 0 },
      expected: { 'min-replicas-to-write': '0', 'min-replicas-max-lag': '0' },
    },
    {
      title: 'replication',
      props: {},
      expected: {
        'min-replicas-to-write': '1',
        'min-replicas-max-lag': '3',
        'repl-timeout': '20',
        'repl-diskless-sync-delay': '0',
        'repl-backlog-size': String(BUDGET.backlog),
        'shutdown-timeout': '20',
        'tcp-keepalive': '60',
        'client-output-buffer-limit': expect.stringContaining(`slave ${BUDGET.backlog + BUDGET.replicas} 0 0`),
      },
    },
  ] as const)('is applied as intended by a real server: $title', async ({ props, expected }) => {
    for (const engine of INSTALLED) {
      await withServer(engine, new RedisConfig({ ...DEFAULTS, engine, ...props }).render(), async ({ config }) => {
        for (const [name, value] of Object.entries(expected)) expect(config(name), name).toEqual(value);
      });
    }
  });

  test.each(INSTALLED)('allows exactly the eviction policies that $kind $version supports', async (engine) => {
    await withServer(engine, '', async ({ ask }) => {
      const known = MAXMEMORY_POLICIES.filter((policy) => ask('CONFIG', 'SET', 'maxmemory-policy', policy) === 'OK');
      const ours = MAXMEMORY_POLICIES.filter((policy) =>
        supports(`maxmemory-policy ${policy}`, engine.kind, engine.version),
      );
      expect(known).toEqual(ours);
    });
  });

  test.each(INSTALLED)(
    'for another version or engine loads on $kind $version once unknown directives are removed',
    async (engine) => {
      for (const other of [Engine.redis('8.2.2'), Engine.valkey('9.1.2')]) {
        const made = new RedisConfig({ ...DEFAULTS, engine: other }).render();
        await withServer(engine, withoutUnknown(made, engine.kind, engine.version), async ({ config }) => {
          expect(config('repl-backlog-size')).toBe(String(BUDGET.backlog));
        });
      }
    },
  );

  test.each(INSTALLED)(
    'disconnects only a client that does not read its replies, on $kind $version',
    async (engine) => {
      const memory = Size.mebibytes(256);
      await withServer(
        engine,
        new RedisConfig({ ...DEFAULTS, engine, memory, minReplicasToWrite: 0 }).render(),
        async ({ ask, socket }) => {
          // The value is small, because some engines do not copy a larger one for each reply.
          ask('SET', 'large', 'x'.repeat(10_000));
          const patient = createConnection(socket);
          const greedy = createConnection(socket);
          const ended = new Promise((resolve) => greedy.once('close', resolve));
          greedy.on('error', () => undefined);
          greedy.write('GET large\r\n'.repeat(10_000));
          const clients = () => ask('CLIENT', 'LIST', 'TYPE', 'normal').split('\n').length;
          // Wait until only the idle client and the client that runs CLIENT LIST remain.
          while (clients() > 2) await sleep(50);
          expect(patient.destroyed).toBe(false);
          expect(Number(/used_memory:(\d+)/.exec(ask('INFO', 'memory'))?.[1])).toBeLessThan(20 * MIB);
          greedy.resume();
          await ended;
          patient.destroy();
        },
      );
    },
  );
});

describe('sentinel.conf', () => {
  const config = new SentinelConfig({
    masterName: 'primary',
    downAfter: Duration.seconds(3),
    failoverTimeout: Duration.seconds(10),
    parallelSyncs: 1,
    memoryLimit: 128 * 2 ** 20,
  });

  test('has the monitoring settings and no pod-specific directives', () => {
    expect(config.render()).toBe(
      [
        'protected-mode no',
        'loglevel notice',
        'maxclients 4751',
        'sentinel down-after-milliseconds primary 3000',
        'sentinel failover-timeout primary 10000',
        'sentinel parallel-syncs primary 1',
        'sentinel rename-command primary SCRIPT PING',
        'sentinel resolve-hostnames no',
        'sentinel deny-scripts-reconfig yes',
        '',
      ].join('\n'),
    );
  });
});
