import { expect, test, vi } from 'vitest';
import type { ProgramSettings } from '../../../src/programs/verify/job-settings.js';
import { waitUntilReady } from '../../../src/programs/verify/readiness.js';

vi.mock('../../../src/contract/verification-limits.js', async (original) => ({
  ...(await original<object>()),
  POLL_INTERVAL_MS: 20,
  WAITING_NOTICE_MS: 200,
}));

const NOBODY = {
  masterName: 'mymaster',
  servers: 3,
  // Nothing listens on this address.
  sentinels: [{ host: '127.17.9.9', port: 26379 }],
  password: 'x',
  readyTimeoutSeconds: 1,
} as unknown as ProgramSettings;

test('the reason for waiting is logged immediately and then at intervals, not on every poll', async () => {
  const said: string[] = [];
  const wait = waitUntilReady(NOBODY, (text) => said.push(text), new AbortController().signal);
  await expect(wait).rejects.toThrow(
    /^not ready after [1-9]\.\d s \(READY_TIMEOUT\): Sentinel 127\.17\.9\.9:26379: connect ECONN/,
  );
  expect(said.length).toBeGreaterThanOrEqual(3);
  expect(said.length).toBeLessThanOrEqual(6);
  expect(said[0]).toMatch(/^\d\.\d s: Sentinel 127\.17\.9\.9:26379: connect ECONNREFUSED/);
});

test('an aborted wait returns immediately', async () => {
  const stop = new AbortController();
  const wait = waitUntilReady({ ...NOBODY, readyTimeoutSeconds: 50 }, () => {}, stop.signal);
  setTimeout(() => stop.abort(new Error('stopped')), 100);
  const started = Date.now();
  await expect(wait).rejects.toThrow('stopped');
  expect(Date.now() - started).toBeLessThan(20_000);
});
