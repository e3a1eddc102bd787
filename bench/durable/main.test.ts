import { expect, it, onTestFinished, vi } from 'vitest';
import { canRunMachines } from '../../test/support/machines/machines.js';
import { main } from './main.js';
import { main as measureMemory } from './memory/main.js';

const OPTIONS = { tags: 'long', timeout: 180_000 } as const;

async function outputOf(run: () => Promise<number>): Promise<string> {
  const log = vi.spyOn(console, 'log');
  onTestFinished(() => log.mockRestore());
  expect(await run()).toBe(0);
  return log.mock.calls.join('\n');
}

it.runIf(canRunMachines())('counts steps and measures speed', OPTIONS, async () => {
  const output = await outputOf(() => main(['fsyncs', '1/1', 'operations', '--rounds', '1', '--seconds', '0.4']));
  expect(output).toMatch(/fsyncs in series.*durable.*fsync 1 ms.*durable.*until delivery.*durable/s);
  expect(output).not.toContain('NaN');
});

it('measures memory', OPTIONS, async () => {
  const output = await outputOf(() => measureMemory(['--connections', '20', '--clients', '5', '--failovers', '1']));
  expect(output).toMatch(/20 connections, gateway: \d.*5 clients, gateway: \d.*1 failovers, agent: \d/s);
});
