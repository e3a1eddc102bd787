import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { TestKeys } from '../../../src/programs/verify/check.js';
import type { DrillSettings, ProgramSettings } from '../../../src/programs/verify/job-settings.js';
import { DrillLoad } from '../../../src/programs/verify/load.js';
import { freshAddress } from '../../support/agent/addresses.js';

// Recent versions of Node.js would write a warning into the Job's log, which otherwise has only JSON lines.
it('a writer that is behind its schedule never sleeps for a negative time', async () => {
  const sleep = vi.spyOn(timers, 'setTimeout');
  // Each reading of the clock is a minute later, so the writer is always late.
  let now = performance.now();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 60_000));
  syncBuiltinESMExports();
  onTestFinished(() => {
    for (const spy of [sleep, clock]) spy.mockRestore();
    syncBuiltinESMExports();
  });
  const settings = { masterName: 'mymaster', sentinels: [{ host: freshAddress(), port: 26379 }] };
  const drill: DrillSettings = { mode: 'observe', limitSeconds: 60, writers: 1 };
  const load = new DrillLoad(settings as unknown as ProgramSettings, drill, new TestKeys());
  load.start();
  await load.stop();
  expect(sleep.mock.calls.map(([delay]) => delay)).toEqual([0]);
});
