// @module-tag long
// Tests faults that occur after the readiness check. The verification runs in this process, so a fault can follow a
// specific check.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { LiveTopology } from './live-topology.js';
import { verifyLive } from './verify-live.js';

// Shorter timeouts keep the tests with hung servers fast.
vi.mock('../../../src/contract/verification-limits.js', async (original) => ({
  ...(await original<object>()),
  OPERATION_TIMEOUT_MS: 800,
  WAIT_TIMEOUT_MS: 600,
}));

let live: LiveTopology;
let net = 10;
beforeEach(async () => {
  live = await LiveTopology.start(net++);
});
afterEach(() => live.stop());

const verifyWith = (when: string, fault: () => void, stop?: AbortSignal) => verifyLive(live, when, fault, stop);

describe('after the readiness check,', () => {
  test('a hung replica is unhealthy, and the test keys are still deleted', async () => {
    const replica = live.servers[2];
    const { verdict, of } = await verifyWith('readiness', () => replica?.freeze());
    replica?.thaw();
    expect(verdict).toBe('unhealthy');
    expect(of('servers')).toMatchObject({
      verdict: 'unhealthy',
      found: expect.stringContaining(`${replica?.id} does not reply (no reply within 0.8 s)`),
    });
    expect(of('replication')).toMatchObject({
      found: 'WAIT confirmed a write on only 1 of the replicas within 600 ms',
      expected: '2',
    });
    expect(of('read-only')).toMatchObject({ verdict: 'unknown', found: `${replica?.id}: no reply within 0.8 s` });
    expect(live.master.ask('DBSIZE')).toBe('0');
  });

  test('a dead Sentinel is unhealthy', async () => {
    const { verdict, of } = await verifyWith('readiness', () => void live.sentinels[1]?.kill());
    expect(verdict).toBe('unhealthy');
    expect(of('sentinels')).toMatchObject({
      verdict: 'unhealthy',
      found: expect.stringMatching(/^no reply from 127\.17\.\d+\.2:26379 \(.*ECONN/),
      expected: 'a reply from all 3 Sentinels',
    });
  });

  test('a hung master gives the verdict unknown, and does not block the verification', async () => {
    const started = Date.now();
    const { verdict, of } = await verifyWith('ping', () => live.master.freeze());
    live.master.thaw();
    expect(verdict).toBe('unknown');
    expect(of('get-missing')).toMatchObject({ verdict: 'unknown', found: "master 'mymaster': no reply within 0.8 s" });
    expect(of('servers')).toMatchObject({ verdict: 'unknown' });
    expect(of('clean-up')).toMatchObject({ found: expect.stringContaining('redis-sentinel:verification:') });
    expect(Date.now() - started).toBeLessThan(25_000);
  });

  test('the checks are unknown if all Sentinels are down', async () => {
    const kill = () => live.sentinels.forEach((one) => void one.kill());
    const { of } = await verifyWith('ping', kill);
    for (const name of [
      'sentinels',
      'sentinel-mesh',
      'quorum',
      'servers',
      'replication',
      'read-only',
      'write-safety',
    ]) {
      expect(of(name)).toMatchObject({ name, verdict: 'unknown' });
    }
  });

  test('the test keys are deleted even if the connection to the master is lost', async () => {
    const lost = () => live.master.ask('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    const { verdict } = await verifyWith('set-get', lost);
    expect(verdict).toBe('unknown');
    expect(live.master.ask('DBSIZE')).toBe('0');
  });

  test('an abort marks the remaining checks as unknown and leaves no keys', async () => {
    const complete = await verifyWith('set-get', () => undefined);
    const remaining = complete.checks.slice(4).map(({ name }) => ({ name, verdict: 'unknown', found: 'ended' }));
    expect(remaining.length).toBeGreaterThanOrEqual(10);
    const stop = new AbortController();
    const { checks } = await verifyWith('set-get', () => stop.abort(new Error('ended')), stop.signal);
    expect(checks.slice(4)).toMatchObject(remaining);
    expect(live.master.ask('DBSIZE')).toBe('0');
  });
});
