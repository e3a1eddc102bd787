// @module-tag long
import { expect, test, vi } from 'vitest';
import { LiveTopology } from './live-topology.js';
import { verifyLive } from './verify-live.js';

vi.mock('../../../src/contract/verification-limits.js', async (original) => ({
  ...(await original<object>()),
  OPERATION_TIMEOUT_MS: 2000,
  // The first hung command reaches its own timeout, and the second reaches this deadline. The remaining time is for the
  // earlier checks.
  CHECKS_TIMEOUT_MS: 3500,
}));

test('the checks stop at their overall deadline, however many of them hang', async () => {
  const live = await LiveTopology.start(4);
  try {
    const { verdict, of } = await verifyLive(live, 'ping', () => live.master.freeze());
    live.master.thaw();
    expect(verdict).toBe('unknown');
    expect(of('get-missing')).toMatchObject({ found: "master 'mymaster': no reply within 2 s" });
    expect(of('write-safety')).toMatchObject({ found: 'the checks timed out after 3.5 s' });
  } finally {
    await live.stop();
  }
});
