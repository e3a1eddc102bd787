import { expect, it, onTestFinished, vi } from 'vitest';
import { main } from './main.js';

it('runs every workload, a failover and a switchover to the end', { tags: 'long', timeout: 180_000 }, async () => {
  const log = vi.spyOn(console, 'log');
  onTestFinished(() => log.mockRestore());
  await main(['--rounds', '1', '--seconds', '0.2', '--switches', '1']);
  const output = log.mock.calls.join('\n');
  expect(output).toMatch(/times the throughput.*failover: the median.*switchover: the median/s);
  expect(output).not.toContain('NaN');
});
