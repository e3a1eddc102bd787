import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { conditionsOf } from '../../../../../src/contract/conditions.js';
import { Clock } from '../../../../../src/programs/agent/common/clock.js';
import { metrics, startupMetrics } from '../../../../../src/programs/agent/http/metrics.js';
import { measureLag } from '../../../../../src/programs/agent/replication/decide/lag.js';
import { Counters } from '../../../../../src/programs/agent/report/counters.js';
import { event } from '../../../../../src/programs/agent/state/events.js';
import { infoAt, runningInfo } from '../../../../../src/programs/agent/state/views.js';
import { DiskUsageGauge } from '../../../../../src/programs/agent/storage/disk-usage.js';
import { temporary } from '../../../../support/agent/engine.js';
import {
  ME,
  NOW,
  OTHER,
  observedState,
  REPLICA,
  type StateOverrides,
} from '../../../../support/agent/observed-state.js';
import { WORKLOAD } from '../../../../support/agent/workload.js';

describe('the disk usage of a volume', () => {
  it('is available after a refresh', async () => {
    const gauge = new DiskUsageGauge('/');
    expect(gauge.last).toBeUndefined();
    await gauge.refresh();
    const { size = 0, available = 0 } = gauge.last ?? {};
    expect(size).toBeGreaterThan(available);
    expect(available).toBeGreaterThanOrEqual(0);
  });

  it('includes the copies of old data, which are reported once they use more than 5 % of the volume', async () => {
    const volume = temporary();
    const kept = ['replaced-1.rdb', 'replaced-2.rdb', 'appendonlydir.incomplete/base.rdb'];
    for (const file of [...kept, 'dump.rdb', 'appendonlydir/base.rdb']) {
      const path = join(volume, 'redis', file);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, Buffer.alloc(1024));
    }
    const gauge = new DiskUsageGauge(volume);
    await gauge.refresh();
    const findings = (size: number) =>
      conditionsOf({ volume: { ...gauge.last, size, available: 2 ** 30 } }).map(({ message }) => message);
    expect(findings(60 * 1024)).toEqual([]);
    expect(findings(59 * 1024)).toEqual([
      expect.stringContaining('in /data/redis: appendonlydir.incomplete, replaced-1.rdb, replaced-2.rdb.'),
    ]);
  });

  it.each([
    ['redis/replaced-in-epoch-3', 'replaced-in-epoch-3. They may hold writes that the master lacks.'],
    ['redis/appendonlydir.damaged', 'appendonlydir.damaged. They may hold writes'],
    ['dump.rdb', 'The server has not loaded /data/dump.rdb.'],
    ['appendonlydir', 'The server has not loaded /data/appendonlydir.'],
  ])('reports %s at any size', async (path, message) => {
    const volume = temporary();
    mkdirSync(join(volume, path), { recursive: true });
    const gauge = new DiskUsageGauge(volume);
    await gauge.refresh();
    const conditions = conditionsOf({ volume: { ...gauge.last, size: 2 ** 30, available: 2 ** 30 } });
    expect(conditions).toMatchObject([{ message: expect.stringContaining(message) }]);
  });

  it('stays unknown for a missing path', async () => {
    const gauge = new DiskUsageGauge('/nowhere');
    await gauge.refresh();
    expect(gauge.last).toBeUndefined();
  });
});

describe('the metrics', () => {
  const WITH_REPLICAS: StateOverrides['info'] = {
    offset: 1011,
    replicas: [
      { address: '10.0.0.1', offset: 1000, lagMs: 1000, online: true },
      { address: '10.0.0.3', offset: 900, lagMs: 0, online: true },
    ],
  };
  const text = (input: StateOverrides = {}, changes: Partial<Parameters<typeof metrics>[0]> = {}) => {
    const { observed, memory: initial } = observedState(input);
    const samples = [{ offset: 950, at: infoAt(observed) - 60_000 }];
    const lag = measureLag(observed, { replicationId: runningInfo(observed)?.replicationId, samples, replicas: [] });
    const memory = { ...initial, lag: lag.memory };
    const counters = new Counters();
    for (const name of ['demote', 'demote', 'server-killed'] as const) counters.count(event(name));
    return metrics({
      observed,
      memory,
      decision: undefined,
      counters,
      clock: new Clock(),
      waiting: new Map(),
      facts: {},
      now: NOW,
      ...changes,
    });
  };

  it('are well-formed: each family has its help and type once, and every sample a number', () => {
    const waiting = new Map([['server', { reason: 'a "quoted"\\ reason\nof two lines', since: NOW - 1500 }]]);
    const lines = text({ memory: { switchover: { lastMs: 120 }, failover: { lastCrashMs: 80 } } }, { waiting })
      .trim()
      .split('\n');
    const families = new Set<string>();
    let family = '';
    for (const line of lines) {
      const help = /^# HELP (\S+) \S/.exec(line);
      if (help) {
        family = help[1] as string;
        expect(families).not.toContain(family);
        families.add(family);
      } else if (line.startsWith('# TYPE')) {
        expect(line).toMatch(new RegExp(`^# TYPE ${family} (gauge|counter)$`));
      } else {
        expect(line).toMatch(/^[a-z_]+(\{([a-z]+="([^"\\]|\\["\\n])*",?)+\})? \d+(\.\d+)?$/);
        expect(line.startsWith(family)).toBe(true);
      }
    }
    expect(families.size).toBeGreaterThan(15);
  });

  it.each([
    ['role', {}, 'server_role{role="master"} 1'],
    ['role of a replica', { info: REPLICA }, 'server_role{role="replica"} 1'],
    ['role of a server that is down', { infoAt: 0 }, 'server_role{role="master"} 0'],
    ['epoch', {}, 'config_epoch 4'],
    ['decisions', {}, 'decisions_total{decision="demote"} 2'],
    ['duration of the last switchover', { memory: { switchover: { lastMs: 120 } } }, 'last_switchover_seconds 0.12'],
    [
      'number of Sentinels that agree',
      {
        named: [
          [ME, 4],
          [OTHER, 3],
          [ME, 4],
        ],
      },
      'sentinels_agreeing 2',
    ],
    [
      'disagreement of the Sentinels',
      {
        named: [
          [ME, 4],
          [OTHER, 4],
          [ME, 4],
        ],
      },
      'sentinels_agreeing 0',
    ],
    ['replicas in sync', { info: WITH_REPLICAS }, 'replicas_in_sync 1'],
    ['lag of a replica', { info: WITH_REPLICAS }, 'replica_lag_seconds{ordinal="2"} 60'],
    ['lag of a replica in bytes', { info: WITH_REPLICAS }, 'replica_behind_bytes{ordinal="0"} 11'],
  ] as [string, StateOverrides, string][])('report the %s', (_, input, line) => {
    expect(text(input)).toContain(`\nredis_sentinel_agent_${line}\n`);
  });

  it.each([
    ['server metrics in a pod without a server', { parts: 'sentinel' }, 'server_'],
    ['the offset of a server that is down', { infoAt: 0 }, 'server_offset_bytes'],
    ['replica metrics on a replica', { info: REPLICA }, 'replica'],
    ['volume metrics without a volume', {}, 'volume'],
    ['the last failover if there was none', {}, 'last_failover'],
  ] as [string, StateOverrides, string][])('omit %s', (_, input, word) => {
    expect(text(input)).not.toContain(`\nredis_sentinel_agent_${word}`);
  });

  it('are exactly those in docs/metrics.md, with the same types', () => {
    const { observed, memory } = observedState({
      info: WITH_REPLICAS,
      memory: { switchover: { lastMs: 120 }, failover: { lastCrashMs: 80 } },
    });
    const counters = new Counters();
    counters.role('master');
    counters.count(event('failover-completed', { epoch: 4 }));
    const everything = text(
      {},
      {
        observed,
        memory,
        counters,
        facts: {
          workload: WORKLOAD,
          certificate: { why: 'valid', expires: '2030-01-01T00:00:00Z', days: 100 },
          clockAheadMs: 0,
          memoryLimit: { limit: 2 ** 30, planned: 2 ** 30, isLowered: false },
          volume: { size: 100, available: 40 },
        },
        waiting: new Map([['server', { reason: 'no master', since: NOW }]]),
      },
    );
    const page = readFileSync(new URL('../../../../../docs/metrics.md', import.meta.url), 'utf8');
    const families = (source: string, pattern: RegExp) =>
      [...source.matchAll(pattern)].map(([, name, type]) => `${name} ${type}`).sort();
    const served = families(everything, /^# TYPE redis_sentinel_agent_(\w+) (\w+)$/gm);
    expect(served).toContain('server_up gauge');
    expect(served).toEqual(families(page, /^\| `(\w+)` \| (gauge|counter) \| /gm));
  });

  it('report each condition, with a reason if it is true', () => {
    const lines = text({}, { facts: { master: { replicasInSync: 0, minReplicas: 1 } } });
    expect(lines).toContain('\nredis_sentinel_agent_condition{type="WritesRefused",reason="NOREPLICAS"} 1\n');
    expect(lines).toContain('\nredis_sentinel_agent_condition{type="MemoryFull",reason=""} 0\n');
  });

  it('report the size and free space of the volume', () => {
    const lines = text({}, { facts: { volume: { size: 100, available: 40 } } });
    expect(lines).toContain('\nredis_sentinel_agent_volume_size_bytes 100\n');
    expect(lines).toContain('\nredis_sentinel_agent_volume_available_bytes 40\n');
  });

  it('count failovers but not switchovers, and report the time and reason of the last failover', () => {
    const counters = new Counters();
    expect(text({}, { counters })).toContain('\nredis_sentinel_agent_failovers_total 0\n');
    counters.count(event('promotion-announced', { epoch: 3 }));
    counters.count(event('failover-completed', { epoch: 4, reason: 'server-exited' }));
    counters.count(event('switchover-completed', { epoch: 5 }));
    expect(text({}, { counters })).toContain('\nredis_sentinel_agent_failovers_total 2\n');
    const [, at] = /last_failover_timestamp_seconds\{reason="server-exited"\} (\S+)/.exec(text({}, { counters })) ?? [];
    expect(Math.abs(Number(at) - Date.now() / 1000)).toBeLessThan(60);
  });

  it('report since when the server has been master, and only while it is', () => {
    const counters = new Counters();
    const since = () => /^\S+master_since_timestamp_seconds (\S+)/m.exec(text({}, { counters }))?.[1];
    counters.role('replica');
    expect(since()).toBeUndefined();
    counters.role('master');
    expect(Math.abs(Number(since()) - Date.now() / 1000)).toBeLessThan(60);
    counters.role(undefined);
    expect(since()).toBeUndefined();
  });

  it('of an agent that is still starting report its build and what it is waiting for', () => {
    const waiting = new Map([['agent', { reason: 'no Secret', since: NOW - 1500 }]]);
    const lines = startupMetrics({}, waiting, NOW);
    expect(lines).toContain('redis_sentinel_agent_build_info{');
    expect(lines).toContain('\nredis_sentinel_agent_waiting_seconds{process="agent",reason="no Secret"} 1.5\n');
  });
});
