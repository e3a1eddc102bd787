import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Clock } from '../../../../src/programs/agent/clock.js';
import { newMemory } from '../../../../src/programs/agent/decide/agent.js';
import { event } from '../../../../src/programs/agent/events.js';
import {
  HOLD_MS,
  LongPolls,
  type ProxyState,
  parseProxyState,
  statusFor,
} from '../../../../src/programs/agent/http/long-polls.js';
import { metrics, startupMetrics } from '../../../../src/programs/agent/http/metrics.js';
import { type NotReady, type ReadinessKind, whyNotReady } from '../../../../src/programs/agent/http/readiness.js';
import { type AgentEndpoints, serveEndpoints } from '../../../../src/programs/agent/http/server.js';
import { clientsDisconnected } from '../../../../src/programs/agent/observe/clients-disconnected.js';
import { DiskUsageGauge } from '../../../../src/programs/agent/observe/disk-usage.js';
import { Counters } from '../../../../src/programs/agent/report/counters.js';
import { freshAddress } from '../../../support/agent/addresses.js';
import { ME, NOW, OTHER, observedState, REPLICA, type StateOverrides } from '../../../support/agent/observed-state.js';

const ALL_OTHER: [string, number][] = [
  [OTHER, 4],
  [OTHER, 4],
  [OTHER, 4],
];

const SWITCHING_OVER: StateOverrides['memory'] = {
  switchover: { current: { cause: 'requested', phase: 'catch-up', since: 0, epoch: 4, elections: 0, pausedAt: 0 } },
};

describe('readiness', () => {
  const FENCED = { durable: { ...newMemory().durable, fenced: true } };
  it.each<[ReadinessKind, string, StateOverrides, RegExp | undefined]>([
    ['redis', 'a master', {}, undefined],
    ['redis', 'a replica in sync', { info: REPLICA }, undefined],
    [
      'redis',
      'a replica whose link is down',
      { info: { ...REPLICA, linkUp: false } },
      /no link to its master 10.0.0.1/,
    ],
    ['redis', 'a replica in a full sync', { info: { ...REPLICA, syncing: true } }, /full sync/],
    ['redis', 'a server that is loading', { info: { loading: true } }, /is loading data/],
    ['redis', 'a server that is down', { contact: 'refused' }, /does not reply \(refused\)/],
    ['redis', 'a server whose last reply is old', { infoAt: NOW - 7000 }, /has not replied for 7 s/],
    ['redis', 'a pod without a server', { parts: 'sentinel' }, /no server in this pod/],
    ['sentinel', 'a Sentinel that reports a master', {}, undefined],
    ['sentinel', 'the only Sentinel that replies', { named: [undefined, [OTHER, 1], undefined] }, undefined],
    [
      'sentinel',
      'a Sentinel that does not reply',
      { named: [[ME, 4], undefined, [ME, 4]] },
      /does not reply \(silent\)/,
    ],
    ['sentinel', 'a Sentinel whose last reply is old', { viewAt: NOW - 6000 }, /has not replied for 6 s/],
    ['sentinel', 'a pod without a Sentinel', { parts: 'server' }, /no Sentinel in this pod/],
    ['master', 'a master that all Sentinels report', {}, undefined],
    ['master', 'a master that a majority reports', { named: [undefined, [ME, 4], [ME, 4]] }, undefined],
    ['replica', 'a replica in sync with the reported master', { info: REPLICA, named: ALL_OTHER }, undefined],
    ['replica', 'a master', {}, /is the master/],
    ['replica', 'a replica whose link is down', { info: { ...REPLICA, linkUp: false }, named: ALL_OTHER }, /no link/],
    [
      'replica',
      'a replica of the previous master',
      { info: REPLICA },
      /from 10.0.0.1, but the Sentinels report 10.0.0.2/,
    ],
    ['master', 'a replica', { info: REPLICA }, /is a replica/],
    ['master', 'a master that is down', { contact: 'refused' }, /does not reply/],
    [
      'master',
      'a master that has been replaced',
      {
        named: [
          [OTHER, 5],
          [ME, 4],
          [ME, 4],
        ],
      },
      /report 10.0.0.1 as master/,
    ],
    [
      'master',
      'two masters in one epoch',
      {
        named: [
          [OTHER, 4],
          [ME, 4],
          [ME, 4],
        ],
      },
      /report two masters/,
    ],
    [
      'master',
      'a new master that only a minority reports',
      {
        named: [
          [ME, 5],
          [OTHER, 4],
          [OTHER, 4],
        ],
      },
      /1 of 3 Sentinels report this server/,
    ],
    [
      'master',
      'only a minority of Sentinels replies',
      { named: [undefined, [ME, 4], undefined] },
      /1 of 3 Sentinels reply, and 2 are required/,
    ],
    ['master', 'a fenced master', { memory: FENCED }, /writes are paused/],
    ['master', 'a master in a switchover', { memory: SWITCHING_OVER }, /a switchover is in progress/],
  ])('for %s: %s', (of, _, input, reason) => {
    const { observed, memory } = observedState(input);
    const why = whyNotReady(of, observed, memory, NOW)?.reason;
    if (reason) expect(why).toMatch(reason);
    else expect(why).toBeUndefined();
  });
});

describe('the response to an HAProxy check', () => {
  const FENCED = { durable: { ...newMemory().durable, fenced: true } };

  // Certainty decides whether HAProxy stops sending new connections immediately, or gives the server time.
  it.each<[ReadinessKind, string, StateOverrides, boolean]>([
    ['master', 'a replica', { info: REPLICA }, true],
    ['master', 'a fenced master', { memory: FENCED }, true],
    ['master', 'a master in a switchover', { memory: SWITCHING_OVER }, true],
    ['master', 'a sealed master', { memory: { member: { ...newMemory().member, isDeposed: true } } }, true],
    ['master', 'a master that has been replaced', { named: ALL_OTHER }, true],
    ['master', 'a server that refuses connections', { contact: 'refused' }, true],
    ['master', 'a server whose last reply is old', { infoAt: NOW - 7000 }, false],
    ['master', 'a master that only a minority reports', { named: [undefined, [ME, 4], undefined] }, false],
    ['replica', 'the master', {}, true],
    ['replica', 'a replica of the previous master', { info: REPLICA }, false],
    ['replica', 'a replica in a full sync', { info: { ...REPLICA, syncing: true }, named: ALL_OTHER }, false],
  ])('distinguishes certain from uncertain failures of the %s check: %s', (of, _, input, certain) => {
    const { observed, memory } = observedState(input);
    expect(whyNotReady(of, observed, memory, NOW)?.certain).toBe(certain);
  });

  it.each([
    ['UP; name=master/cache-0; node=x', 'up'],
    ['UP 4/4; name=master/cache-0', 'up'],
    ['UP 3/4; name=master/cache-0', 'failing'],
    ['NOLB; name=master/cache-0', 'stopping'],
    ['NOLB 2/4; name=master/cache-0', 'stopping'],
    ['DOWN; name=master/cache-0', 'down'],
    ['DOWN 1/2; name=master/cache-0', 'down'],
    ['MAINT', undefined],
    [undefined, undefined],
  ] as const)('depends on the server state header: %s', (header, belief) => {
    expect(parseProxyState(header)).toBe(belief);
  });

  const CERTAIN: NotReady = { reason: 'a replica', certain: true };
  const DOUBT: NotReady = { reason: 'starting', certain: false };
  it.each<[ProxyState, number | undefined, number | undefined, number | undefined]>([
    // The columns are the status if ready, if certainly not ready, and if uncertain. Undefined means that the check is
    // held.
    ['up', undefined, 404, 503],
    ['failing', 200, 404, 503],
    ['stopping', 200, 503, 503],
    ['down', 200, undefined, undefined],
  ])('in state %s is %s if ready, %s if certainly not ready, and %s if uncertain', (belief, ready, certain, doubt) => {
    expect([undefined, CERTAIN, DOUBT].map((why) => statusFor(belief, why))).toEqual([ready, certain, doubt]);
  });
});

describe('the disk usage of a volume', () => {
  it('is available after the first read has triggered a measurement', async () => {
    const gauge = new DiskUsageGauge('/');
    expect(gauge.read()).toBeUndefined();
    await until(() => gauge.read() !== undefined);
    const { size = 0, available = 0 } = gauge.read() ?? {};
    expect(size).toBeGreaterThan(available);
    expect(available).toBeGreaterThanOrEqual(0);
  });

  it('stays unknown for a missing path, without blocking', async () => {
    const gauge = new DiskUsageGauge('/nowhere');
    gauge.read();
    await new Promise((resolve) => setTimeout(resolve, 20));
    expect(gauge.read()).toBeUndefined();
  });
});

describe('the metrics', () => {
  const WITH_REPLICAS: StateOverrides['info'] = {
    offset: 1011,
    replicas: [
      { address: '10.0.0.1', offset: 1000, lagMs: 1000, online: true },
      { address: '10.0.0.3', offset: 900, lagMs: 60_000, online: true },
    ],
  };
  const text = (input: StateOverrides = {}, changes: Partial<Parameters<typeof metrics>[0]> = {}) => {
    const { observed, memory } = observedState(input);
    const counters = new Counters();
    for (const name of ['demote', 'demote', 'fenced'] as const) counters.count(event(name));
    return metrics({
      observed,
      memory,
      decision: undefined,
      counters,
      clock: new Clock(),
      waiting: new Map(),
      diskUsage: undefined,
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
    ['fence', { memory: { durable: { ...newMemory().durable, fenced: true } } }, 'fenced 1'],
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
        observed: { ...observed, clientsDisconnected: clientsDisconnected('evicted_clients:1', NOW, undefined) },
        memory,
        counters,
        certificate: { why: 'valid', expires: '2030-01-01T00:00:00Z', days: 100 },
        clockAheadMs: 0,
        memoryLimit: 2 ** 30,
        waiting: new Map([['server', { reason: 'no master', since: NOW }]]),
        diskUsage: { size: 100, available: 40 },
      },
    );
    const page = readFileSync(new URL('../../../../docs/metrics.md', import.meta.url), 'utf8');
    const families = (source: string, pattern: RegExp) =>
      [...source.matchAll(pattern)].map(([, name, type]) => `${name} ${type}`).sort();
    const served = families(everything, /^# TYPE redis_sentinel_agent_(\w+) (\w+)$/gm);
    expect(served).toContain('server_up gauge');
    expect(served).toEqual(families(page, /^\| `(\w+)` \| (gauge|counter) \| /gm));
  });

  it('report the size and free space of the volume', () => {
    const lines = text({}, { diskUsage: { size: 100, available: 40 } });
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
    const lines = startupMetrics(waiting, NOW);
    expect(lines).toContain('redis_sentinel_agent_build_info{');
    expect(lines).toContain('\nredis_sentinel_agent_waiting_seconds{process="agent",reason="no Secret"} 1.5\n');
  });
});

describe('the HTTP server', () => {
  async function serving(pages: Partial<AgentEndpoints> = {}) {
    const host = freshAddress();
    const all: AgentEndpoints = {
      livez: () => undefined,
      onProxyCheck: () => {},
      incarnation: () => undefined,
      switchover: () => undefined,
      startedz: () => undefined,
      readyz: () => undefined,
      metrics: () => 'm 1\n',
      status: () => ({ version: 1, waiting: {} }),
      ...pages,
    };
    const held = new LongPolls();
    const server = await serveEndpoints({ port: 8379, bind: `${host} ::1`, endpoints: all, longPolls: held });
    onTestFinished(() => void server.close());
    const get = async (path: string, init?: RequestInit) => {
      const response = await fetch(`http://${host}:8379${path}`, init);
      return { status: response.status, text: await response.text(), type: response.headers.get('content-type') };
    };
    return { host, held, get };
  }

  it('responds to probes with a reason', async () => {
    const { get } = await serving({
      readyz: (of) => (of === 'redis' ? undefined : { reason: `${of} is not ready`, certain: true }),
    });
    expect(await get('/livez')).toMatchObject({ status: 200, text: 'ok\n' });
    expect(await get('/readyz?of=redis')).toMatchObject({ status: 200 });
    expect(await get('/readyz?of=master')).toMatchObject({ status: 503, text: 'master is not ready\n' });
  });

  it.each([
    ['/readyz', 400, "'of' must be one of redis, sentinel, master, replica, got ''"],
    ['/readyz?of=all', 400, "got 'all'"],
    ['/nothing', 404, '/status'],
  ])('responds to %s with %i', async (path, status, text) => {
    const { get } = await serving();
    expect(await get(path)).toMatchObject({ status, text: expect.stringContaining(text) });
  });

  const believing = (state: string) => ({ headers: { 'X-Haproxy-Server-State': state } });

  it('reports which role a proxy checks, and ignores requests without the HAProxy header', async () => {
    const asked: string[] = [];
    const { get } = await serving({
      readyz: () => ({ reason: 'not', certain: false }),
      onProxyCheck: (of) => asked.push(of),
      incarnation: () => undefined,
      switchover: () => undefined,
    });
    await get('/readyz?of=redis');
    await get('/readyz?of=master');
    expect(asked).toEqual([]);
    await get('/readyz?of=master', believing('UP; name=master/cache-0'));
    await get('/readyz?of=replica', believing('UP; name=read/cache-0'));
    expect(asked).toEqual(['master', 'replica']);
  });

  it('holds an HAProxy check until the state differs from the one in its header', async () => {
    let why: NotReady | undefined;
    const { get, held } = await serving({ readyz: () => why });
    const answer = get('/readyz?of=master', believing('UP; name=master/cache-0'));
    await until(() => held.size === 1);
    held.recheck();
    expect(held.size).toBe(1);
    why = { reason: 'a switchover is in progress', certain: true };
    held.recheck();
    expect(await answer).toMatchObject({ status: 404, text: 'a switchover is in progress\n' });
    expect(held.size).toBe(0);
  });

  it.each([
    ['/readyz?of=master', 503],
    ['/readyz?of=master&unsure=404', 404],
  ])('responds to HAProxy with 503 if uncertain, or with 404 on request: %s', async (path, status) => {
    const { get } = await serving({ readyz: () => ({ reason: 'starting', certain: false }) });
    expect(await get(path, believing('UP'))).toMatchObject({ status, text: 'starting\n' });
  });

  it.each([
    ['UP', undefined, 200],
    ['DOWN', { reason: 'the server is a replica', certain: true }, 503],
  ])('responds to a held HAProxy check after 0.25 s at the latest: %s', async (state, why, status) => {
    const { get, held } = await serving({ readyz: () => why });
    const asked = performance.now();
    expect(await get('/readyz?of=master', believing(state))).toMatchObject({ status });
    // Timers can fire slightly early.
    expect(performance.now() - asked).toBeGreaterThan(HOLD_MS - 5);
    expect(held.size).toBe(0);
  });

  it('holds a check with unsure=404 for longer', async () => {
    let why: NotReady | undefined;
    const { get, held } = await serving({ readyz: () => why });
    const answer = get('/readyz?of=master&unsure=404', believing('UP'));
    await until(() => held.size === 1);
    await new Promise((resolve) => setTimeout(resolve, 2 * HOLD_MS));
    expect(held.size).toBe(1);
    why = { reason: 'starting', certain: false };
    held.recheck();
    expect(await answer).toMatchObject({ status: 404 });
  });

  // The state can change just as the hold expires, before the connection has closed.
  it('responds to a held check only once', () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const held = new LongPolls();
    const answers: string[] = [];
    let isWrong = false;
    held.hold(
      () => isWrong && answers.push('changed') > 0,
      () => answers.push('late'),
    );
    isWrong = true;
    held.recheck();
    vi.advanceTimersByTime(HOLD_MS);
    expect(answers).toEqual(['changed']);
    expect(held.size).toBe(0);
  });

  it('drops a held check when the client disconnects', async () => {
    const { get, held } = await serving();
    const leaving = new AbortController();
    const answer = get('/readyz?of=master', { ...believing('UP'), signal: leaving.signal }).catch(() => 'left');
    await until(() => held.size === 1);
    leaving.abort();
    expect(await answer).toBe('left');
    await until(() => held.size === 0);
  });

  it('serves its status as JSON', async () => {
    const { get } = await serving({
      status: () => ({ version: 1, waiting: {}, servers: new Map([['a', -Infinity]]) }),
    });
    const { text, type } = await get('/status');
    expect(JSON.parse(text)).toEqual({ version: 1, waiting: {}, servers: { a: '-Infinity' } });
    expect(type).toBe('application/json');
  });

  it('accepts only GET', async () => {
    const { get } = await serving();
    expect(await get('/livez', { method: 'POST', body: 'x'.repeat(100_000) })).toMatchObject({ status: 405 });
  });

  it('closes connections with oversized or incomplete headers', async () => {
    const { host } = await serving();
    const ended = (text: string) =>
      new Promise<string>((resolve) => {
        let answer = '';
        const socket = connect(8379, host, () => socket.write(text));
        socket.on('data', (data) => {
          answer += data;
        });
        socket.on('close', () => resolve(answer));
        socket.on('error', () => {});
      });
    expect(await ended(`GET /livez HTTP/1.1\r\nX: ${'x'.repeat(20_000)}\r\n\r\n`)).toContain('431');
    await ended('GET /livez HTTP/1.1\r\n');
  }, 30_000);
});

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 1));
}
