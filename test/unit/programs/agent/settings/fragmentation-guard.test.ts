import { expect, onTestFinished, test, vi } from 'vitest';
import { memoryBudget } from '../../../../../src/constructs/server/memory-budget.js';
import type { TaskContext } from '../../../../../src/programs/agent/connections/task-context.js';
import { FragmentationGuard } from '../../../../../src/programs/agent/settings/fragmentation-guard.js';
import { temporary } from '../../../../support/agent/engine.js';

test.each([0.25, 2, 16, 256])('a master of %d GiB evicts keys for a fragmented replica', async (gibibytes) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const memory = gibibytes * 2 ** 30;
  const { maxmemory } = memoryBudget(memory);
  const runAll = vi.fn(async () => true);
  const server = (role: string, resident: number) => ({
    runAll,
    request: async () => {},
    replyTo: async () =>
      Object.entries({
        role,
        master_link_status: 'up',
        master_repl_offset: 1000 * Date.now(),
        maxmemory,
        maxmemory_policy: 'allkeys-lru',
        used_memory: maxmemory,
        used_memory_dataset: maxmemory,
        used_memory_rss: resident,
        mem_fragmentation_bytes: resident - maxmemory,
      })
        .map((field) => field.join(':'))
        .join('\r\n'),
  });
  const info = { role: 'master', replicas: [{ address: 'replica', online: true }] };
  const context = {
    plan: { me: 'master' },
    settings: { memory, runDir: temporary() },
    clock: { now: Date.now },
    transport: { localServer: server('master', maxmemory), servers: { link: () => server('slave', 0.95 * memory) } },
    observed: {
      plan: { me: 'master' },
      server: { state: 'running', run: 'a', since: 0 },
      servers: new Map([['master', { info, infoAt: 0 }]]),
    },
    log() {},
  };
  new FragmentationGuard(context as unknown as TaskContext).tick();
  await vi.advanceTimersByTimeAsync(11_000);
  expect(runAll).toHaveBeenCalledWith([['CONFIG', 'SET', 'maxmemory', expect.any(String)]]);
});
