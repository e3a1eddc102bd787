import { connect } from 'node:net';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { HOLD_MS, LongPolls } from '../../../../../src/programs/agent/http/long-polls.js';
import { type AgentEndpoints, serveEndpoints } from '../../../../../src/programs/agent/http/server.js';
import type { NotReady } from '../../../../../src/programs/agent/report/readiness.js';
import { freshAddress } from '../../../../support/agent/addresses.js';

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
      refresh: async () => {},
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
