import { expect, onTestFinished, test, vi } from 'vitest';
import { interruptible } from '../../../src/cli/shared/command.js';

test('many parallel requests can listen to the signal without a warning from Node.js', async () => {
  const warning = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warning.mockRestore());
  await interruptible(async (signal) => {
    for (let request = 0; request < 20; request++) signal.addEventListener('abort', () => {});
  });
  expect(warning).not.toHaveBeenCalled();
});
