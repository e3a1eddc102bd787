import { EventEmitter } from 'node:events';
import { connect } from 'node:net';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type AgentEndpoints, LongPolls, serveEndpoints } from '../../../../../src/programs/agent/http/server.js';
import { freshAddress } from '../../../../support/agent/addresses.js';

describe('the HTTP server', () => {
  async function serving(pages: Partial<AgentEndpoints> = {}) {
    const host = freshAddress();
    const all: AgentEndpoints = {
      livez: () => undefined,
      incarnation: () => undefined,
      context: () => undefined,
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
    return { host, get };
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

  // The state can change just as the hold expires, before the connection has closed.
  it('responds to a held request only once', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const held = new LongPolls();
    const answers: string[] = [];
    const expiresAt = Date.now() + 250;
    let isWrong = false;
    void held
      .hold(() => isWrong, 250, new EventEmitter())
      .then(() => answers.push(Date.now() < expiresAt ? 'changed' : 'late'));
    isWrong = true;
    held.recheck();
    await vi.advanceTimersByTimeAsync(250);
    expect(answers).toEqual(['changed']);
    expect(held.size).toBe(0);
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
