import { expect, onTestFinished, test, vi } from 'vitest';
import { interruptible, onExit } from '../../../src/cli/shared/command.js';

test('many parallel requests can listen to the signal without a warning from Node.js', async () => {
  const warning = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warning.mockRestore());
  await interruptible(async (signal) => {
    for (let request = 0; request < 20; request++) signal.addEventListener('abort', () => {});
  });
  expect(warning).not.toHaveBeenCalled();
});

test.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)(
  'a second %s cannot kill the process during its cleanup',
  (signal) => {
    const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
    onTestFinished(() => kill.mockRestore());
    const others = process.listeners(signal);
    let handlersInCleanup: unknown[] = [];
    onExit(() => {
      handlersInCleanup = process.listeners(signal);
    });
    const handlers = process.listeners(signal);
    handlers.at(-1)?.(signal);
    expect([handlersInCleanup, process.listeners(signal)]).toEqual([handlers, others]);
  },
);
